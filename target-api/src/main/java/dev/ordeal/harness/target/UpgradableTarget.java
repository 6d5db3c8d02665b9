package dev.ordeal.harness.target;

import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.ValueType;
import java.util.Map;
import java.util.Optional;

/**
 * A target that says which upgrades its system supports. If it declares {@link #UPGRADE_TO} and a
 * setting {@code version}, it needs no method.
 */
public interface UpgradableTarget extends Target {
  /** {@code --set upgrade-to=…}. */
  Setting<String> UPGRADE_TO =
      new Setting<>(
          "upgrade-to",
          ValueType.of("VERSION", same -> same, same -> same),
          "none",
          "Test a rolling upgrade to this version; for a stack, name an image");

  /** Returns the value of {@link #UPGRADE_TO}, if one is set. */
  default Optional<String> upgradeTo() {
    return Optional.ofNullable(settings().changes().get(UPGRADE_TO.name())).map(Object::toString);
  }

  @Override
  default Optional<Target> upgraded() {
    return upgradeTo()
        .map(next -> with(Map.of("version", next, UPGRADE_TO.name(), UPGRADE_TO.standard())));
  }

  /**
   * Returns why nodes cannot go to {@link #upgraded} one by one, in one line. By default, it must
   * be a later release of the same major version.
   */
  default Optional<String> upgradeRefusal() {
    return upgradeTo()
        .flatMap(next -> new VersionStep(version(), next).refusal(name(), Integer.MAX_VALUE));
  }

  /**
   * Returns whether an upgraded node may go back, on the same data; by default, within a minor
   * version.
   */
  default boolean rollsBack() {
    return upgradeTo().filter(next -> new VersionStep(version(), next).isPatch()).isPresent();
  }
}
