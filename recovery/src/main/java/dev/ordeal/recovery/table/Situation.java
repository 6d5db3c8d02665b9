package dev.ordeal.recovery.table;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * What a {@link QuestionQueue} may know of the search when it is asked for work.
 *
 * @param queues all kinds of questions; of two equal offers, the earlier kind wins
 * @param control the first copy, as long as it has had no fault
 * @param capacity how many copies may exist
 * @param sparesRuns whether flows take the place of slow tests
 * @param cheapStarts how many starts take a fifth of the processor's time so far
 * @param startSavesTime whether a copy would start before the others have done the waiting cells
 */
record Situation(
    List<QuestionQueue> queues,
    List<Copy> copies,
    Optional<Copy> control,
    int capacity,
    boolean sparesRuns,
    long cheapStarts,
    BooleanSupplier startSavesTime) {

  boolean isSeveral() {
    return capacity > 1;
  }

  boolean isControl(Copy copy) {
    return control.equals(Optional.of(copy));
  }

  /** Returns the copies that are not ending. */
  Stream<Copy> living() {
    return copies.stream().filter(each -> each.state() != Copy.State.ENDING);
  }

  Stream<Job> jobs() {
    return copies.stream().flatMap(each -> each.job().stream());
  }

  /** Returns how many copies take cells, or will once they have started. */
  int workers() {
    return (int)
        living()
            .filter(each -> !(isSeveral() && isControl(each)))
            .filter(each -> !each.hasHadCalls() && !each.isOfFirstStart())
            .count();
  }

  /** Returns whether a kind can keep a copy beside those of the earlier kinds. */
  boolean hasRoomFor(QuestionQueue kind) {
    return capacity > before(kind).mapToInt(QuestionQueue::reservedCopies).sum();
  }

  /** Returns whether no earlier kind waits for a copy. */
  boolean isTurnOf(QuestionQueue kind) {
    return before(kind).noneMatch(each -> each.wantsCopy(this));
  }

  Stream<QuestionQueue> before(QuestionQueue kind) {
    return queues.stream().takeWhile(each -> !each.equals(kind));
  }
}
