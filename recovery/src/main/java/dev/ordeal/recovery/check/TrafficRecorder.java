package dev.ordeal.recovery.check;

import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.calls.RecordedRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Records two runs of the tests that pass in a row, from which the traffic is made. At a stack's
 * start these are the runs that it needs anyway.
 */
final class TrafficRecorder {
  /** Two runs that have passed. Only the later one has its calls. */
  record Runs(RecordedRun earlier, RecordedRun later) {}

  private final RunRecorder recorder;
  private final List<RecordedRun> passed = new ArrayList<>();
  private volatile Optional<RecordedRun> present = Optional.empty();
  private Optional<String> problem = Optional.empty();

  TrafficRecorder(RunRecorder recorder) {
    this.recorder = recorder;
  }

  /** Taps the stack, before the run waits for its turn. */
  void prepare() {
    problem = problem.or(recorder::attach);
  }

  void runBegins() {
    present = Optional.of(passed.isEmpty() ? recorder.listen() : recorder.listenToCalls());
    recorder.flush();
  }

  void ran(Observation run) {
    recorder.end(present.orElseThrow());
    if (run.isGood()) {
      passed.add(present.orElseThrow());
      recorder.names().endLearning();
    } else {
      passed.clear();
    }
    present = Optional.empty();
  }

  boolean isComplete() {
    return passed.size() >= 2;
  }

  /** Says why the requests cannot be seen. */
  Optional<String> problem() {
    return problem;
  }

  /** Removes the taps, which would slow the traffic down, and returns the runs if it has both. */
  Optional<Runs> finish() {
    recorder.detach();
    return Optional.of(passed)
        .filter(any -> isComplete() && problem.isEmpty())
        .map(runs -> new Runs(runs.get(0), runs.get(1)));
  }
}
