package dev.ordeal.recovery.check;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.Pods;
import dev.ordeal.recovery.ControlRule;
import dev.ordeal.recovery.Coordinator;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.TrafficNote;
import dev.ordeal.recovery.Urgency;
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
 * Makes the traffic of one copy of a stack from its tests, and makes it anew when its requests are
 * out of date. It also reads the earlier data again.
 */
final class TrafficSource {
  /** A new recording gives up after this many runs of the tests. */
  private static final int MOST_RUNS = 6;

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
  private Optional<TrafficRecorder> recorder = Optional.empty();
  private Optional<CopyTraffic> traffic = Optional.empty();
  private long recordedNanos;
  private int runsAtRecording;

  /** The result of tests that have failed without a fault since the traffic began. */
  private Optional<RecoveryResult> harm = Optional.empty();

  TrafficSource(RunningCopy copy, TrafficMode mode, TestRuns runs, Coordinator coordinator) {
    this.copy = copy;
    this.runs = runs;
    this.coordinator = coordinator;
    if (mode.repeatsRequests()) {
      recorder = Optional.of(new TrafficRecorder(runs.recorder()));
    }
  }

  /** Returns what must hear of the runs of the tests, until the traffic has begun. */
  Optional<TrafficRecorder> recorder() {
    return recorder;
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

  /** Begins the traffic of a fresh copy, and makes sure that the tests pass beside it. */
  void start() {
    if (!coordinator.wantsTraffic()) {
      recorder.ifPresent(TrafficRecorder::finish);
      recorder = Optional.empty();
    }
    long beganNanos = copy.now();
    begin().ifPresent(run -> runs.ranBesideTraffic(run, copy.now() - beganNanos));
    if (harm.isPresent()) {
      throw new NoVerdict(harm.get());
    }
  }

  /** Begins the traffic of the recorded runs, and returns a run beside it if there is any. */
  private Optional<Observation> begin() {
    Optional<String> obstacle = recorder.flatMap(this::make);
    recorder = Optional.empty();
    if (traffic.isEmpty()) {
      obstacle.map(TrafficNote::ofTests).ifPresent(this::tell);
      return Optional.empty();
    }
    recordedNanos = copy.now();
    runsAtRecording = runs.tests().runs();
    CopyTraffic made = traffic.get();
    boolean isSending = made.begin();
    tell(isSending ? made.note() : UNREPEATABLE);
    Observation run = runs.run();
    if (!run.isGood()) {
      failedBeside(run);
    } else if (isSending) {
      tell(made.confirm() ? made.note() : UNREPEATABLE);
    }
    return Optional.of(run);
  }

  /** Makes the traffic, or says why there is none. */
  private Optional<String> make(TrafficRecorder recording) {
    Optional<TrafficRecorder.Runs> both = recording.finish();
    if (both.isEmpty()) {
      return recording.problem().map("Ordeal cannot see their requests: "::concat);
    }
    try {
      if (!runs.resender().open(both.get().later())) {
        return Optional.of(
            copy.containers() instanceof Pods
                ? "Ordeal sees only requests through --port, and they send none of those in plain HTTP"
                : "they send no request in plain HTTP to another container");
      }
    } catch (EnvironmentException e) {
      return Optional.of("Ordeal cannot send their requests again: " + e.getMessage());
    }
    traffic =
        Optional.of(
            new CopyTraffic(both.get().earlier(), both.get().later(), runs.resender(), copy));
    return Optional.empty();
  }

  /** Records the tests again, and begins the traffic of those runs. */
  void renew() {
    stop();
    TrafficRecorder recording = new TrafficRecorder(runs.recorder());
    recorder = Optional.of(recording);
    for (int count = 1; count <= MOST_RUNS && !recording.isComplete(); count++) {
      recording.prepare();
      Observation run = runs.run(Urgency.USUAL, recording::runBegins);
      recording.ran(run);
      if (count == MOST_RUNS && !run.isGood()) {
        failedBeside(run);
      }
    }
    begin();
  }

  /**
   * Describes each earlier read that has lost its answer for good. Data may also expire, or make
   * room for newer data. So the same read of a new run must keep its answer for as long, and
   * through as many runs of the tests, without a fault.
   */
  List<String> findLostReads(Duration limit) {
    Optional<CopyTraffic> old = traffic;
    if (old.isEmpty() || old.get().readAgain().lost().isEmpty()) {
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
    traffic.ifPresent(CopyTraffic::stop);
    traffic = Optional.empty();
  }
}
