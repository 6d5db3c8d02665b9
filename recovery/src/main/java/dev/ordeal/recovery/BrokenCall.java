package dev.ordeal.recovery;

import dev.ordeal.environments.ErrorLines;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.Diagnosis.Line;
import dev.ordeal.runner.walk.Call;
import dev.ordeal.runner.walk.WalkStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What happened while a call was broken.
 *
 * @param hits how often it was broken
 * @param position such as {@code call 14 of 14}
 * @param isByPosition whether it did not come by its name, so that the call in its place was broken
 * @param request says what its request got
 * @param waitedWithoutLimit whether its caller still waited for a held reply after {@link #HOLD}
 * @param missed a confirmed write whose effect has not come
 * @param failsWhenRepeated whether its repeated requests and runs stop the tests without a fault
 *     too
 * @param doneTwice the run of the tests that has failed because the caller sent the call again
 * @param flow names the requests that Ordeal has sent in place of the tests
 * @param harms what else the stack has done wrong
 */
public record BrokenCall(
    WalkStep.BreakCall step,
    int hits,
    Optional<String> position,
    boolean isByPosition,
    Optional<String> request,
    boolean waitedWithoutLimit,
    Optional<Missed> missed,
    boolean failsWhenRepeated,
    Optional<Observation> doneTwice,
    Optional<String> flow,
    List<Harm> harms) {
  public static final Duration HOLD = Duration.ofMinutes(1);

  /**
   * What the tests have got when they looked for a write.
   *
   * @param doubt says why that does not show a loss
   */
  public record Missed(String read, Observation tests, Optional<String> doubt) {}

  /**
   * Something that the stack has done wrong, whether it recovers or not.
   *
   * @param then what has followed the fault
   */
  public record Harm(String title, String then, Diagnosis.Symptom symptom) {}

  /** Returns the evidence of a call that was broken this often, and has done no harm. */
  public static BrokenCall withoutHarm(WalkStep.BreakCall step, int hits) {
    return new BrokenCall(
        step,
        hits,
        Optional.empty(),
        false,
        Optional.empty(),
        false,
        Optional.empty(),
        false,
        Optional.empty(),
        Optional.empty(),
        List.of());
  }

  /** Returns the run of the tests that has shown a write to be lost or done twice. */
  public Optional<Observation> failedRun() {
    return doneTwice.or(() -> missed.map(Missed::tests));
  }

  /** Returns the lines with which each of its findings begins. */
  List<Line> lines() {
    Call call = step.call();
    String which =
        call.name().isEmpty()
            ? position.orElse("call " + call.number())
            : isByPosition
                ? "call %s, which was %s in earlier runs"
                    .formatted(step.position().getAsInt(), call.name())
                : call.name() + position.map(", "::concat).orElse("");
    List<Line> lines = new ArrayList<>();
    flow.ifPresent(words -> lines.add(new Line("flow", words)));
    request
        .or(() -> call.request().map(Call.Request::words))
        .ifPresent(words -> lines.add(new Line("request", words)));
    lines.add(
        new Line(
            "fault",
            step.way().describe(call.caller(), call.dependency(), which)
                + (hits > 1 ? ", " + hits + " times" : "")));
    return lines;
  }

  /** Returns what tells its lost write from other failures. */
  String causeOfLoss() {
    return (doneTwice.isPresent() ? "repeated write of " : "missed effect of a call from ")
        + step.call().caller();
  }

  /** Describes its write, which is lost or done twice. */
  public Diagnosis loss() {
    Call call = step.call();
    Observation tests = failedRun().orElseThrow();
    List<Line> lines = lines();
    lines.add(
        new Line(
            "then",
            missed
                .map(each -> each.read() + ", even when that request was sent again")
                .orElse(
                    call.caller()
                        + " sent the call again. The tests pass if its first try never arrives")));
    if (flow.isEmpty()) {
      lines.add(
          new Line(
              "tests", ErrorLines.cause(tests.output()).orElse(tests.testError().orElseThrow())));
    }
    return new Diagnosis(
        titleOfLoss().formatted(call.caller(), call.dependency(), call.name()),
        causeOfLoss() + " " + List.of(step.victim()),
        lines,
        doneTwice.isPresent()
            ? Diagnosis.Symptom.A_RETRY_REPEATS_A_WRITE
            : step.way() == CallFault.KILL_CALLER
                ? Diagnosis.Symptom.LOST_WORK
                : Diagnosis.Symptom.CONFIRMS_A_LOST_WRITE);
  }

  private String titleOfLoss() {
    if (doneTwice.isPresent()) {
      return "%3$s is done twice, since %1$s sends it again when the reply of %2$s is lost";
    }
    if (step.call().isPush()) {
      return "%s misses an update from %s when their connection is reset";
    }
    return switch (step.way().moment()) {
      case AFTER_CALL -> "confirmed work is lost when %s is killed after a call to %s";
      case AT_REPLY, FROM_REPLY_ON ->
          "%s leaves a confirmed write incomplete when a reply of %s is lost";
      case AT_CALL ->
          step.call().request().isPresent() && step.call().when() == Call.When.IN_RUN
              ? "%s confirms a write that %s never got"
              : "%s drops confirmed work when a call to %s fails";
    };
  }
}
