package dev.ordeal.recovery.check;

import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.calls.SeenCall;
import java.util.Optional;

/**
 * Kills a caller and starts it again: just after one of its calls, or so that it makes the calls of
 * its start.
 */
final class CallerRestarts {
  private static final long SECOND = 1_000_000_000L;

  /** A call whose reply has not begun by then may have none. */
  private static final long REPLY_NANOS = SECOND / 4;

  private final InterruptibleCopy copy;
  private final RunRecorder recorder;
  private final TestRuns runs;
  private final FaultMoments moments;

  CallerRestarts(
      InterruptibleCopy copy, RunRecorder recorder, TestRuns runs, FaultMoments moments) {
    this.copy = copy;
    this.recorder = recorder;
    this.runs = runs;
    this.moments = moments;
  }

  /**
   * Has the caller of the call that a run has aimed at killed, while the check waits for that run.
   * Any thread may call it.
   */
  void killSoon(RecordedRun run) {
    copy.interruptWith(() -> kill(run));
  }

  private void kill(RecordedRun run) {
    SeenCall call = run.hit().orElseThrow().call();
    copy.poll(call::isAnswered, copy.now() + REPLY_NANOS);
    moments.restart(call.kind().caller(), run::releaseReply);
  }

  /** Carries out a kill whose call has come only as the run ended. */
  void finishKill() {
    copy.doUrgentWork();
  }

  /**
   * Restarts a service, and runs the tests until they pass, until it serves after its call was
   * broken, or for as long as a start may take. A service may well exit if a call fails before it
   * serves. It is then started again, and not blamed.
   */
  RunRecorder.Ended restart(String service, Optional<RecordedRun.Fault> fault) {
    RecordedRun run = recorder.listenToStart(fault);
    moments.restart(service, () -> {});
    long untilNanos = copy.now() + runs.baseline().waitAfterRestart(service);
    while (true) {
      recorder.attach();
      Observation tests = runs.run();
      recorder.flush();
      if (run.hit().flatMap(hit -> hit.call().exchange()).isPresent()) {
        return new RunRecorder.Ended(run, tests);
      }
      boolean staysDown =
          runs.newExits().stream()
              .anyMatch(exit -> exit.service().equals(service) && exit.staysDown());
      if (staysDown && copy.now() < untilNanos) {
        moments.restart(service, () -> {});
      } else if (tests.isGood() || copy.now() >= untilNanos || servesAfterHit(run, service)) {
        return new RunRecorder.Ended(run, tests);
      }
      copy.sleepUntil(copy.now() + SECOND);
    }
  }

  private static boolean servesAfterHit(RecordedRun run, String service) {
    return run.hit().stream()
        .flatMap(hit -> run.requests().stream().skip(hit.requests()))
        .anyMatch(each -> each.service().equals(service) && each.answer().isPresent());
  }
}
