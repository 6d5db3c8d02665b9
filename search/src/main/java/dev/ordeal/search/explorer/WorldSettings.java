package dev.ordeal.search.explorer;

import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.ImageJava;
import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.environments.simulated.jvm.StartDate;
import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.settings.Nearest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings of the simulated world, as {@code --set} gives them. */
final class WorldSettings {
  static final String PREFIX = "world.";
  static final String STEPS = "steps";
  static final String SHORTCUTS = "shortcuts";

  private WorldSettings() {}

  static boolean has(String name) {
    return name.startsWith(PREFIX)
        || ProgramWorld.SETTINGS.contains(name)
        || Liveness.SETTINGS.contains(name);
  }

  /** Returns whether trials of Java programs vary a setting to provoke failures. */
  static boolean isDrawn(String name) {
    return ProgramWorld.SETTINGS.contains(name)
        && !List.of(STEPS, SHORTCUTS, ProgramWorld.KEPT_DISKS, ImageJava.SETTING, StartDate.SETTING)
            .contains(name);
  }

  /**
   * Returns one setting as an environment takes it.
   *
   * @throws IllegalArgumentException with one line, if the target's world cannot have it
   */
  static Map<String, Object> parse(String name, String text, Target target) {
    String own = name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name;
    if (SimEnvironment.runsJavaPrograms(target) && !has(own)) {
      throw new IllegalArgumentException(
          Nearest.unknown(
              "setting of the world",
              own,
              Stream.concat(ProgramWorld.SETTINGS.stream(), Liveness.SETTINGS.stream()).toList()));
    }
    Map<String, Object> setting = Map.of(own, value(text));
    Optional<String> refusal = new SimEnvironment().with(setting).refusal(target);
    if (refusal.isPresent()) {
      throw new IllegalArgumentException(refusal.get());
    }
    return setting;
  }

  private static Object value(String text) {
    if (text.matches("true|false")) {
      return Boolean.valueOf(text);
    }
    return text.matches("-?\\d{1,18}") ? Long.valueOf(text) : text;
  }
}
