package dev.ordeal.harness.runner;

import dev.ordeal.harness.environment.Deployment;
import dev.ordeal.harness.environment.SimulatedPrograms;
import dev.ordeal.harness.runner.WalkClients.Request;
import dev.ordeal.harness.target.Violation;
import dev.ordeal.history.EventType;
import dev.ordeal.nemesis.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Repeats a request of a walk until a node serves it. Meanwhile it starts nodes that have exited,
 * and it notices when the cluster has stopped for good.
 */
final class Patience {
  private static final long SECOND = 1_000_000_000L;
  private static final long FIRST_PAUSE_NANOS = SECOND / 10;
  private static final long RESTART_NANOS = 5 * SECOND;

  /** A system need not work with slow disks and links, so they end after this time. */
  private static final long SLOW_NANOS = 30 * SECOND;

  /** Nor is it to blame for the back-off of TCP, which ends after this time. */
  private static final long BACK_OFF_NANOS = 10 * SECOND;

  /** How long to wait where no answer is promised. */
  private static final long SHORT_PATIENCE_NANOS = 20 * SECOND;

  /** After this time, refusals by nodes that call themselves ready are the workload's business. */
  private static final long REFUSALS_NANOS = 3 * SECOND;

  private final Scheduler scheduler;
  private final Deployment deployment;
  private final WalkFaults faults;
  private final boolean canRead;
  private final Consumer<Violation> stopped;

  /** The number of the wait that counts; earlier ones were given up. */
  private int current;

  /**
   * Prepares to wait.
   *
   * @param canRead whether the workload has requests that a working system never refuses
   * @param stopped told of a node that cannot start; the wait does not end then
   */
  Patience(
      Scheduler scheduler,
      Deployment deployment,
      WalkFaults faults,
      boolean canRead,
      Consumer<Violation> stopped) {
    this.scheduler = scheduler;
    this.deployment = deployment;
    this.faults = faults;
    this.canRead = canRead;
    this.stopped = stopped;
  }

  /** Gives up the present wait, whose listener is never called. */
  void cancel() {
    current++;
  }

  /** Asks these nodes in turn for a short while, and tells whether one has served. */
  void attempt(List<String> nodes, Request request, Consumer<Boolean> served) {
    new Wait(nodes, request, /* isPromised= */ false, served).ask();
  }

  /**
   * Asks these nodes in turn until one serves, which the system has promised.
   *
   * @param what the request in a word
   * @param then told how the cluster has stopped for good; empty if it has served
   */
  void demand(
      List<String> nodes, Request request, String what, Consumer<Optional<Violation>> then) {
    new Wait(
            nodes,
            request,
            /* isPromised= */ true,
            served -> {
              if (served) {
                then.accept(Optional.empty());
              } else {
                blame(nodes, request, what, standstill -> then.accept(Optional.of(standstill)));
              }
            })
        .ask();
  }

  private void blame(List<String> silent, Request request, String what, Consumer<Violation> then) {
    List<String> in = faults.in();
    List<String> others = in.stream().filter(node -> !silent.contains(node)).toList();
    if (others.isEmpty()) {
      then.accept(Standstill.noAnswer(in, what));
      return;
    }
    attempt(
        others,
        request,
        served ->
            then.accept(served ? Standstill.leftBehind(silent) : Standstill.noAnswer(in, what)));
  }

  private final class Wait {
    private final int number = ++current;
    private final long began = scheduler.now();
    private final List<String> nodes;
    private final Request request;
    private final boolean isPromised;
    private final Consumer<Boolean> served;
    private final Supervisor supervisor = new Supervisor(deployment, faults::restart);
    private long nextRestart;
    private int tries;

    Wait(List<String> nodes, Request request, boolean isPromised, Consumer<Boolean> served) {
      this.nodes = nodes;
      this.request = request;
      this.isPromised = isPromised;
      this.served = served;
    }

    void ask() {
      if (number == current && !request.send(nodes.get(tries++ % nodes.size()), this::answered)) {
        answered(EventType.INFO);
      }
    }

    private void answered(EventType outcome) {
      if (number != current) {
        return;
      }
      if (outcome == EventType.OK) {
        served.accept(true);
      } else if (canRead || outcome != EventType.FAIL || waited() < REFUSALS_NANOS) {
        failed();
      } else {
        deployment
            .unready(nodes)
            .thenAccept(unready -> scheduler.execute(() -> asked(unready.size() < nodes.size())));
      }
    }

    private void asked(boolean anyReady) {
      if (number == current && anyReady) {
        served.accept(true);
      } else if (number == current) {
        failed();
      }
    }

    private long waited() {
      return scheduler.now() - began;
    }

    private void failed() {
      if (!restartExited()) {
        return;
      }
      if (waited() >= (isPromised ? Standstill.PATIENCE_NANOS : SHORT_PATIENCE_NANOS)) {
        served.accept(false);
        return;
      }
      if (waited() > BACK_OFF_NANOS && deployment instanceof SimulatedPrograms programs) {
        programs.retransmit();
      }
      long pause = Math.min(FIRST_PAUSE_NANOS << Math.min(tries - 1, 4), SECOND);
      if (waited() > SLOW_NANOS) {
        faults.fast(() -> {});
        pause = RESTART_NANOS;
      }
      scheduler.schedule(scheduler.now() + pause, this::ask);
    }

    /** Returns false if a node cannot start any more. */
    private boolean restartExited() {
      if (scheduler.now() < nextRestart) {
        return true;
      }
      List<String> exited = supervisor.exited(faults.in());
      if (exited.isEmpty()) {
        return true;
      }
      faults.fast(() -> {});
      Optional<Violation> hopeless = supervisor.hopeless(exited);
      if (isPromised && hopeless.isPresent()) {
        stopped.accept(hopeless.get());
        return false;
      }
      supervisor.restart(exited);
      nextRestart = scheduler.now() + RESTART_NANOS;
      return true;
    }
  }
}
