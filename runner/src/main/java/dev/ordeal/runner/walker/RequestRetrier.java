package dev.ordeal.runner.walker;

import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.SimulatedPrograms;
import dev.ordeal.history.EventType;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.runner.phases.StoppedNodes;
import dev.ordeal.runner.phases.Supervisor;
import dev.ordeal.runner.walker.WalkClients.Request;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Retries a request of a walk until a node serves it. Meanwhile it starts nodes that have exited,
 * and it notices when the cluster has stopped for good.
 */
final class RequestRetrier {
  private static final long SECOND = 1_000_000_000L;
  private static final long FIRST_PAUSE_NANOS = SECOND / 10;
  private static final long RESTART_NANOS = 5 * SECOND;

  /** A system need not work with slow disks and links, so they end after this time. */
  private static final long SLOW_NANOS = 30 * SECOND;

  /** A system is not to blame for TCP's back-off, so that is reset after this time. */
  private static final long BACK_OFF_NANOS = 10 * SECOND;

  /** After this time, a ready node that refuses a request counts as having answered it. */
  private static final long REFUSALS_NANOS = 3 * SECOND;

  private final RunningTrial trial;
  private final Scheduler scheduler;
  private final FaultInjector faults;
  private final WalkClients clients;
  private final Consumer<StoppedNodes> stopped;

  /** The number of the current wait; earlier ones were cancelled. */
  private int current;

  /**
   * Prepares to wait.
   *
   * @param stopped told of a node that cannot start; the wait does not end then
   */
  RequestRetrier(
      RunningTrial trial,
      FaultInjector faults,
      WalkClients clients,
      Consumer<StoppedNodes> stopped) {
    this.trial = trial;
    this.scheduler = trial.scheduler();
    this.faults = faults;
    this.clients = clients;
    this.stopped = stopped;
  }

  /** Cancels the current wait, without calling its listener. */
  void cancel() {
    current++;
  }

  /** Asks these nodes in turn for as long as a failover takes, and tells whether one has served. */
  void attempt(List<String> nodes, Request request, Consumer<Boolean> served) {
    attempt(nodes, request, trial.liveness().failoverNanos(), served);
  }

  void attempt(List<String> nodes, Request request, long nanos, Consumer<Boolean> served) {

    if (nodes.isEmpty()) {
      served.accept(false);
    } else {
      new Wait(nodes, request, /* isPromised= */ false, nanos, served).ask();
    }
  }

  /**
   * Asks these nodes in turn until one serves, which the system has promised.
   *
   * @param what the request in a word
   * @param then told how the cluster has stopped for good; empty if it has served
   */
  void demand(
      List<String> nodes, Request request, String what, Consumer<Optional<StoppedNodes>> then) {
    await(
        new Demand(nodes, request, what, scheduler.now(), then), trial.liveness().patienceNanos());
  }

  private record Demand(
      List<String> nodes,
      Request request,
      String what,
      long began,
      Consumer<Optional<StoppedNodes>> then) {}

  private void await(Demand demand, long nanos) {
    Consumer<Boolean> then =
        served -> {
          if (served) {
            trial.stalls().recovered(demand.nodes(), scheduler.now() - demand.began());
            demand.then().accept(Optional.empty());
          } else {
            askOthers(demand);
          }
        };
    new Wait(demand.nodes(), demand.request(), /* isPromised= */ true, nanos, then).ask();
  }

  /**
   * Asks every other running node. One that counts as out, such as a leader that has survived a
   * failed fsync, may still take writes; then the others had no reason to take over.
   */
  private void askOthers(Demand demand) {
    List<String> others =
        trial.withClients().stream()
            .filter(node -> faults.runs(node) && !demand.nodes().contains(node))
            .toList();
    List<String> in = others.stream().filter(faults.in()::contains).toList();
    List<String> out = others.stream().filter(node -> !in.contains(node)).toList();
    Consumer<Boolean> afterOut =
        served -> {
          if (served && out.stream().anyMatch(clients::hasJustServed)) {
            demand.then().accept(Optional.empty());
          } else {
            stalled(demand, /* othersServe= */ false);
          }
        };
    attempt(
        in,
        demand.request(),
        served -> {
          if (served) {
            stalled(demand, /* othersServe= */ true);
          } else {
            attempt(out, clients.change(), afterOut);
          }
        });
  }

  private void stalled(Demand demand, boolean othersServe) {
    long silentNanos = scheduler.now() - demand.began();
    if (trial.stalls().waitsOn(silentNanos)) {
      await(demand, trial.liveness().stoppedAfterNanos() - silentNanos);
    } else {
      List<String> silent = othersServe ? demand.nodes() : faults.in();
      demand.then().accept(Optional.of(trial.stalls().stopped(silent, othersServe, demand.what())));
    }
  }

  private final class Wait {
    private final int number = ++current;
    private final long began = scheduler.now();
    private final List<String> nodes;
    private final Request request;
    private final boolean isPromised;
    private final long limitNanos;
    private final Consumer<Boolean> served;
    private final Supervisor supervisor = new Supervisor(trial.deployment(), faults::restart);
    private long nextRestart;
    private int tries;

    Wait(
        List<String> nodes,
        Request request,
        boolean isPromised,
        long limitNanos,
        Consumer<Boolean> served) {
      this.limitNanos = limitNanos;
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
      } else if (clients.isNeverRefused()
          || outcome != EventType.FAIL
          || waited() < REFUSALS_NANOS) {
        failed();
      } else {
        trial
            .deployment()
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
      if (waited() >= limitNanos && tries >= nodes.size()) {
        served.accept(false);
        return;
      }
      if (waited() > BACK_OFF_NANOS && trial.deployment() instanceof SimulatedPrograms programs) {
        programs.retransmit();
      }
      long pause = Math.min(FIRST_PAUSE_NANOS << Math.min(tries - 1, 4), SECOND);
      if (trial.liveness().serving() != Liveness.Serving.ALL) {
        // A follower's refusal says nothing about the next node.
        pause = tries % nodes.size() == 0 ? FIRST_PAUSE_NANOS + waited() / 5 : 0;
      }
      if (waited() > SLOW_NANOS) {
        faults.fast(() -> {});
        // The wait for a late recovery is long, and each request gives the nodes work.
        pause =
            waited() > trial.liveness().patienceNanos() && isPromised ? SLOW_NANOS : RESTART_NANOS;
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
      Optional<StoppedNodes> hopeless = supervisor.hopeless(exited);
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
