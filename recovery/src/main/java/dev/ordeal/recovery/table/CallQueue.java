package dev.ordeal.recovery.table;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.RealStack;
import dev.ordeal.recovery.Baseline;
import dev.ordeal.recovery.BrokenCall;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.Patience;
import dev.ordeal.recovery.calls.CallMap;
import dev.ordeal.recovery.calls.CallOrder;
import dev.ordeal.recovery.flows.Lessons;
import dev.ordeal.recovery.table.Job.Kind;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.report.search.CallRow;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.OtherCause;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.walk.Call;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkStep.BreakCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The calls of a stack, and the order and time in which their questions get a first look. */
final class CallQueue implements QuestionQueue {

  /** One way to break one call. */
  private record BreakFault(BreakCall step, Duration limit) implements Fault {

    @Override
    public String name() {
      return "call from %s (%s), %s".formatted(target(), step.call().words(), step.way().heading());
    }

    @Override
    public String target() {
      return step.call().caller() + " to " + step.call().dependency();
    }

    @Override
    public ServiceFault.Group group() {
      return ServiceFault.Group.BROKEN_CALL;
    }

    @Override
    public List<WalkStep> steps() {
      return List.of(step);
    }

    @Override
    public List<WalkStep> undisturbed() {
      return List.of(
          new BreakCall(step.way(), step.call(), step.position(), 0, 1),
          new WalkStep.Wait(limit.toNanos()));
    }

    /** The latest calls of the same services count, except held replies and restarts. */
    @Override
    public List<Question> contributors(List<Question> served) {
      List<Question> all =
          served.stream()
              .filter(each -> each.fault() instanceof BreakFault && isQuick(each))
              .filter(each -> each.fault().target().equals(target()))
              .toList();
      return all.subList(Math.max(0, all.size() - MOST_EARLIER_CALLS), all.size());
    }

    /** The restart of the caller could repair what only the tests would see. */
    @Override
    public boolean endsBatch(Batch batch) {
      return step.restartsCaller() || !batch.faults().allMatch(Fault::hasFirstLook);
    }

    /** A write can be lost in one request and only late in another, so each must show its loss. */
    @Override
    public boolean vouchesFor(Fault other, Diagnosis finding) {
      return other instanceof BreakFault call
          && (finding.symptom() != Diagnosis.Symptom.CONFIRMS_A_LOST_WRITE
              || call.step.call().request().equals(step.call().request()));
    }
  }

  /** More broken calls than these leak enough to empty most pools. */
  private static final int MOST_EARLIER_CALLS = 40;

  /**
   * With the start of a stack, and a repeat on a fresh copy, a search then takes about ten minutes.
   */
  private static final Duration FOR_DROPS = Duration.ofMinutes(5);

  /** A held reply takes a minute, and each pair of services should get one. */
  private static final Duration OVERTIME_OF_HOLDS = Duration.ofMinutes(2);

  /**
   * Restarting a caller frees what it has leaked, which would hide the leak. The faults that need a
   * restart therefore run together, after the quick faults or from this time at the latest.
   */
  private static final Duration RESTARTS_FROM = Duration.ofMinutes(2);

  private static final Duration RESTARTS_UNTIL = RESTARTS_FROM.plusSeconds(90);

  /** Each unclear call costs copies, and tests that stumble once will do so again. */
  private static final int MOST_UNCLEAR = 3;

  /** Docker waits longer and longer before it starts a service that keeps crashing. */
  private static final int CRASHES_IN_A_ROW = 3;

  private final FirstLooks<BreakCall> looks;
  private final Duration limit;
  private final Consumer<Command> output;
  private final List<Question> questions = new ArrayList<>();
  private final Map<String, Integer> crashes = new HashMap<>();

  /** The kinds of calls that are to keep failing for a while. */
  private final Set<Call> retried = new HashSet<>();

  /** The services whose calls after a start are still unknown. */
  private final List<String> unlearned = new ArrayList<>();

  private Optional<List<CallMap.Entry>> entries = Optional.empty();
  private Optional<String> obstacle = Optional.empty();
  private boolean hasHiddenCalls;

  /** Whether the present copies have tests that flows have spoiled. Their calls must wait. */
  private final BooleanSupplier doFlowsJudge;

  /** The likeliest fault of each write. */
  private List<BreakCall> needed = List.of();

  private int learnedStarts;

  /** The requests whose calls are broken in a flow, which is much quicker than the tests. */
  private Set<Call.Request> withFlow = Set.of();

  /** The copy that takes the first looks. */
  private Optional<Copy> breaker = Optional.empty();

  CallQueue(
      TablePlan plan, RealStack stack, BooleanSupplier doFlowsJudge, Consumer<Command> output) {
    looks =
        new FirstLooks<>(
            plan.calls(stack), plan, FOR_DROPS, step -> CallOrder.writeOf(step.call()));
    limit = plan.recoveryLimit();
    this.doFlowsJudge = doFlowsJudge;
    this.output = output;
  }

  private static BreakCall stepOf(Question call) {
    return (BreakCall) call.fault().steps().get(0);
  }

  private static boolean isQuick(Question call) {
    return !stepOf(call).way().isLasting() && !stepOf(call).restartsCaller();
  }

  private void add(BreakCall step) {
    questions.add(new Question(new BreakFault(step, limit)));
  }

  private void note(String words) {
    output.accept(new Command.Note(words));
  }

  @Override
  public boolean hasWork(Situation now) {
    return nextLook().isPresent()
        || isLearningStart(now)
        || forFreshCopies(now).findAny().isPresent();
  }

  private static boolean isLearningStart(Situation now) {
    return now.jobs().anyMatch(Job.LearnStart.class::isInstance);
  }

  /** A call needs a fresh stack only if no restart of its caller makes it come again. */
  @Override
  public Stream<Job.Trial> forFreshCopies(Situation now) {
    boolean isBusy =
        isLearningStart(now)
            || questions.stream()
                .anyMatch(each -> startsStack(each) && each.isOpen() && !each.isSuspected());
    return questions.stream()
        .filter(each ->
            !isBusy
                && startsStack(each)
                && !each.hasBegun()
                && looks.admit(each, OVERTIME_OF_HOLDS))
        .filter(each -> !unlearned.contains(stepOf(each).call().caller()))
        .limit(1)
        .map(each -> each.trial(Kind.ALONE));
  }

  private static boolean startsStack(Question call) {
    return stepOf(call).startsStack();
  }

  /** A copy that waits for a lost write leaves the rest to another. */
  @Override
  public boolean wantsCopy(Situation now) {
    return breaker
            .filter(each -> each.state() != Copy.State.ENDING)
            .filter(each -> each.trial().filter(trial -> trial.question().isSuspected()).isEmpty())
            .isEmpty()
        && nextLook().isPresent();
  }

  /** One copy breaks the calls, and one repeats a suspicion. */
  @Override
  public int reservedCopies() {
    return nextLook().isPresent() ? 2 : 0;
  }

  @Override
  public boolean keeps(Copy copy) {
    return breaker.equals(Optional.of(copy)) && nextLook().isPresent();
  }

  @Override
  public Optional<Offer> offer(Copy copy, Situation now) {
    Optional<Job> look =
        breaker.equals(Optional.of(copy)) || wantsCopy(now) ? nextLook() : Optional.empty();
    if (look.isPresent() && (now.hasRoomFor(this) || now.isTurnOf(this))) {
      Rank rank = now.hasRoomFor(this) ? Rank.OWN_COPY : Rank.NEXT_QUESTION;
      return Optional.of(new Offer(rank, () -> take(look.get(), copy)));
    }
    return now.isTurnOf(this)
        ? nextHold().map(hold -> new Offer(Rank.NEXT_QUESTION, () -> hold))
        : Optional.empty();
  }

  private Job take(Job look, Copy copy) {
    breaker = Optional.of(copy);
    // A copy with a batch runs the tests instead, so the start stays unlearned for now.
    if (look instanceof Job.LearnStart start && copy.batch.isEmpty()) {
      unlearned.remove(start.service());
      learnedStarts++;
    }
    return look;
  }

  @Override
  public void use(Lessons lessons) {
    withFlow = lessons.sparesRuns() ? lessons.flows().requests() : Set.of();
  }

  @Override
  public void hear(Job job, CopyEvent news) {
    if (news instanceof CopyEvent.Learned learned && job instanceof Job.LearnCalls) {
      learned(learned.calls());
    } else if (news instanceof CopyEvent.LearnedStart start) {
      learnedStart(start.calls());
    }
  }

  @Override
  public void learn(Report report) {
    switch (report.job()) {
      case Job.LearnCalls _ when !report.isPass() -> failedToLearn(report.result());
      case Job.LearnStart start when !report.isPass() -> failedToLearn(start, report.result());
      case Job.Trial trial when trial.question().fault() instanceof BreakFault ->
          learn(trial, report);
      default -> {}
    }
  }

  @Override
  public void spend(long nanos, List<Job> running) {
    if (running.stream()
        .filter(job -> job.patience() == Patience.FIRST_LOOK && !job.isOverlap())
        .anyMatch(job -> prefersHolds() || !mostlyWaits(job))) {
      looks.spend(nanos);
    }
  }

  /** The few faults that last take no time from the budget of the quick ones. */
  private static boolean mostlyWaits(Job job) {
    return job.steps().getFirst() instanceof BreakCall step
        && (step.way().isLasting() || step.way() == CallFault.KEEP_FAILING);
  }

  @Override
  public void takeNoMore() {
    looks.stop();
  }

  private void learned(CallMap map) {
    if (entries.isPresent() || !looks.arePlanned() || doFlowsJudge.getAsBoolean()) {
      return;
    }
    entries = Optional.of(map.entries());
    obstacle = map.obstacle();
    map.remarks().forEach(this::note);
    unlearned.addAll(map.callers());
    noteObstacle();
    hasHiddenCalls = map.hidesCalls();
    List<BreakCall> steps = looks.choose(CallOrder.of(map));
    steps.forEach(this::add);
    needed = looks.needed(steps);
    if (!questions.isEmpty()) {
      output.accept(
          new Command.Say(
              "the tests cause %s between services, which Ordeal breaks one at a time"
                  .formatted(Phrases.count(map.entries().size(), "call"))));
    }
  }

  /** A write is missing if none of its calls was broken, although one could have been. */
  Evidence evidence() {
    if (looks.arePlanned() && (entries.isEmpty() || (hasHiddenCalls && obstacle.isPresent()))) {
      return new Evidence(List.of("any broken call"), 0);
    }
    return looks.evidence(
        "a broken call in",
        questions.stream()
            .filter(each ->
                each.hasBegun() && CallAttempts.of(each, stepOf(each), Set.of()).wasBroken())
            .map(CallQueue::stepOf)
            .toList(),
        unblocked().map(CallQueue::stepOf));
  }

  private void noteObstacle() {
    obstacle
        .filter(any -> unlearned.isEmpty())
        .ifPresent(why -> note("no call is broken, since " + why));
  }

  /** Hears the calls that a service makes only once. */
  private void learnedStart(List<CallMap.Entry> once) {
    List<BreakCall> steps = looks.chooseMore(CallOrder.ofStart(once), questions.size());
    Predicate<Call> comesAtStart =
        call ->
            once.stream().anyMatch(each -> each.call().with(Call.When.AT_FIRST_USE).equals(call));
    questions.removeIf(each -> !each.hasBegun() && comesAtStart.test(stepOf(each).call()));
    steps.forEach(this::add);
    entries =
        entries.map(all ->
            Stream.concat(
                    all.stream().filter(each -> !comesAtStart.test(each.call())),
                    once.stream()
                        .filter(each ->
                            steps.stream().anyMatch(step -> step.call().equals(each.call()))))
                .toList());
    obstacle = obstacle.filter(any -> steps.isEmpty());
    noteObstacle();
  }

  private void failedToLearn(Job.LearnStart job, RecoveryResult why) {
    note(
        "the calls that %s makes only once are not broken. %s"
            .formatted(job.service(), why.words()));
    noteObstacle();
  }

  /** Says why no call could be broken, although that was planned. */
  Optional<String> obstacle() {
    return obstacle;
  }

  /** Each takes two runs of the tests, and some a start. */
  @Override
  public Duration timeOfLooks(Baseline first) {
    Duration needed =
        Duration.ofNanos(2 * first.runNanos())
            .plusSeconds(1)
            .multipliedBy(waiting().count())
            .plus(
                first
                    .startLength()
                    .multipliedBy(
                        unlearned.size()
                            + waiting().filter(each -> stepOf(each).restartsCaller()).count()));
    long holds = waiting().filter(each -> stepOf(each).way().isLasting()).count();
    return looks.timeLeft(
        needed.plus(BrokenCall.HOLD.multipliedBy(holds)),
        holds > 0 ? OVERTIME_OF_HOLDS : Duration.ZERO);
  }

  private Stream<Question> waiting() {
    return unblocked()
        .filter(each -> !startsStack(each))
        .filter(each ->
            looks.admit(each, stepOf(each).way().isLasting() ? OVERTIME_OF_HOLDS : Duration.ZERO));
  }

  /** After a stuck stack or a lost item, each further call of those services would wait as long. */
  private Set<String> blockedPairs() {
    return failing()
        .filter(each ->
            each.report(Kind.SHARED)
                .map(look -> takesLong(look.result()))
                .orElse(each.isSuspected() && !hasFlow(each)))
        .map(each -> each.fault().target())
        .collect(Collectors.toSet());
  }

  private Stream<Question> failing() {
    return questions.stream().filter(each -> each.hasBegun() && !each.isSettledAs(Outcome::isPass));
  }

  /**
   * Returns the questions that can begin. A call is put off while another of its name waits for a
   * lost write, since it would occupy a further copy with the same wait.
   */
  private Stream<Question> unblocked() {
    Set<String> blocked = blockedPairs();
    Set<Call> waitedFor =
        failing()
            .filter(each -> each.isSuspected() && each.report(Kind.SHARED).isEmpty())
            .map(each -> stepOf(each).call().kind())
            .collect(Collectors.toSet());
    return questions.stream()
        .filter(each -> !each.hasBegun() && !blocked.contains(each.fault().target()))
        .filter(each -> !waitedFor.contains(stepOf(each).call().kind()));
  }

  private static boolean takesLong(RecoveryResult look) {
    return look.outcome() == Outcome.BROKEN
        || look.otherCause() == OtherCause.LEFTOVERS
        || look.wrongItems() > 0;
  }

  /** Returns the next job of the copy that takes first looks. */
  private Optional<Job> nextLook() {
    if (entries.isEmpty()) {
      return Optional.<Job>of(new Job.LearnCalls())
          .filter(any -> looks.arePlanned() && looks.goOn() && !doFlowsJudge.getAsBoolean());
    }
    Optional<Question> next =
        waiting()
            .min(
                Comparator.comparing((Question each) ->
                        crashes.getOrDefault(each.fault().target(), 0) >= CRASHES_IN_A_ROW)
                    .thenComparing(each -> !isNeeded(each))
                    .thenComparing(each -> stepOf(each).way() != CallFault.KEEP_FAILING)
                    .thenComparing(each -> stepOf(each).way().isLasting() != prefersHolds())
                    .thenComparing(each -> isQuick(each) == prefersRestarts())
                    .thenComparing(each -> !hasFlow(each))
                    .thenComparing(each -> isOfStart(each) != areStartsBehind()));
    boolean learnsFirst =
        looks.goOn()
            && looks.hasRoom(questions.size())
            && !unlearned.isEmpty()
            && next.filter(this::isNeeded).isEmpty()
            && (prefersRestarts() || next.filter(CallQueue::isQuick).isEmpty())
            && next.filter(each ->
                    isOfStart(each) || (stepOf(each).restartsCaller() && !areStartsBehind()))
                .isEmpty();
    return learnsFirst
        ? Optional.of(new Job.LearnStart(unlearned.get(0)))
        : next.map(each -> each.trial(Kind.SHARED));
  }

  private boolean hasFlow(Question call) {
    return stepOf(call).call().request().filter(withFlow::contains).isPresent();
  }

  private boolean isNeeded(Question call) {
    return needed.contains(stepOf(call));
  }

  private static boolean isOfStart(Question call) {
    return stepOf(call).call().when() == Call.When.AFTER_START;
  }

  /** The calls of starts take turns with the kills of callers. */
  private boolean areStartsBehind() {
    List<Question> begun =
        questions.stream()
            .filter(each -> each.hasBegun() && stepOf(each).restartsCaller())
            .toList();
    return 2 * (begun.stream().filter(CallQueue::isOfStart).count() + learnedStarts)
        <= begun.size() + learnedStarts;
  }

  /** Under a time limit, thousands of quick faults must not keep out the few held replies. */
  private boolean prefersHolds() {
    return looks.spent().compareTo(FOR_DROPS) >= 0;
  }

  private boolean prefersRestarts() {
    return looks.spent().compareTo(RESTARTS_FROM) >= 0
        && looks.spent().compareTo(RESTARTS_UNTIL) < 0;
  }

  /** Returns a job that mostly waits, and so can run beside that copy. */
  private Optional<Job> nextHold() {
    return waiting()
        .filter(each -> stepOf(each).way().isLasting())
        .findFirst()
        .map(each -> each.trial(Kind.SHARED));
  }

  /** Hears that a copy could not learn the calls. */
  private void failedToLearn(RecoveryResult why) {
    if (entries.isEmpty() && looks.arePlanned() && !doFlowsJudge.getAsBoolean()) {
      entries = Optional.of(List.of());
      hasHiddenCalls = true;
      String words = "no call is broken. " + why.words();
      looks.failedToLearn(words);
      note(words);
      obstacle = Optional.of(why.words().replaceFirst("\\.$", ""));
    }
  }

  /** Forgets a failure to learn the calls, so that a copy tries again. */
  @Override
  public Optional<String> beginAgain() {
    Optional<String> outdated = looks.beginAgain();
    if (outdated.isPresent()) {
      entries = Optional.empty();
      obstacle = Optional.empty();
    }
    return outdated;
  }

  /** Hears how the trial of a broken call has ended. */
  private void learn(Job.Trial trial, Report report) {
    if (report
        .finding()
        .filter(found -> found.symptom() == Diagnosis.Symptom.CRASHES)
        .isPresent()) {
      crashes.merge(trial.question().fault().target(), 1, Integer::sum);
    } else if (trial.kind() == Kind.SHARED
        && report.isPass()
        && report.finding().isEmpty()
        && looks.goOn()) {
      BreakCall step = stepOf(trial.question());
      if (report.result().details().brokenCalls() == 1 && step.resends() > 0) {
        add(CallOrder.inRuns(step));
      }
      // The caller has hidden the fault, perhaps with one retry.
      if (step.way() == CallFault.DROP_CALL
          && !step.restartsCaller()
          && report.result().passedInFault()
          && looks.hasRoom(questions.size())
          && retried.add(step.call().kind())) {
        add(CallOrder.lasting(step));
      }
    }
  }

  /** Hears that a question has its answer. */
  void settled() {
    if (looks.goOnWith(OVERTIME_OF_HOLDS)
        && questions.stream().filter(each -> each.isSettledAs(Outcome.UNCLEAR::equals)).count()
            >= MOST_UNCLEAR) {
      looks.stop();
      note(
          "no further call is broken, since the result was unclear for " + MOST_UNCLEAR + " calls");
    }
  }

  /** Returns each call with what breaking it has done so far. */
  List<CallRow> rows() {
    Set<String> blocked = blockedPairs();
    Map<Call, List<CallRow.Attempt>> byCall =
        questions.stream()
            .collect(
                Collectors.groupingBy(
                    each -> stepOf(each).call(),
                    Collectors.mapping(
                        each -> CallAttempts.of(each, stepOf(each), blocked),
                        Collectors.toList())));
    return entries.orElse(List.of()).stream()
        .map(entry ->
            new CallRow(
                    entry.call().request().map(Call.Request::words).orElse(""),
                    entry.position(),
                    entry.call().caller(),
                    entry.call().dependency(),
                    entry.call().isMadeOnce() ? entry.call().words() : entry.call().name(),
                    List.of())
                .with(byCall.getOrDefault(entry.call(), List.of())))
        .toList();
  }
}
