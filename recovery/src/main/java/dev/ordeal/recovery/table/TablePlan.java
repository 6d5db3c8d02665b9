package dev.ordeal.recovery.table;

import dev.ordeal.environments.RealStack;
import dev.ordeal.runner.cells.RecoveryTrials;
import dev.ordeal.runner.cells.RecoveryTrials.Cell;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkStep.BreakCall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** What a search of real copies is to try, and its limits. */
public interface TablePlan {
  /** Returns the table of a stack, which changes if a service turns out to be a job. */
  RecoveryTrials table(RealStack stack);

  /** Returns the cells of these hosts outside of a stack. */
  List<Cell> outside(RealStack stack, List<String> addresses);

  /** Returns the cells to try, the most telling first. */
  List<Cell> order(RecoveryTrials table, RealStack stack);

  /** Returns what picks the ways to break a call; empty if no call is broken. */
  Optional<UnaryOperator<List<BreakCall>>> calls(RealStack stack);

  /** Returns what picks the ways in which requests overlap; empty if none is tried. */
  Optional<UnaryOperator<List<WalkStep.Overlap>>> overlaps(RealStack stack);

  /** Returns how many cells, and how many ways to break a call, it may try. */
  long most();

  Duration recoveryLimit();

  /** Returns how long the search may take, if the user has said so. */
  Optional<Duration> timeLimit();
}
