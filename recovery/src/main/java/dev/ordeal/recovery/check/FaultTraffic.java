package dev.ordeal.recovery.check;

import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.GracefulStops;
import dev.ordeal.recovery.OutcomeRule;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.WriteCount;
import dev.ordeal.recovery.flows.Flow;
import dev.ordeal.recovery.traffic.CopyTraffic;
import dev.ordeal.runner.cells.RecoveryResult;
import java.time.Duration;
import java.util.List;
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

  private final RunningCopy copy;
  private final TrafficSource source;
  private final RecoveryEvidence evidence;
  private final Optional<ItemClients> items;
  private final boolean allowsDoubles;

  /** The traffic whose requests have stopped working. */
  private Optional<CopyTraffic> stale = Optional.empty();

  /** Whether requests were being sent when the latest fault of the present check began. */
  private boolean isMeasuring;

  /** Whether the present check has had a graceful stop. */
  private boolean hasStoppedAny;

  FaultTraffic(
      RunningCopy copy,
      TrafficSource source,
      RecoveryEvidence evidence,
      Optional<ItemClients> items,
      boolean allowsDoubles) {
    this.allowsDoubles = allowsDoubles;
    this.copy = copy;
    this.source = source;
    this.evidence = evidence;
    this.items = items;
  }

  boolean isSending() {
    return source.sending().isPresent();
  }

  boolean reaches(String service) {
    return source.sending().filter(each -> each.reaches(service)).isPresent();
  }

  /**
   * Raises the traffic to its full rate for a fault, with new requests if the old ones have stopped
   * working.
   */
  void prepare(List<String> services) {
    source.beginUntapped();
    if (stale.isPresent() && stale.equals(source.sending())) {
      // The write of an item would be taken for a request of the tests, and be repeated.
      items.ifPresent(ItemClients::stop);
      source.renew();
      source.beginUntapped();
      items.ifPresent(ItemClients::start);
    }
    isMeasuring = source.sending().isPresent();
    keepReceipts(services);
    source.sending().ifPresent(each -> each.fullUntil(Long.MAX_VALUE));
  }

  /** Has users send writes that will be read back, above all to these services. */
  void keepReceipts(List<String> services) {
    source.sending().ifPresent(each -> each.keepReceipts(services));
  }

  /** Adds the confirmed writes to the evidence if any has taken effect twice, and says whether. */
  boolean findsDoubles() {
    Optional<WriteCount> writes =
        source
            .sending()
            .filter(any -> isMeasuring && !allowsDoubles)
            .flatMap(CopyTraffic::findDoubles);
    writes.ifPresent(evidence::add);
    return writes.isPresent();
  }

  /**
   * Reads the confirmed writes back, adds them to the evidence, and says whether none is wrong.
   *
   * @param passed the result of the tests
   * @param events hears of a suspicion
   */
  boolean readBack(RecoveryResult passed, Duration limit, Consumer<CopyEvent> events) {
    Consumer<WriteCount> suspected =
        writes -> {
          evidence.add(writes);
          RecoveryResult likely = OutcomeRule.withWrites(passed, writes, /* hadFault= */ true);
          if (evidence.hasNewFaults()) {
            events.accept(new CopyEvent.Suspected(List.of(likely.words())));
            events.accept(evidence.explainEarly(likely));
          }
        };
    Optional<WriteCount> writes =
        source.sending().flatMap(each -> each.readBack(limit, allowsDoubles, suspected));
    writes.ifPresent(evidence::add);
    return writes.stream().allMatch(each -> each.count().wrong().isEmpty());
  }

  /** Returns the flows that it sends. */
  List<Flow> flows() {
    return source.sending().map(CopyTraffic::flows).orElse(List.of());
  }

  /** Returns whether a request has failed or hung since the latest fault began. */
  boolean noticesFault() {
    return source
        .sending()
        .filter(each -> each.hasTroubleSince(copy.faults().changedAtNanos()))
        .isPresent();
  }

  /** Hears that the flows fail although the tests pass, so that the next fault needs new ones. */
  void distrust() {
    stale = source.sending();
  }

  /** Ends the traffic for good, since it would disturb what follows. */
  void stop() {
    source.stop();
  }

  /** Fills the stack's pools, since a fault is about to strike. */
  void surge() {
    if (source.sending().isPresent()) {
      source.sending().ifPresent(CopyTraffic::surge);
      copy.sleepUntil(copy.now() + SURGE_LEAD_NANOS);
    }
  }

  /**
   * Has requests under way at a graceful stop. If the service is only a dependency of theirs, their
   * errors are expected. Otherwise it first waits, as a rolling deployment does, until the replica
   * that was stopped before serves again.
   */
  void meetStop(String service) {
    Optional<CopyTraffic> served = source.sending().filter(each -> each.isServedBy(service));
    if (served.isEmpty()) {
      surge();
      return;
    }
    CopyTraffic traffic = served.get();
    long earliest = copy.now() + (hasStoppedAny ? CALM_NANOS : 0);
    hasStoppedAny = true;
    BooleanSupplier isCalm =
        () -> copy.now() >= earliest && traffic.isCalmSince(copy.now() - CALM_NANOS);
    copy.poll(isCalm, copy.now() + LONGEST_WAIT_FOR_CALM_NANOS);
    boolean counts = isCalm.getAsBoolean();
    copy.poll(traffic.sendTo(service), copy.now() + SECOND);
    GracefulStops stops = evidence.stops();
    if (counts) {
      traffic.followUnderWay(
          service, ended -> stops.servedRequestEnded(ended.nanos(), ended.error()));
    }
  }

  /**
   * Puts the next run of the tests off while their requests hang, for at most a minute and until a
   * given time. It would hang too, and keep the other copies from running theirs.
   */
  void awaitAnswers(long untilNanos) {
    copy.poll(
        () -> source.sending().filter(CopyTraffic::isHanging).isEmpty(),
        Math.min(copy.now() + LONGEST_DELAY_NANOS, untilNanos));
  }

  void faultsEnded(long nanos) {
    source.sending().ifPresent(each -> each.fullUntil(nanos + FULL_AFTER_FAULT_NANOS));
  }

  /**
   * Adds what the requests saw to the evidence, once the rule of recovery has this result.
   *
   * @param endedNanos when the last fault ended
   */
  void examine(RecoveryResult result, long endedNanos, Duration limit, Consumer<CopyEvent> events) {
    boolean isPass = result.outcome().isPass();
    Optional<Long> recoveredNanos =
        Optional.of(endedNanos + result.millis() * 1_000_000).filter(any -> isPass);
    Optional<CopyTraffic.Seen> seen =
        source.sending().filter(any -> isMeasuring).map(each -> each.takeSamples(recoveredNanos));
    seen.ifPresent(evidence::add);
    stale = source.sending().filter(any -> seen.filter(CopyTraffic.Seen::isAnyStale).isPresent());
    isMeasuring = false;
    hasStoppedAny = false;
    if (isPass && source.harm().isEmpty() && readBack(result, limit, events)) {
      evidence.lostReads(source.findLostReads(limit));
    }
    source.harm().ifPresent(evidence::trafficHarmed);
  }
}
