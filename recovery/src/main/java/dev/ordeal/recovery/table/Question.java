package dev.ordeal.recovery.table;

import dev.ordeal.recovery.Patience;
import dev.ordeal.recovery.table.Job.Kind;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.OtherCause;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.walk.WalkStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Whether a stack survives one fault: a cell, a broken call, an overlap, or an interrupted first
 * start. It holds the trials of that fault so far, and says what follows from them.
 */
public final class Question {
  /** A result that is settled, and the trial that has shown it. */
  public record Answer(RecoveryResult result, Report trial) {}

  /** What a question needs next. */
  sealed interface Next {}

  /** The result of this trial, which may be running already. */
  record Try(Kind kind) implements Next {}

  /** This trial decides the question, once its control has passed. */
  record Believe(Report report) implements Next {}

  /** The fault has failed in this trial, but not in its repeat. */
  record Doubt(Report once) implements Next {}

  /** A fault may have to meet a request at one moment, so its repeat gets several tries. */
  private static final int MOST_REPEATS = 4;

  private final Fault fault;
  private final Set<Kind> begun = EnumSet.noneOf(Kind.class);
  private final Set<Kind> suspected = EnumSet.noneOf(Kind.class);
  private final Map<Kind, Report> reports = new EnumMap<>(Kind.class);

  /** The questions that its shared copy had served before. */
  private List<Question> earlier = List.of();

  private Optional<String> evidence = Optional.empty();
  private Optional<String> forgottenSuspicion = Optional.empty();
  private Optional<Diagnosis> likelyDiagnosis = Optional.empty();
  private boolean isShown;
  private int missedRepeats;

  private int largestBatch = Integer.MAX_VALUE;
  private Optional<Answer> answer = Optional.empty();

  Question(Fault fault) {
    this.fault = fault;
  }

  public Fault fault() {
    return fault;
  }

  boolean hasFirstLook() {
    return fault.hasFirstLook();
  }

  boolean isFirstStart() {
    return fault.group() == ServiceFault.Group.FIRST_START;
  }

  /** Returns whether both faults hit the same services, and are likely to fail alike. */
  boolean isLike(Question other) {
    return fault.group() == other.fault.group() && fault.target().equals(other.fault.target());
  }

  /** Returns one of its trials. Nothing is awaited after an earlier fault with a first look. */
  Job.Trial trial(Kind kind) {
    List<WalkStep> steps = new ArrayList<>();
    for (Question each : kind == Kind.AFTER_EARLIER ? earlier : List.<Question>of()) {
      steps.addAll(each.fault.steps());
      if (!hasFirstLook()) {
        steps.add(new WalkStep.AwaitSuite());
      }
    }
    steps.addAll(kind == Kind.UNDISTURBED ? fault.undisturbed() : fault.steps());
    return new Job.Trial(this, kind, steps);
  }

  List<Question> earlier() {
    return earlier;
  }

  void begin(Kind kind, List<Question> served) {
    begun.add(kind);
    if (kind == Kind.SHARED) {
      earlier = fault.contributors(served);
    }
  }

  boolean hasBegun() {
    return !begun.isEmpty();
  }

  boolean hasBegun(Kind kind) {
    return begun.contains(kind);
  }

  boolean isOpen() {
    return hasBegun() && answer.isEmpty();
  }

  void add(Kind kind, Report report) {
    if (kind == Kind.RESTARTS && report.isPass() && missedRepeats < MOST_REPEATS - 1) {
      missedRepeats++;
      begun.remove(kind);
      suspected.remove(kind);
    } else {
      reports.put(kind, report);
    }
  }

  /** Counts its trials that have ended, also the repeats that have passed and were tried again. */
  public int trials() {
    return reports.size() + missedRepeats;
  }

  /** Counts those of them that have failed. */
  public int failedTrials() {
    return (int) reports.values().stream().filter(report -> !report.isPass()).count();
  }

  Optional<Report> report(Kind kind) {
    return Optional.ofNullable(reports.get(kind));
  }

  void settle(Answer given) {
    answer = Optional.of(given);
  }

  public Optional<Answer> answer() {
    return answer;
  }

  boolean isSettledAs(Predicate<Outcome> test) {
    return answer.isPresent() && test.test(answer.get().result().outcome());
  }

  /** Returns whether it has been decided without its fault having come. */
  boolean hadNoEffect() {
    return answer.isPresent() && reports.values().stream().noneMatch(Report::tookEffect);
  }

  boolean isConfirmed() {
    return isSettledAs(Outcome::isFailure);
  }

  /** Forgets its trials, since something else than the stack may have caused their results. */
  void forget() {
    forgottenSuspicion = evidence.or(() -> forgottenSuspicion);
    begun.clear();
    suspected.clear();
    reports.clear();
    evidence = Optional.empty();
    likelyDiagnosis = Optional.empty();
    isShown = false;
    missedRepeats = 0;
    answer = Optional.empty();
  }

  /** Returns how many passes, with its own, one run of the tests may judge together. */
  int largestBatch() {
    return largestBatch;
  }

  /**
   * Returns whether its next trial may join a batch. A repeat may not, nor a trial that ends its
   * copy.
   */
  boolean mayJoinBatch() {
    return !hasBegun() && largestBatch > 1 && !fault.endsItsCopy();
  }

  /**
   * Forgets a pass that the tests have not upheld, so that it is tried again in a smaller batch.
   *
   * @param suspicion says so if they kept failing after its batch
   */
  void retryWithin(int largest, Optional<String> suspicion) {
    evidence = evidence.or(() -> suspicion);
    forget();
    largestBatch = largest;
  }

  /** Returns why it was suspected before its trials were forgotten. */
  Optional<String> forgottenSuspicion() {
    return forgottenSuspicion;
  }

  /** Opens it again, since its fault has failed in a later trial, which counts as this kind. */
  void reopen(Kind kind, Report failed) {
    forget();
    begun.add(kind);
    reports.put(kind, failed);
    suspect(kind, failed.result().words());
  }

  /** Notes that a trial fails or is slow to recover, and returns whether that is news. */
  boolean suspect(Kind kind, String words) {
    suspected.add(kind);
    boolean isNews = evidence.isEmpty();
    evidence = evidence.or(() -> Optional.of(words));
    return isNews;
  }

  /** Counts its trials that have failed or are slow to recover, and have not passed after all. */
  int suspectedTrials() {
    return (int)
        suspected.stream().filter(kind -> report(kind).filter(Report::isPass).isEmpty()).count();
  }

  /**
   * Keeps to a diagnosis that the user has been shown, since another would look like a second bug.
   */
  void explain(Diagnosis likely) {
    if (!isShown || likelyDiagnosis.orElseThrow().group().equals(likely.group())) {
      likelyDiagnosis = Optional.of(likely);
    }
  }

  void markShown() {
    isShown = true;
  }

  Optional<Diagnosis> likelyDiagnosis() {
    return likelyDiagnosis;
  }

  /** Returns why it was first suspected. */
  Optional<String> evidence() {
    return evidence;
  }

  /** Returns why it is suspected while it has no answer, even if its trials were forgotten. */
  Optional<String> openSuspicion() {
    return evidence.or(() -> forgottenSuspicion).filter(any -> answer.isEmpty());
  }

  boolean isSuspected() {
    return isOpen() && evidence.isPresent();
  }

  /** Returns whether its failure is being seen a second time, which vouches for those like it. */
  boolean isBeingRepeated() {
    return isSuspected()
        && Stream.of(Kind.SHARED, Kind.RESTARTS, Kind.AGAIN).anyMatch(begun::contains);
  }

  /** Returns whether the first looks at two questions have shown the same failure. */
  boolean failsLike(Question other) {
    return isLike(other)
        && failureAtFirstLook()
            .filter(found -> fault.vouchesFor(other.fault, found))
            .map(Diagnosis::group)
            .filter(group ->
                other.failureAtFirstLook().map(Diagnosis::group).equals(Optional.of(group)))
            .isPresent();
  }

  private Optional<Diagnosis> failureAtFirstLook() {
    return report(Kind.SHARED).filter(look -> look.outcome().isFailure()).flatMap(Report::finding);
  }

  private boolean mayBeLeftovers(Report report) {
    return report.result().otherCause() == OtherCause.LEFTOVERS && !isFirstStart();
  }

  /** Returns the trial that it will need if the one that is suspected now goes on failing. */
  Optional<Kind> likelyNeed() {
    // A first look restarts the services itself.
    Optional<Report> restarts = report(hasFirstLook() ? Kind.SHARED : Kind.RESTARTS);
    if (restarts.filter(this::mayBeLeftovers).isPresent() && hasBegun(Kind.ALONE)) {
      return Optional.of(Kind.UNDISTURBED)
          .filter(kind -> !reports.containsKey(Kind.ALONE) && !hasBegun(kind));
    }
    Kind waiting =
        hasBegun(Kind.ALONE) && !(hasFirstLook() && hasBegun(Kind.SHARED))
            ? Kind.ALONE
            : Kind.SHARED;
    return Optional.of(waiting == Kind.SHARED ? Kind.ALONE : Kind.RESTARTS)
        .filter(kind ->
            suspected.contains(waiting) && !reports.containsKey(waiting) && !hasBegun(kind));
  }

  /**
   * Decides from the trials that have ended. Those that were begun early change nothing, unless
   * they have seen a failure.
   *
   * @param needsRepeat whether one failure on a fresh copy is too little
   */
  Next next(Duration limit, boolean needsRepeat) {
    Optional<Report> inVain = reports.values().stream().filter(Report::isInVain).findFirst();
    if (inVain.isPresent() && suspected.isEmpty()) {
      return new Believe(inVain.get());
    }
    Optional<Report> shared = report(Kind.SHARED);
    if (hasBegun(Kind.SHARED) && shared.filter(report -> !report.isPass()).isEmpty()) {
      return shared.map(this::passed).orElse(new Try(Kind.SHARED));
    }
    if (fault.repeatsItself()
        && shared.filter(look -> look.outcome() == Outcome.UNCLEAR).isPresent()) {
      return new Believe(shared.get()); // A repeat would only spoil another copy.
    }
    if (!reports.containsKey(Kind.ALONE)) {
      return new Try(Kind.ALONE);
    }
    Report proof = reports.get(Kind.ALONE);
    if (shared.isPresent() && contradicts(proof, shared.get(), limit)) {
      if (earlier.isEmpty()) {
        return new Doubt(shared.get());
      }
      if (!reports.containsKey(Kind.AFTER_EARLIER)) {
        return new Try(Kind.AFTER_EARLIER);
      }
      proof = reports.get(Kind.AFTER_EARLIER);
      if (failedEarlier(proof).isPresent() || contradicts(proof, shared.get(), limit)) {
        return new Doubt(shared.get());
      }
    }
    if (proof.isPass()) {
      return passed(proof);
    }
    if (mayBeLeftovers(proof)) {
      Report unclear = proof;
      return report(Kind.UNDISTURBED)
          .<Next>map(quiet -> new Believe(quiet.outcome().isFailure() ? quiet : unclear))
          .orElse(new Try(Kind.UNDISTURBED));
    }
    return proof.outcome().isFailure() && shared.isEmpty() && needsRepeat
        ? repeated(proof)
        : new Believe(proof);
  }

  /** Returns whether a repeat has passed, and leaves unexplained what a shared copy has shown. */
  private static boolean contradicts(Report again, Report first, Duration limit) {
    if (first.job().patience() != Patience.FIRST_LOOK) {
      return again.result().contradicts(first.result(), limit);
    }
    // A first look waits only briefly for the tests, and Docker is slow to restart a service that
    // keeps crashing.
    boolean isStuck =
        first.outcome() == Outcome.BROKEN || first.result().otherCause() == OtherCause.LEFTOVERS;
    boolean isExplained =
        isStuck
            ? again.outcome() == Outcome.RECOVERED_AFTER_CRASH
                || 2 * again.result().millis()
                    > Math.max(first.result().millis(), RecoveryResult.SLACK.toMillis() / 2)
            : first.outcome() == Outcome.UNCLEAR;
    return again.isPass() && !(again.tookEffect() && isExplained);
  }

  private Next repeated(Report proof) {
    Kind second =
        proof.outcome() == Outcome.BROKEN || hasBegun(Kind.RESTARTS) ? Kind.RESTARTS : Kind.AGAIN;
    return report(second)
        .<Next>map(
            again -> again.isPass() || again.isInVain() ? new Doubt(proof) : new Believe(proof))
        .orElse(new Try(second));
  }

  /** A pass never hides a failure of another trial, unless that one has waited only briefly. */
  private Next passed(Report pass) {
    return reports.values().stream()
        .filter(Report::provesFailure)
        .findFirst()
        .<Next>map(Doubt::new)
        .orElse(new Believe(pass));
  }

  /** Returns the earlier question at which a trial has failed before it reached its own fault. */
  Optional<Question> failedEarlier(Report afterEarlier) {
    return earlier.stream()
        .filter(any -> !hasFirstLook())
        .skip(afterEarlier.results().size() - 1L)
        .findFirst();
  }
}
