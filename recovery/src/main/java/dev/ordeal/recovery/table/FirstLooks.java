package dev.ordeal.recovery.table;

import dev.ordeal.runner.walk.Call;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which of the broken calls, or of the overlaps, a search may look at, and for how long.
 *
 * @param <S> the step of such a look
 */
final class FirstLooks<S> {
  private final Optional<UnaryOperator<List<S>>> share;
  private final long most;
  private final Duration budget;
  private final Function<S, Optional<Call.Request>> writeOf;

  /** The steps that {@code --seeds} has cut off. */
  private List<S> beyondLimit = List.of();

  private Optional<String> whyUnlearned = Optional.empty();
  private Duration spent = Duration.ZERO;
  private boolean isStopped;

  /** Whether a time limit of the search takes the place of the budget. */
  private boolean goOnThroughout;

  /**
   * Plans them.
   *
   * @param share picks the steps that the search tries; empty if it tries none
   * @param writeOf returns the request of a step, if that writes
   */
  FirstLooks(
      Optional<UnaryOperator<List<S>>> share,
      TablePlan plan,
      Duration budget,
      Function<S, Optional<Call.Request>> writeOf) {
    this.share = share;
    most = plan.most();
    goOnThroughout = plan.timeLimit().isPresent();
    this.budget = budget;
    this.writeOf = writeOf;
  }

  boolean arePlanned() {
    return share.isPresent();
  }

  /** Returns the steps to try, beginning with those that a pass needs. */
  List<S> choose(List<S> likeliestFirst) {
    List<S> own = share.orElseThrow().apply(likeliestFirst);
    List<S> needed = needed(own);
    List<S> all =
        Stream.concat(needed.stream(), own.stream().filter(each -> !needed.contains(each)))
            .toList();
    beyondLimit = all.stream().skip(most).toList();
    return all.stream().limit(most).toList();
  }

  /** Returns those of some further steps that still fit beside the chosen ones. */
  List<S> chooseMore(List<S> steps, int chosen) {
    return share.orElseThrow().apply(steps).stream().limit(Math.max(0, most - chosen)).toList();
  }

  boolean hasRoom(int chosen) {
    return chosen < most;
  }

  /** Returns the first step of each write. */
  List<S> needed(List<S> steps) {
    Set<Call.Request> seen = new HashSet<>();
    return steps.stream()
        .filter(each -> writeOf.apply(each).filter(seen::add).isPresent())
        .toList();
  }

  /** Hears that no {@code --seeds} would make these steps apply. */
  void ruleOut(Predicate<S> which) {
    beyondLimit = beyondLimit.stream().filter(which.negate()).toList();
  }

  /**
   * Returns the writes that have had no step, although they could have.
   *
   * @param kind stands before the name of each, such as {@code an overlap of}
   */
  Evidence evidence(String kind, List<S> tried, Stream<S> untried) {
    Set<Call.Request> covered =
        tried.stream().flatMap(each -> writeOf.apply(each).stream()).collect(Collectors.toSet());
    return new Evidence(
        Stream.concat(untried, beyondLimit.stream())
            .flatMap(each -> writeOf.apply(each).stream())
            .distinct()
            .filter(write -> !covered.contains(write))
            .map(write -> kind + " " + write.words())
            .toList(),
        tried.size());
  }

  void failedToLearn(String note) {
    whyUnlearned = Optional.of(note);
  }

  boolean haveFailedToLearn() {
    return whyUnlearned.isPresent();
  }

  /** Forgets a failure to learn the calls, and returns its note. */
  Optional<String> beginAgain() {
    Optional<String> outdated = whyUnlearned;
    whyUnlearned = Optional.empty();
    return outdated;
  }

  /** Counts time in which a copy has taken first looks. */
  void spend(long nanos) {
    spent = spent.plusNanos(nanos);
  }

  Duration spent() {
    return spent;
  }

  void keepToBudget() {
    goOnThroughout = false;
  }

  void stop() {
    isStopped = true;
  }

  boolean goOn() {
    return goOnWith(Duration.ZERO);
  }

  boolean goOnWith(Duration overtime) {
    return !isStopped && (goOnThroughout || spent.compareTo(budget.plus(overtime)) <= 0);
  }

  /** A suspicion that the table has forgotten is tried again, whatever time is left. */
  boolean admit(Question question, Duration overtime) {
    return goOnWith(overtime) || question.forgottenSuspicion().isPresent();
  }

  /** Returns how long they will go on, if the rest needs this long. */
  Duration timeLeft(Duration needed, Duration overtime) {
    Duration left = goOnThroughout ? needed : budget.plus(overtime).minus(spent);
    return goOnWith(overtime) ? Collections.min(List.of(needed, left)) : Duration.ZERO;
  }
}
