package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Probe;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the steps of a target file have done in one trial, and its idle client programs.
 * Thread-safe.
 */
final class TrialSetup {
  private static final long FIRST_PAUSE_MILLIS = 300;
  private static final long LONGEST_PAUSE_MILLIS = 5_000;

  /** The steps after one start of a node. */
  private static final class Start {
    /** Why they have not ended; empty once they have. */
    volatile Optional<String> problem = Optional.of("the steps of 'after-start' are running");

    volatile boolean hasFailed;
  }

  private final KeptValues values = new KeptValues();
  private final Map<String, Start> starts = new ConcurrentHashMap<>();
  private final IdlePrograms programs = new IdlePrograms();
  private volatile boolean isOpen;

  KeptValues values() {
    return values;
  }

  IdlePrograms programs() {
    return programs;
  }

  void open() {
    isOpen = true;
    programs.open();
  }

  void close() {
    isOpen = false;
    programs.close();
  }

  /**
   * Begins the steps of a node that has started. Each is tried until it succeeds or the node starts
   * again, since it may wait for a value or for the end of a fault.
   */
  void started(List<SetupStep> steps, ClientView view, Port port, Duration limit) {
    List<SetupStep> own =
        steps.stream().filter(step -> step.on().among(view.nodes()).contains(view.node())).toList();
    if (isOpen && !own.isEmpty()) {
      Start start = new Start();
      starts.put(view.node(), start);
      Probe.ask(() -> run(own, start, view, port, limit));
    }
  }

  private boolean run(
      List<SetupStep> steps, Start start, ClientView view, Port port, Duration limit)
      throws InterruptedException {
    long waitedMillis = 0;
    for (int next = 0; next < steps.size(); ) {
      if (!isOpen || !start.equals(starts.get(view.node()))) {
        return false;
      }
      SetupStep step = steps.get(next);
      try {
        step.run(view, port, values, limit);
        next++;
      } catch (IOException e) {
        start.problem =
            Optional.of(
                step.call()
                    .located(
                        "this step of 'after-start' has not succeeded on %s: %s"
                            .formatted(view.node(), e.getMessage())));
        if (e instanceof SetupStep.MissingValueException) {
          start.hasFailed = true;
          return false;
        }
        long pause = Math.clamp(waitedMillis / 10, FIRST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS);
        waitedMillis += pause;
        Thread.sleep(pause);
      }
    }
    start.problem = Optional.empty();
    return true;
  }

  /** Says why the steps after the last start of a node have not ended. */
  Optional<String> unfinished(String node) {
    return Optional.ofNullable(starts.get(node)).flatMap(start -> start.problem);
  }

  /** Says why the steps of some node will never end. */
  Optional<String> failure() {
    return starts.values().stream()
        .filter(start -> start.hasFailed)
        .findFirst()
        .flatMap(start -> start.problem);
  }
}
