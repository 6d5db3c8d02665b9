package dev.ordeal.harness.drive.commands;

import dev.ordeal.harness.environment.Containers;
import dev.ordeal.harness.environment.egress.Destination;
import dev.ordeal.harness.environment.egress.Egress;
import dev.ordeal.harness.environment.egress.EgressPolicy;
import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RunningCopy;
import dev.ordeal.harness.recovery.calls.TrafficMode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Finds which requests may be repeated on one copy without leading outside, and keeps a closed way
 * out from being blamed on the stack.
 */
final class EgressCheck {
  /** How long a worker gets to call the outside after the recorded runs of the tests. */
  private static final long WORKER_NANOS = 10_000_000_000L;

  /**
   * A run of the tests that a fault has held up can still cause this many packets after its end.
   */
  private static final int MOST_STRAY_USES = 20;

  private final RunningCopy copy;
  private final AtomicInteger strayUses = new AtomicInteger();
  private final Containers containers;
  private final Optional<Egress> egress;
  private long usesBeforePasses;
  private boolean lastPassed;

  /** Many services wait for another one by crashing, which says nothing of the outside. */
  private Map<String, Integer> crashesAtStart = Map.of();

  EgressCheck(RunningCopy copy, Optional<TrafficRecorder> recorder) {
    this.copy = copy;
    containers = copy.containers();
    egress = containers.egress();
    egress.ifPresent(way -> recorder.ifPresent(runs -> way.follow(runs::underWay)));
  }

  void runBegins() {
    if (!lastPassed) {
      usesBeforePasses = egress.map(Egress::usesBesideWrites).orElse(0L);
      if (copy.faults().effective() == 0) {
        egress.ifPresent(Egress::beginRuns);
      }
    }
  }

  void ran(Observation run) {
    lastPassed = run.isGood();
  }

  /** Hears that the tests are about to run for the first time, after any set-up. */
  void endSetup() {
    lastPassed = false;
  }

  /**
   * Hears that the tests have passed twice on the fresh copy, and returns what may be sent again.
   */
  TrafficMode started(TrafficMode asked) {
    if (egress.isEmpty()) {
      return TrafficMode.OFF;
    }
    Egress way = egress.get();
    if (!way.started()) {
      throw NoVerdict.ofUnusableTests("The tests passed only after Ordeal had opened the way out.");
    }
    crashesAtStart = crashes();
    EgressPolicy.State state = way.policy().state();
    if (state == EgressPolicy.State.OPEN) {
      copy.sleepUntil(copy.now() + WORKER_NANOS);
    }
    way.endStart();
    return asked.within(
        state, way.usesBesideWrites() == usesBeforePasses && way.policy().allowsReads());
  }

  /**
   * Calls back once if the open way is used much while no tests run. A read can lead outside only
   * during a fault, as when each error is reported to a service.
   */
  void watchReads(BooleanSupplier areTestsRunning, Consumer<Destination> stop) {
    egress
        .filter(way -> way.policy().state() == EgressPolicy.State.OPEN)
        .ifPresent(way ->
            way.listen(to -> {
              if (!areTestsRunning.getAsBoolean()
                  && strayUses.incrementAndGet() > MOST_STRAY_USES) {
                way.listen(any -> {});
                way.policy().forbidReads();
                copy.scheduler().execute(() -> stop.accept(to));
              }
            }));
  }

  /** Hears that items are not finished even without a fault. Their worker may need the outside. */
  void itemsFail() {
    egress.filter(way -> !way.refusals().isEmpty()).ifPresent(way -> way.policy().suspectNeed());
  }

  /**
   * Returns whether a connection was refused without which the stack has never been seen to work.
   */
  boolean hasNewRefusals() {
    return egress.filter(way -> !way.newRefusals().isEmpty()).isPresent();
  }

  /** Hears the result of a check, and names the refused connections unless it is a pass. */
  Optional<String> refusalsBeside(RecoveryResult result) {
    if (result.outcome().isPass()) {
      egress.ifPresent(Egress::passed);
      strayUses.set(0);
    }
    List<Destination> refused = egress.map(Egress::refusals).orElse(List.of());
    if (refused.isEmpty()) {
      return Optional.empty();
    }
    if (result.outcome().isUnfit() && hasCrashedWithoutFault(refused)) {
      egress.get().policy().suspectNeed();
    }
    return Optional.of(
        "Ordeal has closed the way out, and refused the connections from %s; if that is the cause, add %s"
            .formatted(Destination.words(refused), Destination.shareOption(refused)));
  }

  private Map<String, Integer> crashes() {
    return containers.statuses().stream()
        .collect(
            Collectors.toMap(
                Containers.Status::service, each -> each.crashes().size(), Integer::sum));
  }

  private boolean hasCrashedWithoutFault(List<Destination> refused) {
    Map<String, Integer> now = crashes();
    return copy.faults().effective() == 0
        && refused.stream()
            .map(Destination::service)
            .anyMatch(each -> now.getOrDefault(each, 0) > crashesAtStart.getOrDefault(each, 0));
  }
}
