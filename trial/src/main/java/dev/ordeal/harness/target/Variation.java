package dev.ordeal.harness.target;

import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The values that a search may give to a setting, besides its default.
 *
 * <p>This type is API.
 *
 * @param <T> the Java type of the values
 * @param needs variations without which this one has no effect, and which are drawn with it
 */
public record Variation<T>(Setting<T> setting, List<T> values, List<Variation<?>> needs) {

  /** Rejects an empty list, and values that the setting does not take. */
  public Variation {
    values = List.copyOf(values);
    needs = List.copyOf(needs);
    if (values.isEmpty()) {
      throw new IllegalArgumentException(
          "the variation of '" + setting.name() + "' needs at least one value");
    }
    values.forEach(setting.type()::check);
  }

  /** Creates a variation that has an effect by itself. */
  public Variation(Setting<T> setting, List<T> values) {
    this(setting, values, List.of());
  }

  /** Returns the settings with one of the values, and with what it needs unless that is set. */
  public Settings drawn(Settings settings, RandomGenerator random) {
    Settings drawn = settings.with(setting, values.get(random.nextInt(values.size())));
    for (Variation<?> needed : needs) {
      drawn = drawn.isGiven(needed.setting) ? drawn : needed.drawn(drawn, random);
    }
    return drawn;
  }

  boolean isIn(Settings settings) {
    return values.contains(settings.get(setting)) && !undone(settings).equals(settings);
  }

  Settings undone(Settings settings) {
    return settings.with(setting, setting.standard());
  }
}
