package dev.ordeal.recovery.check;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.recovery.Baseline;
import dev.ordeal.recovery.ControlRule;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.Patience;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.calls.CallMap;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.walk.WalkStep;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Learns the calls of one copy of a stack, and has a {@link CallBreaker} for each that is broken.
 */
final class CallSteps {
  private final RunningCopy copy;

  private final RunRecorder recorder;
  private final Baseline baseline;
  private final CallerRestarts restarts;
  private List<RecordedRun> steady = List.of();
  private Optional<OverlapSteps> overlaps = Optional.empty();

  private Optional<CallMap> map = Optional.empty();
  private Optional<CallBreaker> latest = Optional.empty();
  private Optional<RecordedRun> checkingRun = Optional.empty();
  private boolean isJudged = true;

  CallSteps(InterruptibleCopy copy, TestRuns runs, FaultMoments moments) {
    this.copy = copy;
    recorder = runs.recorder();
    baseline = runs.baseline();
    restarts = new CallerRestarts(copy, recorder, runs, moments);
  }

  /**
   * Runs the tests three times, unless that is done. The first run shows which parts of paths are
   * constant, and the other two which calls are.
   */
  CallMap learn() {
    if (map.isPresent()) {
      return map.get();
    }
    RecordedRun first = record();
    recorder.names().endLearning();
    RecordedRun second = record();
    RecordedRun third = record();
    recorder.usual().learn(second);
    recorder.usual().learn(third);
    steady = List.of(first, second, third);
    CallMap seen = CallMap.of(second, third);
    Optional<String> blindSpot = recorder.blindSpot();
    if (seen.entries().isEmpty() && blindSpot.isPresent()) {
      throw unclear(Phrases.capitalized(blindSpot.get()));
    }
    try {
      recorder.resender().open(third);
    } catch (EnvironmentException e) {
      throw unclear("Ordeal cannot send the requests of the tests again: " + e.getMessage());
    }
    overlaps = Optional.of(new OverlapSteps(copy, recorder, baseline, steady));
    map = Optional.of(blindSpot.map(seen::withRemark).orElse(seen));
    return map.get();
  }

  /** Restarts a service, and returns the calls that it then makes only once. */
  List<CallMap.Entry> learnStart(String service) {
    learn();
    RunRecorder.Ended ended = restarts.restart(service, Optional.empty());
    recorder.end(ended.run());
    if (!ended.tests().isGood()) {
      throw unclear(
          "The tests failed after a restart of %s: %s".formatted(service, ended.tests().problem()));
    }
    return CallMap.madeOnce(service, ended.run(), steady);
  }

  private static NoVerdict unclear(String why) {
    return new NoVerdict(RecoveryResult.of(Outcome.UNCLEAR, why + "."));
  }

  private RecordedRun record() {
    Optional<String> problem = recorder.attach();
    if (problem.isPresent()) {
      throw unclear("Ordeal cannot see the calls between the services: " + problem.get());
    }
    // A single failure is chance or flaky tests, which the copy without faults will tell apart.
    for (int failed = 1; ; failed++) {
      RunRecorder.Ended ended = recorder.runPlainly();
      if (ended.tests().isGood()) {
        return ended.run();
      } else if (failed == ControlRule.LASTING) {
        throw unclear(
            "The tests failed while their calls were watched: " + ended.tests().problem());
      }
    }
  }

  void take(
      WalkStep.BreakCall step,
      Patience patience,
      Duration effectLimit,
      Consumer<CopyEvent> events) {
    CallBreaker breaker =
        new CallBreaker(
            copy, recorder, restarts, map.orElseThrow(), step, patience, effectLimit, events);
    latest = Optional.of(breaker);
    isJudged = false;
    breaker.breakCall();
  }

  OverlapSteps overlaps() {
    return overlaps.orElseThrow();
  }

  OverlapSteps.Ended take(WalkStep.Overlap step, int tries) {
    latest = Optional.empty();
    return overlaps().take(step, tries);
  }

  int hits() {
    return latest.map(CallBreaker::hits).or(() -> overlaps.map(OverlapSteps::hits)).orElse(0);
  }

  /** Returns the latest step, unless the stack has been judged since. */
  Optional<CallBreaker> unjudged() {
    return latest.filter(any -> !isJudged);
  }

  void markJudged() {
    isJudged = true;
  }

  /** Hears that a run of the tests is about to check the stack. */
  void checking() {
    checkingRun = Optional.of(recorder.listen());
  }

  /** Learns from that run, since answers change with time. */
  void checked(Observation run) {
    recorder.flush();
    checkingRun.filter(any -> run.isGood()).ifPresent(recorder.usual()::learn);
  }
}
