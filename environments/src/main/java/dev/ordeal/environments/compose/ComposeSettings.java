package dev.ordeal.environments.compose;

import static dev.ordeal.harness.target.StackSettings.text;

import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.StackSettings;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.UpgradableTarget;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The settings that a {@link ComposeTarget} adds to those of its clients. Scenarios and stored runs
 * keep them.
 */
final class ComposeSettings {
  static final Setting<String> FILES = text(DockerEnvironment.COMPOSE, "FILE", "Compose file");
  static final Setting<String> NODES =
      text(DockerEnvironment.SERVICES, "NAMES", "Services that are nodes");
  static final Setting<String> SERVING =
      text(ComposeTarget.SERVING, "NAMES", "Services that clients talk to");
  static final Setting<String> JOBS =
      text("jobs", "NAMES", "Services that must have ended before a trial begins");
  static final Setting<String> TESTS =
      text(
          ComposeTarget.TESTS,
          "TESTS",
          "Tests that judge recovery: SERVICE, 'SERVICE: COMMAND' or " + SuiteChoice.HEALTH_CHECKS);
  static final Setting<Boolean> ON_DOCKER =
      new Setting<>(
          ComposeTarget.ON_DOCKER,
          ValueType.flag(),
          false,
          "Whether the trial was recorded on Docker");
  static final Setting<String> IMAGES =
      text("images", "DIGESTS", "Images with which the trial was recorded");
  static final Setting<String> CONFIG =
      text("config-hash", "HASH", "Configuration with which the trial was recorded");

  static final Settings NONE =
      Settings.of(
          FILES,
          NODES,
          SERVING,
          JOBS,
          TESTS,
          StackSettings.SETUP,
          StackSettings.WRITE,
          StackSettings.LIST,
          StackSettings.READ,
          ON_DOCKER,
          ChosenImage.SETTING,
          UpgradableTarget.UPGRADE_TO,
          IMAGES,
          CONFIG);

  private ComposeSettings() {}

  static boolean hasCommands(Settings own) {
    return !Collections.disjoint(own.changes().keySet(), HostAccess.SETTINGS);
  }

  /**
   * Returns both kinds of settings as one. Ours hide those of the clients that have the same name,
   * so the commands, whose names are common, exist only without clients.
   */
  static Settings merged(Settings own, Target clients) {
    Settings ofClients = clients.settings();
    List<Setting<?>> ours =
        own.declared().stream()
            .filter(setting ->
                !Judge.of(clients).hasClients() || !HostAccess.SETTINGS.contains(setting.name()))
            .toList();
    Stream<Setting<?>> visible =
        ofClients.declared().stream().filter(setting -> !isOwn(ofClients, setting.name()));
    Settings all = Settings.of(Stream.concat(visible, ours.stream()).toArray(Setting<?>[]::new));
    return all.with(ofClients(ofClients)).with(own.changes());
  }

  private static boolean isOwn(Settings among, String name) {
    return HostAccess.SETTINGS.contains(name)
        ? among.find(name).equals(NONE.find(name))
        : NONE.find(name).isPresent() || StackSettings.isAction(name);
  }

  static Settings own(Settings merged) {
    Map<String, Object> own = new LinkedHashMap<>(merged.changes());
    own.keySet().removeIf(name -> !isOwn(merged, name));
    return StackSettings.withActions(NONE, own);
  }

  static Map<String, Object> ofClients(Settings merged) {
    Map<String, Object> theirs = new LinkedHashMap<>(merged.toJson());
    theirs
        .keySet()
        .removeIf(name -> isOwn(merged, name) || !merged.isGiven(merged.find(name).orElseThrow()));
    return theirs;
  }
}
