package dev.ordeal.harness.drive.commands;

import dev.ordeal.harness.recovery.GracefulStops;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.traffic.Traffic;
import dev.ordeal.nemesis.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Sends repeated requests during each fault, and adds their outcomes to the evidence. */
final class FaultTraffic {
  private static final long SECOND = 1_000_000_000L;

  /** A surge needs this long to reach the stack's pools. */
  private static final long SURGE_LEAD_NANOS = 50_000_000L;

  /** This long after a fault, the traffic is lowered so that it cannot delay the recovery. */
  private static final long FULL_AFTER_FAULT_NANOS = 10 * SECOND;

  private static final long LONGEST_DELAY_NANOS = 60 * SECOND;
  private static final long CALM_NANOS = 2 * SECOND;
  private static final long LONGEST_WAIT_FOR_CALM_NANOS = 30 * SECOND;

  private final Scheduler scheduler;
  private final TrafficSource source;
  private final RecoveryEvidence evidence;
  private boolean isStale;

  /** Whether requests were being sent when the latest fault of the present check began. */
  private boolean isMeasuring;

  /** Whether the present check has had a graceful stop. */
  private boolean hasStoppedAny;

  FaultTraffic(Scheduler scheduler, TrafficSource source, RecoveryEvidence evidence) {
    this.scheduler = scheduler;
    this.source = source;
    this.evidence = evidence;
  }

  boolean isSending() {
    return source.sending().isPresent();
  }

  /** Readies the traffic for a fault, with new requests if the old ones have stopped working. */
  void prepare(Runnable then) {
    Runnable ready =
        () -> {
          measure();
          then.run();
        };
    if (isStale) {
      isStale = false;
      source.renew(ready);
    } else {
      ready.run();
    }
  }

  /** Raises the traffic to its full rate, and begins to count failed requests. */
  private void measure() {
    isMeasuring = isSending();
    fullUntil(Long.MAX_VALUE);
  }

  /** Ends the traffic for good, since it would disturb what follows. */
  void stop() {
    isStale = false;
    source.stop();
  }

  private void fullUntil(long nanos) {
    source.sending().ifPresent(each -> each.fullUntil(nanos));
  }

  /** Fills the stack's pools, and then injects a fault. */
  void surge(Runnable inject) {
    if (isSending()) {
      source.sending().ifPresent(Traffic::surge);
      scheduler.schedule(scheduler.now() + SURGE_LEAD_NANOS, inject);
    } else {
      inject.run();
    }
  }

  /**
   * Has requests under way at a graceful stop. If the service is only a dependency of theirs, their
   * errors are expected. Otherwise it first waits, as a rolling deployment does, until the replica
   * that was stopped before serves again.
   */
  void meetStop(String service, Runnable stop) {
    Optional<Traffic> served = source.sending().filter(each -> each.isServedBy(service));
    if (served.isEmpty()) {
      surge(stop);
      return;
    }
    Traffic traffic = served.get();
    long earliest = scheduler.now() + (hasStoppedAny ? CALM_NANOS : 0);
    hasStoppedAny = true;
    BooleanSupplier isCalm =
        () -> scheduler.now() >= earliest && traffic.isCalmSince(scheduler.now() - CALM_NANOS);
    Polling.await(
        scheduler,
        isCalm,
        scheduler.now() + LONGEST_WAIT_FOR_CALM_NANOS,
        () -> {
          boolean counts = isCalm.getAsBoolean();
          Polling.await(
              scheduler,
              traffic.sendTo(service),
              scheduler.now() + SECOND,
              () -> {
                GracefulStops stops = evidence.stops();
                if (counts) {
                  traffic.followUnderWay(
                      service, ended -> stops.servedRequestEnded(ended.nanos(), ended.error()));
                }
                stop.run();
              });
        });
  }

  /**
   * Puts the next run of the tests off while their requests hang, for at most a minute and until a
   * given time. It would hang too, and keep the other copies from running theirs.
   */
  void awaitAnswers(long untilNanos, Runnable then) {
    Polling.await(
        scheduler,
        () -> source.sending().filter(Traffic::isHanging).isEmpty(),
        Math.min(scheduler.now() + LONGEST_DELAY_NANOS, untilNanos),
        then);
  }

  void faultsEnded(long nanos) {
    fullUntil(nanos + FULL_AFTER_FAULT_NANOS);
  }

  /**
   * Adds what the requests saw to the evidence, once the rule of recovery has this result.
   *
   * @param endedNanos when the last fault ended
   */
  void judge(
      RecoveryResult result, long endedNanos, Duration limit, Consumer<RecoveryResult> then) {
    boolean isPass = result.outcome().isPass();
    hasStoppedAny = false;
    if (source.harm().isPresent()) {
      giveUp(then);
      return;
    }
    Optional<Long> recoveredNanos =
        Optional.of(endedNanos + result.millis() * 1_000_000).filter(any -> isPass);
    source
        .sending()
        .filter(any -> isMeasuring)
        .map(each -> each.takeSamples(recoveredNanos))
        .ifPresent(
            seen -> {
              isStale = seen.isAnyStale();
              evidence.requestsSaw(seen.outcomes(), isStale);
            });
    isMeasuring = false;
    if (!isPass) {
      then.accept(result);
      return;
    }
    Optional<Traffic> before = source.sending();
    source.findLostReads(
        limit,
        lost -> {
          // A loss that was seen must be reported. The copy's next check then gives up.
          if (lost.isEmpty() && source.harm().isPresent()) {
            giveUp(then);
            return;
          }
          isStale &= source.sending().equals(before);
          evidence.lostReads(lost);
          then.accept(result);
        });
  }

  private void giveUp(Consumer<RecoveryResult> then) {
    String why = source.harm().orElseThrow();
    source.stop();
    isMeasuring = false;
    then.accept(RecoveryResult.of(RecoveryResult.Outcome.UNUSABLE_TESTS, why));
  }
}
