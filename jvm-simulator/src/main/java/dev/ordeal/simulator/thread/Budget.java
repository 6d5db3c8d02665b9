package dev.ordeal.simulator.thread;

import java.util.function.Consumer;

/**
 * Limits the work of a simulation, in the same way on every machine. A step in which a thread
 * computes for long or makes many system calls counts as several.
 */
public final class Budget {
  /** So many steps need a good part of an hour. */
  public static final long USUAL_STEPS = 200_000_000;

  /** Begins the problem that is reported. */
  private static final String USED_UP = "the simulation has used up its budget";

  private final Consumer<String> problems;
  private long steps = USUAL_STEPS;
  private long spent;
  private long linuxCalls;
  private boolean exhausted;

  Budget(Consumer<String> problems) {
    this.problems = problems;
  }

  /** Sets how many steps there may be, from the beginning of the simulation. */
  public void limit(long mostSteps) {
    steps = mostSteps;
  }

  /** Returns whether there were more. */
  public boolean isSpent() {
    return exhausted || spent / Load.STEP_TICKS > steps;
  }

  /** Returns whether more steps might have let the simulation go on. */
  public boolean isOutOfSteps() {
    return !exhausted && isSpent();
  }

  public void countLinuxCall() {
    linuxCalls++;
  }

  public long linuxCalls() {
    return linuxCalls;
  }

  /** Uses up the rest, since a thread would work without end. */
  public void exhaust(String problem) {
    problems.accept(problem);
    exhausted = true;
  }

  void spend(long ticks, SimulatedThread thread, long now) {
    spent += ticks;
    if (!exhausted && isSpent()) {
      problems.accept(
          "%s of %s steps after %s ms, the last in thread %s"
              .formatted(USED_UP, steps, now / 1_000_000, thread));
    }
  }
}
