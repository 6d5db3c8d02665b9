package dev.ordeal.harness.drive;

import dev.ordeal.harness.target.Violation;
import dev.ordeal.nemesis.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Waits until simulated programs are ready after the last fault, and starts those that exit. */
final class Recovery {
  private static final long WAIT_NANOS = 30_000_000_000L;

  private final Scheduler scheduler;
  private final Supervisor supervisor;
  private final Readiness readiness;
  private final List<String> healed;
  private final Stalls stalls;
  private final long began;
  private List<String> silent;

  Recovery(RunningTrial trial, List<String> healed) {
    this.scheduler = trial.scheduler();
    this.supervisor = new Supervisor(trial.deployment(), trial.deployment().cluster()::start);
    this.readiness = trial.readiness();
    this.healed = healed;
    this.stalls = trial.stalls();
    this.began = scheduler.now();
    this.silent = healed;
  }

  /** Waits, and passes on the liveness failure; empty if the cluster has recovered. */
  void await(Consumer<Optional<Violation>> then) {
    List<String> exited = supervisor.exited(healed);
    Optional<Violation> hopeless = supervisor.hopeless(exited);
    if (hopeless.isPresent()) {
      then.accept(hopeless);
      return;
    }
    supervisor.restart(exited);
    // Frequent probes would cost more than the stalled cluster itself.
    boolean isLong = stalls.isLong(waited());
    readiness.await(
        healed,
        scheduler.now() + (isLong ? 0 : WAIT_NANOS),
        () -> {
          stalls.recovered(silent, waited());
          then.accept(Optional.empty());
        },
        unready -> {
          silent = healed.stream().filter(unready::containsKey).toList();
          if (!stalls.waitsOn(waited())) {
            then.accept(Optional.of(stalls.stopped(silent, !silent.equals(healed), "client")));
          } else if (isLong) {
            scheduler.schedule(scheduler.now() + WAIT_NANOS, () -> await(then));
          } else {
            await(then);
          }
        });
  }

  private long waited() {
    return scheduler.now() - began;
  }
}
