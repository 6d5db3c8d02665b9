package dev.ordeal.harness.drive.commands;

import dev.ordeal.harness.drive.RunningTrial;
import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.harness.recovery.Coordinator;
import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.TrafficNote;
import dev.ordeal.harness.recovery.Urgency;
import dev.ordeal.harness.recovery.calls.TrafficMode;
import dev.ordeal.harness.recovery.traffic.Traffic;
import dev.ordeal.harness.walk.Call;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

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

  private final RunningTrial trial;
  private final TestRuns runs;
  private final Coordinator coordinator;
  private Optional<TrafficRecorder> recorder = Optional.empty();
  private Optional<Traffic> traffic = Optional.empty();
  private long recordedNanos;
  private int runsAtRecording;

  /** The error of the last run of a new recording, or of the run beside its traffic. */
  private Optional<String> errorAtRenewal = Optional.empty();

  TrafficSource(RunningTrial trial, TrafficMode mode, TestRuns runs, Coordinator coordinator) {
    this.trial = trial;
    this.runs = runs;
    this.coordinator = coordinator;
    if (mode.repeatsRequests()) {
      recorder = Optional.of(new TrafficRecorder(runs.recorder()));
    }
  }

  private long now() {
    return trial.scheduler().now();
  }

  /** Returns what must hear of the runs of the tests, until the traffic has begun. */
  Optional<TrafficRecorder> recorder() {
    return recorder;
  }

  /** Forgets the recorded runs, so that no traffic is made of them. */
  void skip() {
    recorder.ifPresent(TrafficRecorder::finish);
    recorder = Optional.empty();
  }

  /** Returns the traffic, while it is sent. */
  Optional<Traffic> sending() {
    return traffic.filter(Traffic::isSending);
  }

  /** Says why the tests can no longer judge this copy, if its traffic may be the cause. */
  Optional<String> harm() {
    return traffic
        .filter(Traffic::isRateLimited)
        .map(
            any ->
                "The requests that Ordeal repeats have hit a rate limit, which may also stop the tests. To send no such requests, add --set traffic=tests.")
        .or(() -> errorAtRenewal.map(TrafficSource::failedBeside));
  }

  static String failedBeside(String error) {
    return "The tests failed while Ordeal was repeating their requests: " + error + ".";
  }

  /**
   * Begins the traffic of the recorded runs, and runs the tests beside it.
   *
   * @param then hears that run, if there was any traffic
   */
  void begin(Consumer<Optional<Observation>> then) {
    Optional<String> obstacle = recorder.flatMap(this::make);
    recorder = Optional.empty();
    if (traffic.isEmpty()) {
      obstacle.map(TrafficNote::ofTests).ifPresent(coordinator::sends);
      then.accept(Optional.empty());
      return;
    }
    recordedNanos = now();
    runsAtRecording = runs.tests().runs();
    Traffic made = traffic.get();
    made.begin(
        isSending -> {
          coordinator.sends(isSending ? made.note() : UNREPEATABLE);
          runs.run(
              Urgency.USUAL,
              run -> {
                if (isSending && run.isGood()) {
                  confirm(made, () -> then.accept(Optional.of(run)));
                } else {
                  then.accept(Optional.of(run));
                }
              });
        });
  }

  private void confirm(Traffic made, Runnable then) {
    made.confirm(
        isSending -> {
          coordinator.sends(isSending ? made.note() : UNREPEATABLE);
          then.run();
        });
  }

  /** Makes the traffic, or says why there is none. */
  private Optional<String> make(TrafficRecorder recording) {
    Optional<TrafficRecorder.Runs> both = recording.finish();
    if (both.isEmpty()) {
      return recording.problem().map("Ordeal cannot see their requests: "::concat);
    }
    if (!runs.resender().mode().repeatsRequests()) {
      return Optional.of("their requests may lead outside of the stack");
    }
    try {
      if (!runs.resender().open(both.get().later())) {
        return Optional.of("they send no request in plain HTTP to another container");
      }
    } catch (EnvironmentException e) {
      return Optional.of("Ordeal cannot send their requests again: " + e.getMessage());
    }
    traffic =
        Optional.of(
            new Traffic(
                both.get().earlier(),
                both.get().later(),
                runs.resender(),
                trial.scheduler()::execute,
                trial.scheduler()::now));
    return Optional.empty();
  }

  /** Records the tests again, and begins the traffic of those runs. */
  void renew(Runnable then) {
    stop();
    recorder = Optional.of(new TrafficRecorder(runs.recorder()));
    record(
        recorder.get(),
        MOST_RUNS,
        () ->
            begin(
                beside -> {
                  beside.ifPresent(run -> errorAtRenewal = run.testError());
                  then.run();
                }));
  }

  private void record(TrafficRecorder recording, int count, Runnable then) {
    if (recording.isComplete() || count == 0) {
      then.run();
      return;
    }
    recording.prepare();
    runs.run(
        Urgency.USUAL,
        recording::runBegins,
        run -> {
          recording.ran(run);
          errorAtRenewal = run.testError();
          record(recording, count - 1, then);
        });
  }

  /**
   * Describes each earlier read that has lost its answer for good. Data may also expire, or make
   * room for newer data. So the same read of a new run must keep its answer for as long, and
   * through as many runs of the tests, without a fault.
   */
  void findLostReads(Duration limit, Consumer<List<String>> then) {
    if (traffic.isEmpty()) {
      then.accept(List.of());
      return;
    }
    Traffic old = traffic.get();
    old.readAgain(
        first -> {
          if (first.lost().isEmpty()) {
            then.accept(List.of());
            return;
          }
          long age = Math.max(now() - recordedNanos, Math.min(limit.toNanos(), RETURN_NANOS));
          int count = Math.min(MOST_CONTROL_RUNS, runs.tests().runs() - runsAtRecording);
          renew(() -> runUntil(now() + age, Math.max(1, count), () -> compare(old, then)));
        });
  }

  private void runUntil(long untilNanos, int count, Runnable then) {
    if (count == 0) {
      then.run();
      return;
    }
    trial
        .scheduler()
        .schedule(
            now() + Math.max(0, untilNanos - now()) / count,
            () -> runs.run(Urgency.USUAL, any -> runUntil(untilNanos, count - 1, then)));
  }

  private void compare(Traffic old, Consumer<List<String>> then) {
    if (traffic.isEmpty()) {
      then.accept(List.of());
      return;
    }
    traffic
        .get()
        .readAgain(
            control ->
                old.readAgain(
                    last -> {
                      Map<Call.Request, String> lost = last.lost();
                      then.accept(
                          lost.keySet().stream()
                              .filter(control.kept()::contains)
                              .map(lost::get)
                              .toList());
                    }));
  }

  void stop() {
    traffic.ifPresent(Traffic::stop);
    traffic = Optional.empty();
  }
}
