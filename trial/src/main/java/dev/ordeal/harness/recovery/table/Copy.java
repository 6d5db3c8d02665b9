package dev.ordeal.harness.recovery.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the planner knows of one copy of the stack, from its launch until it is removed. */
final class Copy {
  /** Where a copy is in its life. */
  enum State {
    STARTING,
    WORKING,
    ENDING
  }

  private final List<Job> done = new ArrayList<>();
  private State state = State.STARTING;
  private Optional<Job> job = Optional.empty();

  State state() {
    return state;
  }

  Optional<Job> job() {
    return job;
  }

  Optional<Job.OfCell> trial() {
    return job.filter(Job.OfCell.class::isInstance).map(Job.OfCell.class::cast);
  }

  Optional<Job.OfCall> brokenCall() {
    return job.filter(Job.OfCall.class::isInstance).map(Job.OfCall.class::cast);
  }

  boolean isFresh() {
    return done.isEmpty();
  }

  boolean hasHadCalls() {
    return Stream.concat(job.stream(), done.stream()).anyMatch(Job.OfCalls.class::isInstance);
  }

  /** Returns the trials of cells that it has done, in their order. */
  List<Job.OfCell> trials() {
    return done.stream().filter(Job.OfCell.class::isInstance).map(Job.OfCell.class::cast).toList();
  }

  void begin(Optional<Job> next) {
    state = State.WORKING;
    job = next;
  }

  void finishJob() {
    job.ifPresent(done::add);
    job = Optional.empty();
  }

  void end() {
    state = State.ENDING;
    job = Optional.empty();
  }

  /** Returns whether it was launched only to have its first start interrupted. */
  boolean isOfFirstStart() {
    return Stream.concat(trial().stream(), trials().stream()).anyMatch(Job.OfCell::startsItsCopy);
  }
}
