package dev.ordeal.nemesis;

import java.util.List;

/**
 * A schedule of steps that follow one another: each wait begins when the effect of the step before
 * it has been observed.
 *
 * @param notBeforeNanos time before which the next step does not happen
 * @param steps what to do, in order
 * @param then the schedule that follows the last step
 */
record StepSchedule(long notBeforeNanos, List<Step> steps, Schedule then) implements Schedule {

  /** One step of the schedule. */
  public sealed interface Step {}

  /** Let time pass. */
  public record Wait(long nanos) implements Step {}

  /** Begin a fault; see {@link NemesisStep.Begin}. */
  public record Begin(int number, Fault fault, long seed, boolean follows) implements Step {

    /** Begin a fault that follows no other. */
    public Begin(int number, Fault fault, long seed) {
      this(number, fault, seed, false);
    }
  }

  /** End a fault; see {@link NemesisStep.End}. */
  public record End(int number) implements Step {}

  /** Copies the steps. */
  public StepSchedule {
    steps = List.copyOf(steps);
  }

  /** Returns a schedule that begins at once and ends with its last step. */
  public static StepSchedule of(List<Step> steps) {
    return new StepSchedule(0, steps, Schedule.NONE);
  }

  @Override
  public NemesisStep next(long nowNanos) {
    if (nowNanos < notBeforeNanos) {
      return new NemesisStep.Later(notBeforeNanos, this);
    }
    if (steps.isEmpty()) {
      return then.next(nowNanos);
    }
    Step step = steps.get(0);
    StepSchedule rest = new StepSchedule(notBeforeNanos, steps.subList(1, steps.size()), then);
    if (step instanceof Wait wait) {
      return new StepSchedule(nowNanos + wait.nanos(), rest.steps(), then).next(nowNanos);
    }
    if (step instanceof Begin begin) {
      return new NemesisStep.Begin(
          begin.number(), begin.fault(), begin.seed(), begin.follows(), rest);
    }
    return new NemesisStep.End(((End) step).number(), rest);
  }
}
