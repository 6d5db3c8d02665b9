package dev.ordeal.recovery.table;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.RealStack;
import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.recovery.Baseline;
import dev.ordeal.recovery.EgressNotes;
import dev.ordeal.recovery.TrafficNote;
import dev.ordeal.recovery.flows.Flows;
import dev.ordeal.recovery.flows.Lessons;
import dev.ordeal.report.search.CallRow;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.OverlapRow;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.OtherCause;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.cells.RecoveryTrials;
import dev.ordeal.runner.cells.RecoveryTrials.Cell;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.cells.TrafficMode;
import dev.ordeal.runner.walk.WalkStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** What a {@link TableMachine} has found so far: its table, its calls, and its notes. */
public final class TableResults {
  private static final int MOST_HOSTS = 5;

  private final TablePlan plan;
  private final TablePlanner planner;
  private final CallQueue calls;
  private final OverlapQueue overlaps;
  private final RealStack.Copies copies;
  private final BooleanSupplier doFlowsJudge;
  private final Consumer<Command> output;
  private final Set<String> notes = new LinkedHashSet<>();
  private final Set<String> said = new HashSet<>();

  /** What the copies have said of their traffic since the table began, and the notes on that. */
  private final List<TrafficNote> traffic = new ArrayList<>();

  private final Set<String> trafficNotes = new HashSet<>();

  /** Those of them that matter only if the traffic can reach something outside of the copies. */
  private final Set<String> notesOfReach = new HashSet<>();

  private boolean sharesResources;

  /** The lessons whose flows the page lists. */
  private Optional<Lessons> shown = Optional.empty();

  private Duration guessOfLook = Duration.ZERO;
  private Optional<TrafficNote> saidTraffic = Optional.empty();
  private RecoveryTrials trials = new RecoveryTrials(List.of(), List.of(), List.of());
  private RecoveryTally tally = new RecoveryTally(trials, /* isReal= */ true);

  TableResults(
      TablePlan plan,
      TablePlanner planner,
      CallQueue calls,
      OverlapQueue overlaps,
      RealStack.Copies copies,
      BooleanSupplier doFlowsJudge,
      Consumer<Command> output) {
    this.plan = plan;
    this.planner = planner;
    this.calls = calls;
    this.overlaps = overlaps;
    this.copies = copies;
    this.doFlowsJudge = doFlowsJudge;
    this.output = output;
  }

  /** Begins the table of a stack, with the answers that the planner has kept. */
  void plan(RealStack stack) {
    traffic.clear();
    sharesResources = stack.host().flatMap(HostAccess::shared).isPresent();
    notes.removeAll(trafficNotes);
    planWithOutside(plan.table(stack), stack);
  }

  private void planWithOutside(RecoveryTrials inside, RealStack stack) {
    List<Cell> outside = plan.outside(stack, copies.egress().used());
    RecoveryTrials table = inside.with(outside.stream().limit(MOST_HOSTS).toList());
    if (outside.size() > MOST_HOSTS) {
      note(
          "the table has rows for only %s of the %s hosts outside"
              .formatted(MOST_HOSTS, outside.size()));
    }
    plan(table, plan.order(table, stack));
  }

  private void plan(RecoveryTrials table, List<Cell> order) {
    trials = table;
    planner.plan(
        table,
        order.stream()
            .filter(cell ->
                !doFlowsJudge.getAsBoolean()
                    || cell.fault() == ServiceFault.KILL
                    || cell.fault().isOfOneReplica())
            .toList());
    tally = new RecoveryTally(table, /* isReal= */ true);
    settled().filter(this::counts).forEach(this::count);
  }

  /** Returns the steps of all faults that a copy may get while it runs. */
  List<WalkStep> faults() {
    return trials.ofRunningStack().isEmpty()
        ? List.of(new WalkStep.AwaitSuite())
        : trials.inTurn(trials.ofRunningStack());
  }

  void note(String words) {
    notes.add(words);
    say(words);
  }

  void withdraw(String note) {
    notes.remove(note);
  }

  /** A table that begins again says only what has changed. */
  private void say(String note) {
    if (said.add(note)) {
      output.accept(new Command.Say("note: " + note));
    }
  }

  private void noteOfTraffic(String words) {
    trafficNotes.add(words);
    note(words);
  }

  private void noteOfReach(String words) {
    trafficNotes.add(words);
    notesOfReach.add(words);
    notes.add(words);
    if (!isContained()) {
      say(words);
    }
  }

  /** Returns whether nothing that the copies do can reach the user's data or another host. */
  private boolean isContained() {
    return !sharesResources && new EgressNotes(copies.egress()).isUsual();
  }

  /** Each copy measures its own traffic, and the first speaks for all unless another has none. */
  void sends(TrafficNote begun) {
    if (traffic.stream().noneMatch(each -> each.hasRequests() == begun.hasRequests())) {
      if (saidTraffic
          .filter(before ->
              before.hasRequests()
                  && before.fallback().equals(begun.fallback())
                  && begun.hasRequests())
          .isPresent()) {
        said.add(begun.words()); // Only its measured rate is new.
      }
      saidTraffic = Optional.of(begun);
      if (begun.hasRequests()) {
        noteOfReach(begun.words());
      } else {
        noteOfTraffic(begun.words());
      }
    }
    traffic.add(begun);
  }

  /** Notes how many requests have flows. The screen says so only if none has. */
  void taught(Lessons lessons) {
    // The flows that write say more than the reads that follow them.
    if (shown.filter(Lessons::spoilsTests).isPresent()) {
      return;
    }
    shown.map(Lessons::flows).map(Flows::words).ifPresent(notes::remove);
    shown = Optional.of(lessons);
    notes.add(lessons.flows().words());
    if (lessons.flows().byStep().isEmpty()) {
      say(lessons.flows().words());
    }
    if (lessons.spoilsTests()) {
      note(Lessons.OF_SPOILED_TESTS);
    }
  }

  /** Returns those of its notes that only the page shows, since nearly every search has them. */
  public Set<String> usualNotes() {
    Set<String> usual = new HashSet<>(notesOnRequests());
    shown
        .map(Lessons::flows)
        .filter(flows -> !flows.byStep().isEmpty())
        .map(Flows::words)
        .ifPresent(usual::add);
    if (isContained()) {
      usual.addAll(notesOfReach);
    }
    return usual;
  }

  private List<String> notesOnRequests() {
    return shown.map(Lessons::flows).stream()
        .flatMap(each ->
            Stream.concat(
                each.reasons().stream(),
                Stream.of(each.unreadWrites())
                    .filter(names -> !names.isEmpty())
                    .map(names ->
                        "not read back, so that no cell shows whether they can be lost: "
                            + String.join(", ", names))))
        .toList();
  }

  public boolean hasRequests() {
    return traffic.stream().anyMatch(TrafficNote::hasRequests);
  }

  Optional<TrafficMode> milderTraffic() {
    return traffic.stream().flatMap(each -> each.fallback().stream()).findFirst();
  }

  /** Says what can leave the stack, once its tests have passed on the first copy. */
  void started(Baseline baseline, Setup setup) {
    // A look takes two runs, and the copies take turns at the tests.
    guessOfLook = Duration.ofNanos(8 * baseline.runNanos()).plusSeconds(2);
    planWithOutside(trials, setup.stack());
    noteOfReach(new EgressNotes(copies.egress()).beforeFaults(setup.traffic()));
    copies.leftBehind().forEach(this::say);
  }

  void settled(Question question) {
    RecoveryResult result = question.answer().orElseThrow().result();
    if (result.outcome().isUnfit()) {
      notes.add(question.fault().name() + " has no verdict. " + result.words());
    }
    planner
        .alike(question)
        .filter(each -> each.equals(question) || each.isFirstStart())
        .filter(each -> each.answer().isPresent() && counts(each))
        .sorted(Comparator.comparing(each -> each.isSettledAs(Outcome::isPass)))
        .forEach(each -> count(each).map(Command.Fill::new).ifPresent(output));
  }

  /**
   * A first start has a trial for each moment, and is not called ok before the last. Flows alone
   * pass no cell.
   */
  private boolean counts(Question settled) {
    return !settled.isSettledAs(Outcome::isPass)
        || (!doFlowsJudge.getAsBoolean() && planner.isCellComplete(settled));
  }

  /** Counts the first starts whose further moments the search has not come to. */
  void countAll() {
    planner.takeNoMore();
    settled().filter(this::counts).forEach(this::count);
  }

  private Optional<RecoveryCell> count(Question question) {
    Question.Answer answer = question.answer().orElseThrow();
    return question
        .fault()
        .cell()
        .flatMap(cell ->
            tally.add(trials.cells().indexOf(cell), answer.result(), answer.trial().tookEffect()));
  }

  /** Hears why the tests can judge no fault. That ends the search. */
  void endUnfit(RecoveryResult why, boolean hasStarted) {
    RecoveryResult result =
        why.outcome() == Outcome.UNUSABLE_TESTS && why.otherCause() == OtherCause.NONE
            ? copies.hindrances().stream()
                .reduce(why, RecoveryResult::withSentence, (one, two) -> two)
            : why;
    Optional<Cell> present =
        Stream.of(planner.open(), planner.waiting(), planner.all())
            .flatMap(some -> some)
            .flatMap(each -> each.fault().cell().stream())
            .findFirst()
            .filter(any -> hasStarted && why.otherCause() != OtherCause.FLAKY_TESTS);
    present.ifPresentOrElse(
        cell -> tally.add(trials.cells().indexOf(cell), result, false),
        () -> tally.addFailedStart(result.words()));
  }

  /** Returns the questions that have their answers. */
  public Stream<Question> settled() {
    return planner.all().filter(each -> each.answer().isPresent());
  }

  /** Returns a trial of each failure that is suspected, and has no answer. */
  public List<Job.Trial> unconfirmed() {
    Set<String> causes = new HashSet<>();
    return suspected()
        .filter(each ->
            causes.add(each.likelyDiagnosis().map(Diagnosis::group).orElse(each.fault().name())))
        .map(each -> each.trial(Job.Kind.ALONE))
        .toList();
  }

  private Stream<Question> suspected() {
    return planner.all().filter(each -> each.openSuspicion().isPresent());
  }

  public RecoveryTally tally() {
    return tally;
  }

  /** Returns the table, with the cells that have failed so far and are not decided. */
  public List<RecoveryCell> cells() {
    List<RecoveryCell> suspected = new ArrayList<>();
    for (Question each : suspected().toList()) {
      each.fault()
          .cell()
          .map(cell ->
              new RecoveryCell(
                  cell.service().name(),
                  cell.column(),
                  RecoveryCell.State.SUSPECTED,
                  0,
                  "Not confirmed so far: " + each.openSuspicion().orElseThrow()))
          .ifPresent(suspected::add);
    }
    return RecoveryCell.merged(tally.table().cells(), suspected);
  }

  public List<CallRow> calls() {
    return calls.rows();
  }

  public List<OverlapRow> overlaps() {
    return overlaps.rows();
  }

  /** Names the trials beside the cells that a pass needs, and that the search has not had. */
  public List<String> untried() {
    return Stream.concat(
            untriedWrites().stream(),
            Stream.of("the check that the tests can fail").filter(any -> planner.needsStopAll()))
        .toList();
  }

  private List<String> untriedWrites() {
    return Stream.concat(
            calls.evidence().missing().stream(), overlaps.evidence().missing().stream())
        .toList();
  }

  /** Says how much time would do for the writes, unless no call can be broken at all. */
  public Optional<String> shortfall(Duration took) {
    List<String> untried = untriedWrites();
    if (untried.isEmpty() || whyNoCalls().isPresent() || overlaps.haveFailedToLearn()) {
      return Optional.empty();
    }
    Duration more =
        Collections.max(
            List.of(
                calls.evidence().timeLeft(took, guessOfLook),
                overlaps.evidence().timeLeft(took, guessOfLook)));
    int named = Math.min(3, untried.size());
    return Optional.of(
        "A pass needs the likeliest broken call and overlap of each write, but the search has not tried %s. At this pace, --time-limit %sm would do%s."
            .formatted(
                Phrases.joined(untried.subList(0, named), untried.size() - named),
                took.plus(more).toMinutes() + 2,
                plan.most() == Long.MAX_VALUE ? "" : ", without --seeds"));
  }

  /** Says why no call could be broken, although that was planned. */
  public Optional<String> whyNoCalls() {
    return calls.obstacle();
  }

  public List<String> notes() {
    return Stream.of(notes, notesOnRequests(), planner.otherFailures())
        .flatMap(Collection::stream)
        .toList();
  }
}
