package dev.ordeal.recovery.table;

import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.runner.cells.RecoveryTrials.Cell;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;
import java.util.Optional;

/** What a {@link Question} does to a stack. Each {@link QuestionQueue} defines its own. */
public interface Fault {

  String name();

  /** Returns the service that gets it, its action, its request, or the two services of its call. */
  String target();

  ServiceFault.Group group();

  List<WalkStep> steps();

  /** Returns the same fault, with no run of the tests during or just after it. */
  List<WalkStep> undisturbed();

  /** Returns its place in the table, if it has one. */
  default Optional<Cell> cell() {
    return Optional.empty();
  }

  /**
   * Returns whether its trial on a shared copy is a brief first look, which restarts the services
   * itself and leaves the stack working.
   */
  default boolean hasFirstLook() {
    return cell().isEmpty();
  }

  /** Returns whether a single trial repeats it, and so has seen any harm twice. */
  default boolean repeatsItself() {
    return false;
  }

  /** Returns whether no other fault can follow it on its copy. */
  default boolean endsItsCopy() {
    return false;
  }

  /** Returns those of a copy's earlier questions that may contribute to a failure of this fault. */
  List<Question> contributors(List<Question> served);

  /** Returns whether the tests must judge a batch before its copy gets this fault. */
  boolean endsBatch(Batch batch);

  /** Returns whether a finding of this fault proves the same finding of another, like it. */
  default boolean vouchesFor(Fault other, Diagnosis finding) {
    return false;
  }
}
