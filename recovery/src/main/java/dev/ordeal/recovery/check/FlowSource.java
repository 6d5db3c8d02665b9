package dev.ordeal.recovery.check;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.Pods;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.Urgency;
import dev.ordeal.recovery.calls.CallNames;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.flows.FlowTrials;
import dev.ordeal.recovery.flows.Flows;
import dev.ordeal.recovery.flows.Learner;
import dev.ordeal.recovery.flows.Lessons;
import dev.ordeal.recovery.flows.Users;
import dev.ordeal.runner.cells.TrafficMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Gets the flows of one copy of a stack. It takes over those of an earlier copy if they work here,
 * and otherwise learns them from three runs of the tests that pass in a row.
 */
final class FlowSource {
  private static final int RUNS = 3;

  /** Quicker tests cost little more than a flow, and their own checks see more. */
  private static final long SLOW_NANOS = 1_000_000_000L;

  /** A recording gives up after this many further runs of the tests. */
  private static final int MOST_RUNS = 7;

  private final RunningCopy copy;
  private final TestRuns runs;
  private final boolean hasItems;
  private final Optional<Lessons> offered;
  private final Users users;
  private final List<RecordedRun> passed = new ArrayList<>();
  private Optional<RunRecorder> recorder = Optional.empty();
  private Optional<RecordedRun> present = Optional.empty();
  private Optional<Observation> failedRun = Optional.empty();
  private Optional<Lessons> lessons = Optional.empty();
  private long runNanos = Long.MAX_VALUE;
  private boolean isRecording;

  /**
   * Prepares it.
   *
   * @param hasItems whether the search has the commands write and list, whose calls no flow makes
   * @param offered what an earlier copy has learned
   */
  FlowSource(
      RunningCopy copy,
      TrafficMode mode,
      TestRuns runs,
      boolean hasItems,
      Optional<Lessons> offered) {
    this.copy = copy;
    this.runs = runs;
    this.hasItems = hasItems;
    this.offered = offered.filter(any -> mode.repeatsRequests());
    users = new Users(copy.now());
    if (mode.repeatsRequests()) {
      recorder = Optional.of(runs.recorder(new CallNames()));
      isRecording = offered.isEmpty();
    }
  }

  Optional<Lessons> lessons() {
    return lessons;
  }

  Users users() {
    return users;
  }

  FlowClient client() {
    return FlowClient.unwatched(copy, runs.resender());
  }

  /** Returns whether flows take the place of most runs of the tests, or are expected to. */
  boolean spareRuns() {
    return lessons.or(() -> offered).filter(Lessons::sparesRuns).isPresent();
  }

  /** Returns whether this copy's own tests have taught the flows. */
  boolean areOwn() {
    return lessons.isPresent() && !lessons.equals(offered);
  }

  /** Returns the last run of a recording that was given up. */
  Optional<Observation> failedRun() {
    return failedRun;
  }

  /** Taps the stack before its first run, so that the taps see each statement being prepared. */
  void prepareRun() {
    recorder
        .filter(any -> lessons.isEmpty())
        .ifPresent(each -> {
          each.attach();
          each.flush();
        });
  }

  void runBegins() {
    present = recorder.filter(any -> isRecording).map(each -> each.listenToCalls(Optional.empty()));
  }

  void ran(Observation run) {
    if (present.isEmpty()) {
      return;
    }
    recorder.orElseThrow().end(present.get());
    recorder.orElseThrow().stopListening();
    if (run.isGood()) {
      passed.add(present.get());
      runNanos = Math.min(runNanos, run.endedNanos() - run.beganNanos());
      recorder.orElseThrow().names().endLearning();
    } else {
      passed.clear();
    }
    present = Optional.empty();
  }

  /** Removes the taps, which would slow the traffic down. */
  void untap() {
    recorder.ifPresent(RunRecorder::detach);
  }

  /** Gets the flows of a copy on which the tests have passed, or says why there are none. */
  Optional<String> begin() {
    if (recorder.isEmpty()) {
      return Optional.empty();
    }
    if (offered
        .filter(each -> open(each.runs().getLast()).isEmpty() && work(each.flows()))
        .isPresent()) {
      lessons = offered;
      lessons.filter(Lessons::spoilsTests).ifPresent(this::replaceTests);
      return Optional.empty();
    }
    return learn();
  }

  /**
   * Flows of another copy fail here if the tests keep a key for each stack, or if they only read.
   */
  private boolean work(Flows flows) {
    return flows.byStep().isEmpty()
        ? flows.recordedReads().isEmpty()
        : flows.forTraffic().stream()
            .allMatch(flow ->
                IntStream.range(0, 2).anyMatch(any -> users.through(flow, client()).hasWorked()));
  }

  boolean haveSpoiledTests() {
    return lessons.filter(Lessons::spoilsTests).isPresent();
  }

  /** Has the flows judge this copy, since its tests keep failing. Returns false if they cannot. */
  boolean takeOver() {
    Optional<Lessons> writing =
        lessons.filter(each ->
            !hasItems
                && !runs.hasStarted()
                && !each.flows().byStep().isEmpty()
                && work(each.flows()));
    writing.map(Lessons::spoilingTests).ifPresent(this::replaceTests);
    return writing.isPresent();
  }

  private void replaceTests(Lessons spoiling) {
    lessons = Optional.of(spoiling);
    runs.replaceTests(new FlowWatch(copy, runs, this, spoiling.flows().forTraffic())::failure);
  }

  /** Forgets the flows and learns them again, or says why there are none. */
  Optional<String> learnAnew() {
    if (haveSpoiledTests()) {
      return Optional.empty();
    }
    passed.clear();
    return learn();
  }

  private Optional<String> learn() {
    lessons = Optional.empty();
    Optional<String> obstacle =
        recorder
            .orElseThrow()
            .attach()
            .map("Ordeal cannot see their requests: "::concat)
            .or(() -> passed.isEmpty() ? Optional.empty() : open(passed.getLast()))
            .or(this::record)
            .or(() -> open(passed.getLast()));
    isRecording = false;
    if (obstacle.isEmpty()) {
      FlowTrials trials =
          new FlowTrials(new Learner(passed.get(1), passed.get(2)), users, client());
      Flows flows = runs.resender().mode() == TrafficMode.REQUESTS ? trials.all() : trials.reads();
      boolean sparesRuns = runNanos >= SLOW_NANOS && !hasItems && !flows.byStep().isEmpty();
      lessons =
          Optional.of(
              new Lessons(
                  recorder.orElseThrow().names(),
                  List.copyOf(passed),
                  runNanos,
                  flows,
                  sparesRuns,
                  /* spoilsTests= */ false));
    }
    return obstacle;
  }

  private Optional<String> record() {
    isRecording = true;
    for (int count = 1; count <= MOST_RUNS && passed.size() < RUNS; count++) {
      prepareRun();
      Observation run = runs.run(Urgency.USUAL, this::runBegins);
      ran(run);
      failedRun = Optional.of(run).filter(any -> !run.isGood()).or(() -> failedRun);
    }
    failedRun = failedRun.filter(any -> passed.size() < RUNS);
    return failedRun.map(any -> "they did not pass three times in a row");
  }

  private Optional<String> open(RecordedRun run) {
    try {
      if (runs.resender().open(run)) {
        return Optional.empty();
      }
      return Optional.of(
          copy.containers() instanceof Pods
              ? "Ordeal sees only requests through --port, and they send none of those in plain HTTP"
              : "they send no request in plain HTTP to another container");
    } catch (EnvironmentException e) {
      return Optional.of("Ordeal cannot send their requests again: " + e.getMessage());
    }
  }
}
