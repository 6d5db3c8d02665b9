package dev.ordeal.harness.drive.commands;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.Urgency;
import dev.ordeal.harness.recovery.calls.CallMap;
import dev.ordeal.harness.recovery.calls.RecordedRun;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.nemesis.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Learns the calls of one copy of a stack, and has a {@link CallBreaker} for each that is broken.
 */
final class CallSteps {
  private final Scheduler scheduler;
  private final RunRecorder recorder;
  private int steps;
  private Optional<CallMap> map = Optional.empty();
  private Optional<CallBreaker> latest = Optional.empty();
  private Optional<RecordedRun> checkingRun = Optional.empty();

  /**
   * The first step since the stack was last judged. Its repetition only looks for a stuck service.
   */
  private Optional<CallBreaker> unjudged = Optional.empty();

  CallSteps(Scheduler scheduler, RunRecorder recorder) {
    this.scheduler = scheduler;
    this.recorder = recorder;
  }

  /**
   * Runs the tests three times, unless that is done. The first run shows which parts of paths are
   * constant, and the other two which calls are.
   *
   * @param failed hears why the calls cannot be learned
   */
  void learn(Consumer<CallMap> then, Consumer<String> failed) {
    if (map.isPresent()) {
      then.accept(map.get());
      return;
    }
    Consumer<RecordedRun> thirdRun =
        second ->
            record(
                third -> {
                  recorder.usual().learn(second);
                  recorder.usual().learn(third);
                  finish(CallMap.of(second, third), third, then, failed);
                },
                failed);
    record(
        first -> {
          recorder.names().endLearning();
          record(thirdRun, failed);
        },
        failed);
  }

  private void finish(
      CallMap seen, RecordedRun last, Consumer<CallMap> then, Consumer<String> failed) {
    Optional<String> blindSpot = recorder.blindSpot();
    if (seen.entries().isEmpty() && blindSpot.isPresent()) {
      failed.accept(Phrases.capitalized(blindSpot.get()) + ".");
      return;
    }
    try {
      recorder.resender().open(last);
    } catch (EnvironmentException e) {
      failed.accept("Ordeal cannot send the requests of the tests again: " + e.getMessage() + ".");
      return;
    }
    map = Optional.of(blindSpot.map(seen::withRemark).orElse(seen));
    then.accept(map.get());
  }

  private void record(Consumer<RecordedRun> then, Consumer<String> failed) {
    Optional<String> problem = recorder.attach();
    if (problem.isPresent()) {
      failed.accept("Ordeal cannot see the calls between the services: " + problem.get() + ".");
      return;
    }
    recorder.run(
        Optional.empty(),
        Urgency.HIGH,
        ended -> {
          recorder.end(ended.run());
          ended
              .tests()
              .testError()
              .ifPresentOrElse(
                  error ->
                      failed.accept(
                          "The tests failed while their calls were watched: " + error + "."),
                  () -> then.accept(ended.run()));
        });
  }

  void take(WalkStep.BreakCall step, Duration effectLimit, Runnable then) {
    latest =
        Optional.of(new CallBreaker(scheduler, recorder, map.orElseThrow(), step, effectLimit));
    unjudged = unjudged.or(() -> latest);
    // Other copies get a turn in every second step. One in each would add half to its length.
    latest.get().begin(++steps % 2 == 0 ? Urgency.HIGH : Urgency.FOLLOWED, then);
  }

  int hits() {
    return latest.map(CallBreaker::hits).orElse(0);
  }

  Optional<CallBreaker> unjudged() {
    return unjudged;
  }

  void markJudged() {
    unjudged = Optional.empty();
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
