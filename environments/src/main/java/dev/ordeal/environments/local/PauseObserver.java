package dev.ordeal.environments.local;

import dev.ordeal.environments.Threads;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.targetapi.installed.CommandResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Stops processes, and checks whether all their threads are stopped, or all run again. */
final class PauseObserver {
  private static final Duration PATIENCE = Duration.ofSeconds(3);
  private static final long POLL_MILLIS = 2;

  private PauseObserver() {}

  /**
   * Stops all processes of a node, also those that it forks meanwhile, and returns the observation.
   */
  static Effect stop(Supplier<List<Long>> pids) throws IOException {
    Effect effect = new Effect(Status.REFUSED, "no process was running");
    List<Long> stopped = List.of();
    List<Long> all = pids.get();
    while (!stopped.containsAll(all)) {
      Signals.send("STOP", all);
      effect = awaitStopped(all);
      stopped = all;
      all = pids.get();
    }
    return effect;
  }

  /** Waits until every thread of these processes has stopped, and returns the observation. */
  private static Effect awaitStopped(List<Long> pids) {
    return observe(pids, true);
  }

  /** Waits until no thread of these processes is stopped, and returns the observation. */
  static Effect awaitResumed(List<Long> pids) {
    return observe(pids, false);
  }

  private static Effect observe(List<Long> pids, boolean stopped) {
    await(() -> {
      List<String> states = states(pids);
      return !states.isEmpty() && count(states, stopped) == states.size();
    });
    List<String> states = states(pids);
    long right = count(states, stopped);
    Status status = Status.PARTLY;
    if (right == 0) {
      status = Status.REFUSED;
    } else if (right == states.size()) {
      status = Status.INSTALLED;
    }
    return new Effect(
        status,
        right
            + " of "
            + states.size()
            + " threads of process "
            + String.join(", ", pids.stream().map(String::valueOf).toList())
            + (stopped ? " stopped" : " not stopped"));
  }

  /** Returns whether none of them has a thread left. An orphan may stay a zombie for long. */
  static boolean haveEnded(List<ProcessHandle> processes) {
    return processes.stream()
        .allMatch(each -> !each.isAlive() || states(List.of(each.pid())).isEmpty());
  }

  private static long count(List<String> states, boolean stopped) {
    return states.stream().filter(state -> Proc.isStopped(state) == stopped).count();
  }

  private static List<String> states(List<Long> pids) {
    return Proc.isPresent()
        ? pids.stream().flatMap(pid -> Proc.threadStates(pid).stream()).toList()
        : statesFromPs(pids);
  }

  /** Returns the state of each process on systems without {@code /proc}, such as macOS. */
  static List<String> statesFromPs(List<Long> pids) {
    String list = String.join(",", pids.stream().map(String::valueOf).toList());
    try {
      ProcessBuilder ps = new ProcessBuilder("ps", "-o", "stat=", "-p", list);
      return CommandResult.of(ps, PATIENCE).linesOrThrow().stream()
          .map(line -> line.strip().substring(0, 1))
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  /** Waits a few seconds for the effect of a signal; returns whether it occurred. */
  static boolean await(BooleanSupplier condition) {
    return await(PATIENCE, condition);
  }

  /** Waits until a condition holds; returns false if it does not in time. */
  static boolean await(Duration limit, BooleanSupplier condition) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      if (!Threads.sleep(POLL_MILLIS)) {
        return false;
      }
    }
    return true;
  }
}
