package dev.ordeal.recovery.table;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.recovery.table.Job.Kind;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.OtherCause;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.cells.RecoveryTrials;
import dev.ordeal.runner.cells.RecoveryTrials.Cell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The questions of a search, the trials and controls that they need, and their answers. It knows
 * nothing of copies, and serves the simulator too.
 */
final class TablePlanner {
  /** Each batch after which the tests fail costs a copy, so the next is this many times smaller. */
  private static final int SMALLER_BATCH = 8;

  private final Duration limit;
  private final Consumer<Command> output;

  /** All cells in their order, and then the calls that have begun. */
  private final List<Question> questions = new ArrayList<>();

  /** The service that was stuck after a fault, by the target of that fault. */
  private final Map<String, String> stuck = new HashMap<>();

  /** The batches after which the tests kept failing. */
  private final List<List<Question>> failedBatches = new ArrayList<>();

  private final Findings findings;
  private Controls controls = new Controls();
  private Optional<String> leftovers = Optional.empty();
  private boolean takesCells = true;
  private boolean repeatsFailures;

  TablePlanner(Duration limit, Consumer<Command> output) {
    this.limit = limit;
    this.output = output;
    findings = new Findings(output);
  }

  Duration limit() {
    return limit;
  }

  Controls controls() {
    return controls;
  }

  Stream<Question> all() {
    return questions.stream();
  }

  /** Sets the cells to try. The questions of those that it had already stay as they are. */
  void plan(RecoveryTrials trials, List<Cell> order) {
    List<Question> cells =
        order.stream()
            .map(cell ->
                find(cell)
                    .orElseGet(() -> new Question(CellQueue.CellFault.of(cell, trials, limit))))
            .toList();
    questions.removeIf(each -> !each.hasFirstLook());
    questions.addAll(0, cells);
  }

  Optional<Question> find(Cell cell) {
    return all().filter(each -> each.fault().cell().equals(Optional.of(cell))).findFirst();
  }

  /**
   * Begins again. It keeps the failures that are confirmed, and the passes if they can be trusted.
   */
  void beginAgain(boolean keepsPasses) {
    failedBatches.clear();
    controls = new Controls();
    all()
        .filter(each -> !each.isConfirmed() && !(keepsPasses && each.isSettledAs(Outcome::isPass)))
        .forEach(Question::forget);
    dropForgottenLooks();
  }

  /**
   * Has the questions of a batch tried again, in smaller ones, until the tests judge each alone.
   *
   * @param hasFailed whether the tests kept failing after it
   */
  void narrowDown(List<Report> batch, boolean hasFailed) {
    List<Question> all = batch.stream().map(Batch::questionOf).toList();
    Optional<String> suspicion =
        Optional.of(
                "the tests failed after a batch of %s with this one."
                    .formatted(Phrases.count(all.size(), "fault")))
            .filter(any -> hasFailed);
    suspicion.ifPresent(any -> failedBatches.add(all));
    all.forEach(each -> each.retryWithin(all.size() / SMALLER_BATCH, suspicion));
    dropForgottenLooks();
  }

  /** Has the questions of a batch tried again, since the tests could not judge it. */
  void tryAgain(List<Report> batch) {
    batch.stream().map(Batch::questionOf).forEach(Question::forget);
    dropForgottenLooks();
  }

  /** The queue of such a question offers it again. */
  private void dropForgottenLooks() {
    questions.removeIf(each -> each.hasFirstLook() && !each.hasBegun());
  }

  /** Forgets the cells that only flows have passed, and their controls. */
  void turnToTests() {
    controls = new Controls();
    all()
        .filter(each -> !each.hasFirstLook() && each.isSettledAs(Outcome::isPass))
        .forEach(Question::forget);
  }

  /** Begins no further cell. Those that have begun still get all their trials. */
  void takeNoMore() {
    takesCells = false;
  }

  /**
   * Has a failure on a fresh copy repeated on another. Without this, a question has failed on a
   * shared copy before, or the simulator repeats it.
   */
  void repeatFailures() {
    repeatsFailures = true;
  }

  void foundStuck(Job.Trial trial, String service) {
    if (trial.kind() != Kind.AFTER_EARLIER) {
      stuck.putIfAbsent(trial.question().fault().target(), service);
    }
  }

  Optional<String> knownStuck(Job.Trial trial) {
    return Optional.ofNullable(stuck.get(trial.question().fault().target()));
  }

  /** Returns the cells that can begin. */
  Stream<Question> waiting() {
    return all().filter(each -> mayBegin(each) && isDue(each));
  }

  /** Returns the waiting cells that a copy can take once it has started. */
  Stream<Question> waitingForCopy() {
    return all().filter(each -> mayBegin(each) && !each.isFirstStart());
  }

  private boolean mayBegin(Question cell) {
    return !cell.hasBegun() && (takesCells || cell.forgottenSuspicion().isPresent());
  }

  /** The moments of a first start go two at a time, until one fails or does not come. */
  private boolean isDue(Question cell) {
    if (!cell.isFirstStart()) {
      return true;
    }
    List<Question> earlier = alike(cell).takeWhile(other -> !other.equals(cell)).toList();
    return earlier.stream().filter(other -> other.answer().isEmpty()).count() < 2
        && earlier.stream().noneMatch(Question::hadNoEffect)
        && !isInDoubt(cell);
  }

  /** Returns whether the cell of a question needs no further trial. */
  boolean isCellComplete(Question question) {
    return !question.isFirstStart() || Stream.concat(open(), waiting()).noneMatch(question::isLike);
  }

  Stream<Question> open() {
    return all().filter(Question::isOpen);
  }

  Stream<Question> alike(Question question) {
    return all().filter(question::isLike);
  }

  /**
   * Returns whether a question like this one has failed or is suspected, so that it may fail too.
   */
  boolean isInDoubt(Question question) {
    return alike(question)
        .anyMatch(other -> other.isSuspected() || other.isSettledAs(outcome -> !outcome.isPass()));
  }

  /** Once a failure is confirmed, the same failure of a question like it needs no repeat. */
  private Question.Next need(Question question) {
    if (!question.hasBegun(Kind.ALONE)
        && all().anyMatch(other -> other.isConfirmed() && question.failsLike(other))) {
      return new Question.Believe(question.report(Kind.SHARED).orElseThrow());
    }
    return question.next(
        limit, repeatsFailures && alike(question).noneMatch(Question::isConfirmed));
  }

  /** Returns the trials that are needed and have not begun. */
  Stream<Job.Trial> repeats() {
    return open()
        .flatMap(each ->
            need(each) instanceof Question.Try next
                    && !each.hasBegun(next.kind())
                    && !awaitsOther(each, next.kind())
                ? Stream.of(each.trial(next.kind()))
                : Stream.empty());
  }

  /** A repeat waits for the repeat of a similar question, whose result may settle both. */
  private boolean awaitsOther(Question question, Kind kind) {
    if (kind == Kind.ALONE) {
      List<Question> same = open().filter(question::failsLike).toList();
      return !same.isEmpty()
          && (!same.get(0).equals(question)
              || same.stream().anyMatch(other -> other.hasBegun(kind)));
    }
    return (kind == Kind.RESTARTS || kind == Kind.AGAIN)
        && !question.isBeingRepeated()
        && alike(question).anyMatch(Question::isBeingRepeated);
  }

  /** Returns the trials that suspected questions will need, and that could begin early. */
  Stream<Job.Trial> likelyNeeds() {
    return open()
        .flatMap(each -> each.likelyNeed().map(each::trial).stream())
        .filter(trial -> trial.kind() != Kind.RESTARTS || needsDiagnosis(trial.question()));
  }

  /** Of the cells of one service, only the first that is suspected gets a copy for restarts. */
  private boolean needsDiagnosis(Question cell) {
    return alike(cell).noneMatch(Question::isConfirmed)
        && !stuck.containsKey(cell.fault().target())
        && alike(cell).noneMatch(other -> other.isOpen() && other.hasBegun(Kind.RESTARTS))
        && alike(cell)
            .filter(
                other -> other.isOpen() && other.likelyNeed().equals(Optional.of(Kind.RESTARTS)))
            .findFirst()
            .equals(Optional.of(cell));
  }

  /** Returns whether a fault has come, and nothing has shown yet that the tests can fail. */
  boolean needsStopAll() {
    return !controls.canTestsFail()
        && all().anyMatch(each -> each.hasBegun() && !(each.hasFirstLook() && each.hadNoEffect()));
  }

  /** Returns the trials that only lack their control. */
  Stream<Report> proofs() {
    return open()
        .flatMap(each ->
            need(each) instanceof Question.Believe proof
                ? Stream.of(proof.report())
                : Stream.empty());
  }

  /** Returns the trials that are expected, and have not begun. */
  List<Job.Trial> outlook() {
    return Stream.of(
            repeats(),
            likelyNeeds().filter(trial -> trial.kind() == Kind.ALONE),
            waiting().map(cell -> cell.trial(Kind.ALONE)))
        .flatMap(some -> some)
        .toList();
  }

  /**
   * Hears that a trial begins.
   *
   * @param served the questions that its copy has had
   */
  void begin(Job.Trial trial, List<Question> served) {
    Question question = trial.question();
    if (question.hasBegun()) {
      say(
          question.fault().name()
              + switch (trial.kind()) {
                case SHARED, ALONE, AGAIN -> ": repeating it on a fresh stack";
                case RESTARTS ->
                    ": repeating it on a fresh stack"
                        + (trial.startsItsCopy() || question.likelyDiagnosis().isPresent()
                            ? ""
                            : ", to find the stuck service");
                case AFTER_EARLIER ->
                    ": it passed by itself, so it is now repeated after the faults that came before it";
                case UNDISTURBED ->
                    ": no restart helped; repeating it, with no run of the tests during or just after the fault";
              });
    } else if (question.hasFirstLook()) {
      questions.add(question);
    }
    question.begin(trial.kind(), served);
  }

  private void say(String words) {
    output.accept(new Command.Say(words));
  }

  /** Hears that a trial is slow to recover, with a sentence and further lines of evidence. */
  void suspect(Job.Trial trial, List<String> evidence) {
    Question question = trial.question();
    // A first look at a call is brief, and often wrong.
    if (question.suspect(trial.kind(), String.join(" ", evidence)) && !question.hasFirstLook()) {
      findings.suspected(question, evidence, alike(question).toList());
    }
  }

  /** Hears how a trial describes the failure that it is likely to end with. */
  void explain(Job.Trial trial, Diagnosis likely) {
    if (trial.kind() != Kind.AFTER_EARLIER || trial.isOfCalls()) {
      trial.question().explain(likely);
    }
  }

  /** Shows the open failures that are understood by now. */
  void showFindings() {
    open()
        .filter(each -> each.likelyDiagnosis().isPresent())
        .forEach(each -> findings.explainIfRepeated(each, alike(each).toList()));
  }

  List<Diagnosis> pendingFindings() {
    return findings.pending(open());
  }

  /** Hears how a job has ended. */
  void learn(Report report) {
    controls.learn(report);
    if (report.job() instanceof Job.Trial trial) {
      Question question = trial.question();
      if (!report.isPass() && !report.outcome().isUnfit() && !report.isInVain()) {
        suspect(trial, List.of(report.result().words()));
      }
      report
          .finding()
          .filter(any -> report.outcome().isFailure() && !report.isUnsteady())
          .ifPresent(found -> explain(trial, found));
      question.add(trial.kind(), report);
      if (trial.kind() == Kind.AFTER_EARLIER) {
        question
            .failedEarlier(report)
            .filter(earlier -> earlier.isSettledAs(Outcome::isPass))
            .ifPresent(earlier -> earlier.reopen(Kind.SHARED, report));
      }
    }
  }

  /**
   * Settles the questions whose trials and controls are complete.
   *
   * @param hasControlCopy whether a copy without faults runs beside the others
   */
  void settle(boolean hasControlCopy) {
    // A failure that is confirmed may spare an earlier question like it the repeat.
    boolean hasSettledAny = true;
    while (hasSettledAny) {
      hasSettledAny = false;
      for (Question question : open().toList()) {
        Optional<Question.Answer> answer = answer(question, hasControlCopy);
        answer.ifPresent(given -> settle(question, given));
        hasSettledAny |= answer.isPresent();
      }
    }
  }

  private Optional<Question.Answer> answer(Question question, boolean hasControlCopy) {
    Question.Next next = need(question);
    if (next instanceof Question.Doubt doubt) {
      String words =
          "It failed once, but not when it was repeated on a fresh stack. "
              + doubt.once().result().words();
      return Optional.of(
          new Question.Answer(RecoveryResult.of(Outcome.UNCLEAR, words), doubt.once()));
    }
    if (!(next instanceof Question.Believe proof)
        || (Controls.isNeededBy(proof.report())
            && !controls.missing(proof.report(), hasControlCopy).isEmpty())) {
      return Optional.empty();
    }
    RecoveryResult result = proof.report().result();
    if (result.outcome().isPass() && isLastSuspect(question)) {
      result =
          RecoveryResult.of(
              Outcome.UNCLEAR,
              "It failed once, in a batch of faults after which the tests kept failing. They passed when each of these was repeated.");
    } else if (result.otherCause() == OtherCause.LEFTOVERS) {
      // The same words make one line of all such questions.
      leftovers = leftovers.or(() -> Optional.of(proof.report().result().words()));
      result =
          RecoveryResult.of(
              Outcome.UNCLEAR,
              "The tests never pass again once a fault has interrupted them. " + leftovers.get(),
              OtherCause.LEFTOVERS);
    }
    return Optional.of(new Question.Answer(result, proof.report()));
  }

  /**
   * Returns whether no other question is left that could explain why the tests failed after a
   * batch.
   */
  private boolean isLastSuspect(Question question) {
    return failedBatches.stream()
        .filter(batch -> batch.contains(question))
        .anyMatch(batch ->
            batch.stream()
                .allMatch(each -> each.equals(question) || each.isSettledAs(Outcome::isPass)));
  }

  private void settle(Question question, Question.Answer answer) {
    question.settle(answer);
    findings.settled(question);
    output.accept(new Command.Settle(question));
  }

  /** Names the failures of shared copies that no answer accounts for. */
  List<String> otherFailures() {
    return all()
        .flatMap(each ->
            each
                .report(Kind.SHARED)
                .filter(Report::provesFailure)
                .filter(once ->
                    each.isSettledAs(shown -> shown != once.outcome() && shown != Outcome.UNCLEAR))
                .map(once ->
                    "%s also showed this on one copy, and no other copy confirmed it: %s"
                        .formatted(each.fault().name(), once.result().words()))
                .stream())
        .toList();
  }
}
