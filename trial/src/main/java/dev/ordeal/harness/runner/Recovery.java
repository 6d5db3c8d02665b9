package dev.ordeal.harness.runner;

import dev.ordeal.harness.environment.Deployment;
import dev.ordeal.harness.target.Violation;
import dev.ordeal.nemesis.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Waits until simulated programs are ready after the last fault, and starts those that exit. */
final class Recovery {
  private static final long WAIT_NANOS = 30_000_000_000L;

  private final Scheduler scheduler;
  private final Supervisor supervisor;
  private final Readiness readiness;
  private final List<String> healed;
  private final long deadline;

  Recovery(Scheduler scheduler, Deployment deployment, Readiness readiness, List<String> healed) {
    this.scheduler = scheduler;
    this.supervisor = new Supervisor(deployment, deployment.cluster()::start);
    this.readiness = readiness;
    this.healed = healed;
    this.deadline = scheduler.now() + Standstill.PATIENCE_NANOS;
  }

  /** Tells how the cluster has stopped for good; empty if it has recovered. */
  void await(Consumer<Optional<Violation>> then) {
    List<String> exited = supervisor.exited(healed);
    Optional<Violation> hopeless = supervisor.hopeless(exited);
    if (hopeless.isPresent()) {
      then.accept(hopeless);
      return;
    }
    supervisor.restart(exited);
    readiness.await(
        healed,
        scheduler.now() + WAIT_NANOS,
        () -> then.accept(Optional.empty()),
        unready -> {
          if (scheduler.now() < deadline) {
            await(then);
          } else {
            then.accept(Optional.of(standstill(unready.keySet())));
          }
        });
  }

  private Violation standstill(Set<String> unready) {
    return unready.containsAll(healed)
        ? Standstill.noAnswer(healed, "client")
        : Standstill.leftBehind(healed.stream().filter(unready::contains).toList());
  }
}
