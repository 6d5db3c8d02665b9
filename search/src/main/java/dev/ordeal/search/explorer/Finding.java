package dev.ordeal.search.explorer;

import dev.ordeal.check.Verdict;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.Failure;

/**
 * A failed trial of an exploration.
 *
 * @param path the seed path of the trial
 * @param failure how it failed
 * @param catcher which check detected the failure
 * @param afterSeeds the number of trials until then, including this one
 * @param afterNanos the duration of the exploration until then, in real time
 * @param repeatsWithKeptClasses whether shrinking may keep the classes of Java programs
 */
public record Finding(
    SeedPath path,
    Failure failure,
    Catcher catcher,
    long afterSeeds,
    long afterNanos,
    boolean repeatsWithKeptClasses) {
  /** Creates a finding that is shrunk with new classes. */
  public Finding(
      SeedPath path, Failure failure, Catcher catcher, long afterSeeds, long afterNanos) {
    this(path, failure, catcher, afterSeeds, afterNanos, false);
  }

  /** The check that detected a failure. */
  public enum Catcher {
    /** An invariant of the target; the history of the clients is correct. */
    INVARIANT("invariant"),
    /** The checker of the clients' history; no invariant covers the failure. */
    CHECKER("checker"),
    /** Both of them. */
    BOTH("both");

    private final String word;

    static Catcher of(SimulatedTrial run) {
      if (run.violations().isEmpty()) {
        return CHECKER;
      }
      return run.clientsSaw() == Verdict.Status.INVALID ? BOTH : INVARIANT;
    }

    Catcher(String word) {
      this.word = word;
    }

    /** Returns the word for tables. */
    public String word() {
      return word;
    }
  }

  /** Returns the fastest view of a simulator that still repeats this failure. */
  public TrialSimulator quickest(TrialSimulator simulator) {
    return repeatsWithKeptClasses ? simulator.keepingClasses() : simulator;
  }
}
