package dev.ordeal.recovery.check;

import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.Urgency;
import dev.ordeal.recovery.calls.CallNames;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.calls.Resender;
import dev.ordeal.recovery.calls.UsualAnswers;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Runs the tests, or sends one of their requests again, while the taps of the stack follow. */
final class RunRecorder implements Requester {
  private static final long LONGEST_ANSWER_NANOS = 10_000_000_000L;

  /** A run with what the taps have seen of it. */
  record Ended(RecordedRun run, Observation tests) {}

  /** A request that was sent again. */
  record Resent(Exchange exchange, Optional<RecordedRun.Hit> hit) {}

  private final RunningCopy copy;
  private final CallTaps taps;
  private final TestRuns tests;
  private final Optional<ItemClients> items;
  private final CallNames names;
  private final UsualAnswers usual = new UsualAnswers();
  private Optional<RecordedRun> present = Optional.empty();
  private Optional<String> problem = Optional.empty();

  RunRecorder(
      RunningCopy copy,
      CallTaps taps,
      TestRuns tests,
      Optional<ItemClients> items,
      CallNames names) {
    this.names = names;
    this.copy = copy;
    this.taps = taps;
    this.tests = tests;
    this.items = items;
  }

  CallNames names() {
    return names;
  }

  Resender resender() {
    return tests.resender();
  }

  Optional<String> blindSpot() {
    return taps.blindSpot();
  }

  @Override
  public UsualAnswers usual() {
    return usual;
  }

  /** Taps the containers that are new, and says why if that has failed. */
  Optional<String> attach() {
    try {
      taps.attach();
    } catch (EnvironmentException e) {
      problem = Optional.of(e.getMessage());
    }
    return problem;
  }

  /** Begins to follow a run that someone else starts. It hears only the requests. */
  RecordedRun listen() {
    RecordedRun run = new RecordedRun(names, Optional.empty(), copy::now);
    taps.listen(run);
    return run;
  }

  /** Does the same, and also hears the calls until the run is {@link #end ended}. */
  RecordedRun listenToCalls(Optional<RecordedRun.Fault> fault) {
    RecordedRun run = new RecordedRun(names, fault, copy::now);
    hearCalls(run);
    return run;
  }

  /**
   * Hears the calls from now on, across a restart and any number of runs. They may have new paths.
   */
  RecordedRun listenToStart(Optional<RecordedRun.Fault> fault) {
    attach();
    RecordedRun run = new RecordedRun(names.learningAgain(), fault, copy::now);
    hearCalls(run);
    return run;
  }

  /** Keeps the requests of later runs out of one that has ended. */
  void stopListening() {
    taps.listen((call, caller, beginning) -> CallTaps.Decision.PASS);
  }

  void detach() {
    taps.detach();
  }

  /** Hands in one item if the stack has such commands, and runs the tests. */
  @Override
  public Ended run(Optional<RecordedRun.Fault> fault) {
    attach();
    RecordedRun run = new RecordedRun(names, fault, copy::now);
    if (items.isEmpty()) {
      return new Ended(run, tests.run(Urgency.USUAL, () -> hearCalls(run)));
    }
    hearCalls(run);
    run.allowResends(false); // The item would be done twice.
    items.get().writeOne();
    run.allowResends(true);
    return new Ended(run, tests.run(Urgency.USUAL, () -> {}));
  }

  @Override
  public Ended runPlainly() {
    Ended ended = run(Optional.empty());
    end(ended.run());
    return ended;
  }

  private void hearCalls(RecordedRun run) {
    // Each call that is heard waits for this process, which slows a long run down.
    run.whenFull(() -> copy.scheduler().execute(this::flush));
    taps.listen(run);
    taps.hearCalls(true);
    present = Optional.of(run);
  }

  /** Ends a run of {@link #run}. Everything that it has caused so far is then in it. */
  void end(RecordedRun run) {
    run.release();
    taps.hearCalls(false);
    present = Optional.empty();
  }

  /** Waits until the taps have reported every call so far. */
  void flush() {
    taps.hearCalls(present.filter(run -> !run.isFull()).isPresent());
  }

  /** Sends a request again, and waits until its exchange passes a test, or for some seconds. */
  Exchange resend(Exchange request, Predicate<Exchange> isDone) {
    return resend(request, Optional.empty(), (again, run) -> isDone.test(again)).exchange();
  }

  Resent resend(
      Exchange request,
      Optional<RecordedRun.Fault> fault,
      BiPredicate<Exchange, RecordedRun> isDone) {
    RecordedRun run = new RecordedRun(names, fault, copy::now);
    hearCalls(run);
    Exchange again = run.resend(request, resender());
    copy.poll(() -> isDone.test(again, run), copy.now() + LONGEST_ANSWER_NANOS);
    end(run);
    return new Resent(again, run.hit());
  }
}
