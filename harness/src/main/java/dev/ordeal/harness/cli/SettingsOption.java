package dev.ordeal.harness.cli;

import dev.ordeal.harness.Trial;
import dev.ordeal.search.explorer.ExplorationSpace;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Option;

/** {@code --set}: passes settings to the target or the workload. */
final class SettingsOption {
  @Option(
      names = "--set",
      paramLabel = "NAME=VALUE",
      order = 90,
      description =
          "Change a setting. `ordeal list NAME` shows the settings of a target or workload, and `ordeal explore --help` those of a stack.")
  private Map<String, String> settings = new LinkedHashMap<>();

  /** Returns the trial with the settings; its target and workload must be chosen already. */
  Trial apply(Trial trial) {
    Trial changed = trial;
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      changed = changed.set(setting.getKey(), setting.getValue());
    }
    return changed;
  }

  /** Returns the exploration with the settings. */
  ExplorationSpace apply(ExplorationSpace space) {
    ExplorationSpace changed = space;
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      changed = changed.set(setting.getKey(), setting.getValue());
    }
    return changed;
  }

  Map<String, String> all() {
    return settings;
  }

  boolean isEmpty() {
    return settings.isEmpty();
  }
}
