package dev.ordeal.recovery.table;

import dev.ordeal.recovery.table.Job.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the machine knows of one copy of the stack, from its launch until it is removed. */
public final class Copy {
  /** Where a copy is in its life. */
  enum State {
    STARTING,
    WORKING,
    ENDING
  }

  /** Whether it was launched beside another. */
  final boolean isFurther;

  final long launchNanos;

  /** When its job began; before the first, when its tests first ran. */
  long sinceNanos;

  /** Whether it begins from the data of the first copy. */
  boolean hasKeptData;

  boolean hasRunTests;
  boolean awaitsJob;
  boolean isToldToEnd;

  /** Whether its job may pass by flows alone, and join its batch. */
  boolean runsTestsLater;

  /** How long after its launch the first run began that has passed. */
  long readyNanos;

  final Batch batch = new Batch();
  String activity = "starting the stack";

  /** Whether its activity quotes an error of the tests. */
  boolean isFailing;

  Optional<String> knownStuck = Optional.empty();

  private final List<Question> served = new ArrayList<>();
  private State state = State.STARTING;
  private Optional<Job> job = Optional.empty();
  private boolean isFresh = true;
  private boolean hasHadCalls;
  private boolean isOfFirstStart;

  Copy(boolean isFurther, long launchNanos) {
    this.isFurther = isFurther;
    this.launchNanos = launchNanos;
    sinceNanos = launchNanos;
  }

  State state() {
    return state;
  }

  Optional<Job> job() {
    return job;
  }

  Optional<Job.Trial> trial() {
    return job.filter(Job.Trial.class::isInstance).map(Job.Trial.class::cast);
  }

  boolean isFresh() {
    return isFresh;
  }

  boolean hasHadCalls() {
    return hasHadCalls;
  }

  /** Returns whether it was launched only to have its first start interrupted. */
  boolean isOfFirstStart() {
    return isOfFirstStart;
  }

  /** Returns the questions whose faults it has had, in their order. */
  List<Question> served() {
    return List.copyOf(served);
  }

  void begin(Optional<Job> next) {
    state = State.WORKING;
    job = next;
    hasHadCalls |= next.filter(Job::isOfCalls).isPresent();
    isOfFirstStart |= trial().filter(Job.Trial::startsItsCopy).isPresent();
  }

  void finishJob() {
    trial()
        .filter(each -> each.kind() == Kind.AFTER_EARLIER)
        .ifPresent(each -> served.addAll(each.question().earlier()));
    trial().map(Job.Trial::question).ifPresent(served::add);
    isFresh = false;
    job = Optional.empty();
  }

  void end() {
    state = State.ENDING;
    job = Optional.empty();
  }
}
