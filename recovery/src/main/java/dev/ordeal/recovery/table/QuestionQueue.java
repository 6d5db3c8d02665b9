package dev.ordeal.recovery.table;

import dev.ordeal.recovery.Baseline;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.flows.Lessons;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One kind of question, with its steps, its budget and its rows. The {@link Dispatcher} knows the
 * kinds only by this interface. To change the schedule, change the order of the queues in {@link
 * TableMachine}, or the {@link Rank} of an offer.
 */
interface QuestionQueue {

  /** The order in which a free copy takes the jobs that it is offered. */
  enum Rank {
    /** The repeat of a first look. Further looks would only show its failure again. */
    REPEAT_OF_LOOK,
    /** A first look, where there is room to keep a copy for its kind. */
    OWN_COPY,
    /** A repeat or a control. For a job of any later rank, a copy ends if these need its room. */
    REPEAT,
    /** A question that the copy could no longer take after another fault. */
    BEFORE_ANY_FAULT,
    /** The check that the tests can fail, if a verdict waits for it. */
    AWAITED_CHECK,
    NEXT_QUESTION
  }

  /** A job for a copy. It is taken from its queue only if the copy gets it. */
  record Offer(Rank rank, Supplier<Job> job) {}

  /** Returns whether the search cannot end, since a question of this kind has not begun. */
  boolean hasWork(Situation now);

  /** Returns whether its next question waits for a copy. */
  default boolean wantsCopy(Situation now) {
    return false;
  }

  /** Counts the further copies that are worth their start. */
  default long copiesToStart(Situation now) {
    return wantsCopy(now) ? 1 : 0;
  }

  /** Counts the copies that it gets before a later kind may keep one. */
  default int reservedCopies() {
    return 0;
  }

  default Optional<Offer> offer(Copy copy, Situation now) {
    return Optional.empty();
  }

  /** Returns whether it keeps this copy for its next job. */
  default boolean keeps(Copy copy) {
    return false;
  }

  /** Takes a job that injects no fault, for the copy that must have none. */
  default Optional<Job> takeWithoutFault(Copy control) {
    return Optional.empty();
  }

  /** Returns its trials that need a fresh copy, or that launch one of their own. */
  default Stream<Job.Trial> forFreshCopies(Situation now) {
    return Stream.empty();
  }

  /** Returns whether the repeat of any question is to wait for those of this kind. */
  default boolean defers(Job.Trial repeat, Situation now) {
    return false;
  }

  /** Hears what the first copy has learned from the tests. */
  default void use(Lessons lessons) {}

  /** Hears what the check of a copy tells during a job. */
  default void hear(Job job, CopyEvent news) {}

  /** Hears how a job of any kind has ended. */
  default void learn(Report report) {}

  /** Counts time against its budget, if one of these jobs is its own. */
  default void spend(long nanos, List<Job> running) {}

  /** Begins no further question. */
  void takeNoMore();

  /** Hears that the table begins again, and returns a note of its own that no longer holds. */
  default Optional<String> beginAgain() {
    return Optional.empty();
  }

  /** Estimates how long its first looks will go on. */
  default Duration timeOfLooks(Baseline first) {
    return Duration.ZERO;
  }
}
