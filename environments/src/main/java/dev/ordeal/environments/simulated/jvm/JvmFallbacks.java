package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.simulator.process.DiskAction;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * The programs of the running trial that have turned out to need their image's JVM. The trial then
 * begins again. The next one knows nothing of them, so a seed runs alike in every worker.
 */
public final class JvmFallbacks {
  /** By main class. */
  private static final Map<String, String> REASONS = new HashMap<>();

  private JvmFallbacks() {}

  /** Runs a trial, and again after each new fallback. */
  public static <T> T run(Callable<T> trial, DiskAction beforeRepeat) throws Exception {
    REASONS.clear();
    while (true) {
      int known = REASONS.size();
      try {
        T result = trial.call();
        if (REASONS.size() == known) {
          return result;
        }
      } catch (Exception e) {
        if (REASONS.size() == known) {
          throw e;
        }
      }
      beforeRepeat.run();
    }
  }

  static void add(String mainClass, String why) {
    REASONS.putIfAbsent(mainClass, why);
  }

  static Optional<String> reason(String mainClass) {
    return Optional.ofNullable(REASONS.get(mainClass));
  }
}
