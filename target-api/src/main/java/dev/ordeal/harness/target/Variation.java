package dev.ordeal.harness.target;

import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The values that a search may give to a setting, besides its default.
 *
 * @param <T> the Java type of the values
 * @param values the most extreme one first
 */
public record Variation<T>(Setting<T> setting, List<T> values) {

  /** Rejects an empty list, and values that the setting does not take. */
  public Variation {
    values = List.copyOf(values);
    if (values.isEmpty()) {
      throw new IllegalArgumentException(
          "the variation of '" + setting.name() + "' needs at least one value");
    }
    values.forEach(setting.type()::check);
  }

  /** Returns the settings with one of the values. */
  public Settings drawn(Settings settings, RandomGenerator random) {
    return settings.with(setting, values.get(random.nextInt(values.size())));
  }

  /** Returns the settings with the first value. */
  public Settings extreme(Settings settings) {
    return settings.with(setting, values.get(0));
  }

  boolean isIn(Settings settings) {
    return values.contains(settings.get(setting)) && !undone(settings).equals(settings);
  }

  Settings undone(Settings settings) {
    return settings.with(setting, setting.standard());
  }
}
