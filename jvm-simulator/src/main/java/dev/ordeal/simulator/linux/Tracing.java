package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.ForeignAccess;
import dev.ordeal.simulator.linux.ptrace.SeccompFilter;
import dev.ordeal.simulator.linux.ptrace.Spawner;
import dev.ordeal.simulator.linux.ptrace.SpinWatchdog;
import dev.ordeal.simulator.linux.ptrace.Tracee;
import dev.ordeal.simulator.linux.ptrace.TracingException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What all simulated hosts of this JVM share to trace programs. It is created at the first use. */
public final class Tracing {
  private static final int LOOK_NANOS = 100;

  private static Spawner spawner;
  private static SpinWatchdog watchdog;
  private static boolean works;

  private Tracing() {}

  /** Tries to trace a process; returns why that has failed. */
  public static Optional<String> obstacle() {
    try {
      if (!works) {
        spawn(Path.of("/"), new SeccompFilter()).killProcess(List.of());
        works = true;
      }
      return Optional.empty();
    } catch (TracingException e) {
      return Optional.of(e.getMessage());
    }
  }

  static Tracee spawn(Path directory, SeccompFilter filter) {
    return Unsimulated.get(() -> spawner().spawn(directory, filter));
  }

  /** A cheap test for the many paths that programs try in vain. */
  static boolean isKnownToLack(Path file) {
    return spawner != null && spawner.ptrace().isMissing(RealPath.textOf(file));
  }

  static Spawner spawner() {
    if (spawner == null) {
      spawner = Unsimulated.get(() -> new Spawner(new ForeignAccess(), LOOK_NANOS));
    }
    return spawner;
  }

  /**
   * Call it in a simulated thread; between steps, the watchdog's thread would take a simulated id.
   */
  static SpinWatchdog watchdog() {
    if (watchdog == null) {
      watchdog = Unsimulated.get(() -> SpinWatchdog.start(new ForeignAccess()));
    }
    return watchdog;
  }
}
