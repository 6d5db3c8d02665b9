package dev.ordeal.recovery.check;

import dev.ordeal.recovery.ControlRule;
import dev.ordeal.recovery.Coordinator;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.TrafficNote;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.flows.Lessons;
import dev.ordeal.recovery.traffic.CopyTraffic;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.OtherCause;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.cells.TrafficMode;
import dev.ordeal.runner.walk.Call;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Makes the traffic of one copy of a stack from its flows, and makes it anew when these are out of
 * date. It also reads the earlier data again.
 */
final class TrafficSource {
  /** Data that has not come back after this long is taken to be lost for good. */
  private static final long RETURN_NANOS = 60_000_000_000L;

  private static final int MOST_CONTROL_RUNS = 20;

  /** Even requests that cannot be repeated may have used up a rate limit when they were tried. */
  private static final TrafficNote UNREPEATABLE =
      new TrafficNote(
          false,
          Optional.of(TrafficMode.TESTS),
          TrafficNote.ofTests("none of their requests can be repeated").words());

  private final RunningCopy copy;
  private final TestRuns runs;
  private final Coordinator coordinator;
  private final FlowSource flows;
  private Optional<CopyTraffic> traffic = Optional.empty();
  private long recordedNanos;
  private int runsAtRecording;

  /** Whether the traffic has yet to begin. A copy that only breaks calls needs none. */
  private boolean isDue;

  /** The taps stay until a fault, since only they know the prepared statements of a later call. */
  private boolean isTapped = true;

  /** The result of tests that have failed without a fault since the traffic began. */
  private Optional<RecoveryResult> harm = Optional.empty();

  TrafficSource(RunningCopy copy, FlowSource flows, TestRuns runs, Coordinator coordinator) {
    this.copy = copy;
    this.flows = flows;
    this.runs = runs;
    this.coordinator = coordinator;
    runs.waitFor(() -> sending().filter(CopyTraffic::isWriting).isPresent());
  }

  /** Returns the traffic, while it is sent. */
  Optional<CopyTraffic> sending() {
    return traffic.filter(CopyTraffic::isSending);
  }

  /** Sets what may be sent again. */
  void allow(TrafficMode allowed) {
    runs.resender().setMode(allowed);
  }

  private void tell(TrafficNote note) {
    coordinator.tell(new CopyEvent.Sends(note));
  }

  /** Returns why the tests can no longer judge this copy, if its traffic may be the cause. */
  Optional<RecoveryResult> harm() {
    return traffic
        .filter(CopyTraffic::isRateLimited)
        .map(any ->
            blamed(
                "The requests that Ordeal repeats have hit a rate limit, which may also stop the tests. To send no such requests, add --set traffic=tests."))
        .or(() -> harm);
  }

  private static RecoveryResult blamed(String words) {
    return RecoveryResult.of(Outcome.UNUSABLE_TESTS, words, OtherCause.TRAFFIC);
  }

  private void failedBeside(Observation run) {
    harm =
        Optional.of(
            runs.passAgain()
                ? ControlRule.flaky(run)
                : blamed(
                    "The tests failed while Ordeal was repeating their requests: "
                        + run.problem()
                        + "."));
  }

  /** Stops the traffic beside which the tests keep failing, and blames it if they then pass. */
  void blameIfTestsPassWithout(Duration limit) {
    if (sending().isEmpty()) {
      return;
    }
    stop();
    for (long until = copy.now() + limit.toNanos(); copy.now() < until; ) {
      if (runs.passAgain()) {
        harm =
            Optional.of(
                blamed(
                    "The tests failed while Ordeal was repeating their requests, and passed once it had stopped."));
        return;
      }
    }
  }

  /** Gets the flows of a fresh copy. If they are new, the tests must pass after they were sent. */
  void start() {
    use(flows.begin()).ifPresent(runs::ranAfterFlows);
    if (harm.isPresent()) {
      throw new NoVerdict(harm.get());
    }
    flows
        .lessons()
        .filter(any -> flows.areOwn())
        .map(CopyEvent.Taught::new)
        .ifPresent(coordinator::tell);
  }

  /** Learns the flows again, and begins their traffic. */
  void renew() {
    stop();
    isTapped = true;
    use(flows.learnAnew());
  }

  /**
   * Takes up the flows. New ones are sent at once, and the run of the tests after that is returned.
   *
   * @param obstacle says why there are no flows
   */
  private Optional<Observation> use(Optional<String> obstacle) {
    flows.failedRun().ifPresent(this::failedBeside);
    obstacle.map(TrafficNote::ofTests).ifPresent(this::tell);
    isDue = flows.lessons().isPresent() && coordinator.wantsTraffic();
    if (obstacle.isPresent()) {
      untap();
    }
    if (!isDue || !flows.areOwn()) {
      return Optional.empty();
    }
    begin();
    Observation run = runs.run();
    if (!run.isGood()) {
      failedBeside(run);
      harm =
          harm.filter(why ->
              why.otherCause() != OtherCause.TRAFFIC || sending().isEmpty() || !flows.takeOver());
    }
    if (harm.isEmpty() && sending().isPresent()) {
      CopyTraffic made = traffic.orElseThrow();
      tell(made.confirm() ? made.note() : UNREPEATABLE);
    }
    return Optional.of(run);
  }

  /** Begins the traffic for a fault or its control, which no tap is to slow down. */
  void beginUntapped() {
    if (isTapped && traffic.isPresent()) {
      stop();
      isDue = true;
    }
    untap();
    begin();
  }

  private void untap() {
    flows.untap();
    isTapped = false;
  }

  /** Begins the traffic, unless that is done or there is to be none. */
  private void begin() {
    if (!isDue) {
      return;
    }
    isDue = false;
    Lessons lessons = flows.lessons().orElseThrow();
    recordedNanos = copy.now();
    runsAtRecording = runs.tests().runs();
    CopyTraffic made =
        new CopyTraffic(lessons.flows(), flows.users(), flows.client(), runs.resender(), copy);
    traffic = Optional.of(made);
    List<RecordedRun> two =
        flows.areOwn() ? lessons.runs().subList(1, 3) : List.of(round(lessons), round(lessons));
    tell(made.begin(two.get(0), two.get(1), runs::runsAlone) ? made.note() : UNREPEATABLE);
  }

  /** Writes data that is to outlast the faults. */
  private RecordedRun round(Lessons lessons) {
    FlowClient client = flows.client();
    lessons.flows().forTraffic().forEach(flow -> flows.users().through(flow, client));
    return client.run();
  }

  /**
   * Describes each earlier read that has lost its answer for good. Data may also expire, or make
   * room for newer data. So the same read of a new run must keep its answer for as long, and
   * through as many runs of the tests, without a fault.
   */
  List<String> findLostReads(Duration limit) {
    Optional<CopyTraffic> old = traffic;
    if (old.isEmpty() || flows.haveSpoiledTests() || old.get().readAgain().lost().isEmpty()) {
      return List.of();
    }
    long age = Math.max(copy.now() - recordedNanos, Math.min(limit.toNanos(), RETURN_NANOS));
    int count = Math.min(MOST_CONTROL_RUNS, runs.tests().runs() - runsAtRecording);
    renew();
    long untilNanos = copy.now() + age;
    for (int left = Math.max(1, count); left > 0; left--) {
      copy.sleepUntil(copy.now() + Math.max(0, untilNanos - copy.now()) / left);
      runs.run();
    }
    Set<Call.Request> kept = traffic.map(control -> control.readAgain().kept()).orElse(Set.of());
    Map<Call.Request, String> lost = kept.isEmpty() ? Map.of() : old.get().readAgain().lost();
    return lost.keySet().stream().filter(kept::contains).map(lost::get).toList();
  }

  void stop() {
    isDue = false;
    traffic.ifPresent(CopyTraffic::stop);
    traffic = Optional.empty();
  }
}
