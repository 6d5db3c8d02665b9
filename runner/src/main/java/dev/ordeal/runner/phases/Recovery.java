package dev.ordeal.runner.phases;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Waits until simulated programs are ready after the last fault, and starts those that exit. */
final class Recovery {
  private static final long WAIT_NANOS = 30_000_000_000L;

  private final RunningTrial trial;
  private final Supervisor supervisor;
  private final List<String> healed;
  private final long began;
  private List<String> silent;

  Recovery(RunningTrial trial, List<String> healed) {
    this.trial = trial;
    this.supervisor = new Supervisor(trial.deployment(), trial.deployment().cluster()::start);
    this.healed = healed;
    this.began = trial.scheduler().now();
    this.silent = healed;
  }

  /** Waits, and passes on the liveness failure; empty if the cluster has recovered. */
  void await(Consumer<Optional<StoppedNodes>> then) {
    List<String> exited = supervisor.exited(healed);
    Optional<StoppedNodes> hopeless = supervisor.hopeless(exited);
    if (hopeless.isPresent()) {
      then.accept(hopeless);
      return;
    }
    supervisor.restart(exited);
    // Frequent probes would cost more than the stalled cluster itself.
    boolean isLong = trial.stalls().isLong(waited());
    trial
        .readiness()
        .await(
            healed,
            trial.scheduler().now() + (isLong ? 0 : WAIT_NANOS),
            () -> {
              trial.stalls().recovered(silent, waited());
              then.accept(Optional.empty());
            },
            unready -> {
              silent = healed.stream().filter(unready::containsKey).toList();
              if (!trial.stalls().waitsOn(waited())) {
                then.accept(
                    Optional.of(trial.stalls().stopped(silent, !silent.equals(healed), "client")));
              } else if (isLong) {
                trial.scheduler().schedule(trial.scheduler().now() + WAIT_NANOS, () -> await(then));
              } else {
                await(then);
              }
            });
  }

  private long waited() {
    return trial.scheduler().now() - began;
  }
}
