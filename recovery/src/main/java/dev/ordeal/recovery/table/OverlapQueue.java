package dev.ordeal.recovery.table;

import dev.ordeal.environments.RealStack;
import dev.ordeal.recovery.Baseline;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.Patience;
import dev.ordeal.recovery.flows.Lessons;
import dev.ordeal.recovery.overlaps.OverlapFate;
import dev.ordeal.recovery.overlaps.OverlapMap;
import dev.ordeal.recovery.overlaps.OverlapOrder;
import dev.ordeal.report.search.CallRow.State;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.OverlapRow;
import dev.ordeal.report.search.OverlapTable;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.walk.Call;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkStep.Overlap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ways in which requests can overlap, and the order and time in which they get a first look.
 */
final class OverlapQueue implements QuestionQueue {

  /** One way in which the copy of a request overlaps others. */
  private record OverlapFault(Overlap step) implements Fault {

    @Override
    public String name() {
      return "overlap of %s with %s"
          .formatted(
              target(),
              step.isTwin()
                  ? (step.isOfAnotherUser() ? "the same request from another user" : "its copy")
                  : step.until().words());
    }

    @Override
    public String target() {
      return step.request().words();
    }

    @Override
    public ServiceFault.Group group() {
      return ServiceFault.Group.OVERLAP;
    }

    @Override
    public List<WalkStep> steps() {
      return List.of(step);
    }

    @Override
    public List<WalkStep> undisturbed() {
      return steps();
    }

    @Override
    public boolean repeatsItself() {
      return true;
    }

    @Override
    public List<Question> contributors(List<Question> served) {
      return List.of();
    }

    @Override
    public boolean endsBatch(Batch batch) {
      return !batch.faults().allMatch(Fault::hasFirstLook);
    }
  }

  private static final Duration BUDGET = Duration.ofMinutes(4);

  /** Each copy on which the tests no longer pass costs a start. */
  private static final int MOST_SPOILED = 2;

  /** A busy machine may also delay a copy, but not this often. */
  private static final int MOST_QUEUED = 3;

  private final FirstLooks<Overlap> looks;
  private final Consumer<Command> output;
  private final List<Overlap> waiting = new ArrayList<>();
  private final List<Question> questions = new ArrayList<>();
  private final Map<Question, OverlapFate> fates = new HashMap<>();
  private final List<Overlap> leftOut = new ArrayList<>();

  private Optional<OverlapMap> map = Optional.empty();

  /** The copy that takes the first looks. It has had no fault, which could cause an error. */
  private Optional<Copy> overlapper = Optional.empty();

  OverlapQueue(TablePlan plan, RealStack stack, Consumer<Command> output) {
    looks = new FirstLooks<>(plan.overlaps(stack), plan, BUDGET, this::writeOf);
    this.output = output;
  }

  private static Overlap stepOf(Question overlap) {
    return (Overlap) overlap.fault().steps().get(0);
  }

  private void note(String words) {
    output.accept(new Command.Note(words));
  }

  @Override
  public boolean wantsCopy(Situation now) {
    return overlapper.filter(each -> each.state() != Copy.State.ENDING).isEmpty()
        && hasLooks()
        && (now.hasRoomFor(this) || now.isTurnOf(this));
  }

  @Override
  public Optional<Offer> offer(Copy copy, Situation now) {
    boolean isOwn = overlapper.equals(Optional.of(copy));
    if (!(isOwn ? hasLooks() : copy.served().isEmpty() && wantsCopy(now))
        || now.before(this).anyMatch(kind -> kind.keeps(copy))) {
      return Optional.empty();
    }
    Rank rank = isOwn && now.hasRoomFor(this) ? Rank.OWN_COPY : Rank.BEFORE_ANY_FAULT;
    return Optional.of(new Offer(rank, () -> take(copy)));
  }

  /** On the control, the findings of overlaps come before any other copy has started. */
  @Override
  public Optional<Job> takeWithoutFault(Copy control) {
    return hasLooks() ? Optional.of(take(control)) : Optional.empty();
  }

  /** If flows spoil the tests, the cells and the calls wait for the end of the overlaps. */
  @Override
  public void use(Lessons lessons) {
    if (lessons.spoilsTests()) {
      looks.keepToBudget();
    }
  }

  @Override
  public void hear(Job job, CopyEvent news) {
    if (news instanceof CopyEvent.Learned learned && job instanceof Job.LearnCalls) {
      learned(learned.requests());
    } else if (news instanceof CopyEvent.Overlapped ended
        && job instanceof Job.Trial trial
        && trial.kind() == Job.Kind.SHARED) {
      learn(trial.question(), ended);
    }
  }

  @Override
  public void learn(Report report) {
    if (report.job() instanceof Job.LearnCalls && !report.isPass()) {
      failedToLearn(report.result());
    }
  }

  @Override
  public void spend(long nanos, List<Job> running) {
    if (running.stream()
        .anyMatch(job -> job.patience() == Patience.FIRST_LOOK && job.isOverlap())) {
      looks.spend(nanos);
    }
  }

  @Override
  public void takeNoMore() {
    looks.stop();
  }

  private void learned(OverlapMap requests) {
    if (map.isEmpty() && looks.arePlanned()) {
      map = Optional.of(requests);
      requests.remark().ifPresent(this::note);
      waiting.addAll(looks.choose(OverlapOrder.of(requests)));
    }
  }

  private Optional<Call.Request> writeOf(Overlap step) {
    return map.flatMap(all -> all.find(step.request()))
        .filter(request -> !request.isRead())
        .map(OverlapMap.Entry::name);
  }

  /** A write is missing if none of its overlaps has a verdict, although one could have had. */
  Evidence evidence() {
    if (looks.arePlanned() && (map.isEmpty() || looks.haveFailedToLearn())) {
      return new Evidence(List.of("any overlap"), 0);
    }
    return looks.evidence(
        "an overlap of",
        questions.stream().filter(each -> row(each).tried() > 0).map(OverlapQueue::stepOf).toList(),
        Stream.concat(
            waiting.stream(),
            questions.stream().filter(each -> !each.hasBegun()).map(OverlapQueue::stepOf)));
  }

  /** Hears that a copy could not learn the calls. */
  private void failedToLearn(RecoveryResult why) {
    if (map.isEmpty() && looks.arePlanned()) {
      String words = "no requests are overlapped. " + why.words();
      looks.failedToLearn(words);
      learned(new OverlapMap(List.of(), Optional.of(words)));
    }
  }

  /** Forgets a failure to learn the calls, so that a copy tries again. */
  @Override
  public Optional<String> beginAgain() {
    Optional<String> outdated = looks.beginAgain();
    map = map.filter(any -> outdated.isEmpty());
    return outdated;
  }

  boolean haveFailedToLearn() {
    return looks.haveFailedToLearn();
  }

  /** Each takes about two runs of the tests. */
  @Override
  public Duration timeOfLooks(Baseline first) {
    Duration needed = Duration.ofNanos(2 * first.runNanos()).multipliedBy(waiting.size());
    return looks.timeLeft(needed, Duration.ZERO);
  }

  @Override
  public boolean hasWork(Situation now) {
    return hasLooks();
  }

  private boolean hasLooks() {
    return unbegun().isPresent()
        || (looks.goOn() && looks.arePlanned() && (map.isEmpty() || !waiting.isEmpty()));
  }

  /** A table that has begun again has forgotten the questions that were open. */
  private Optional<Question> unbegun() {
    return questions.stream()
        .filter(each -> !each.hasBegun() && looks.admit(each, Duration.ZERO))
        .findFirst();
  }

  private Job take(Copy copy) {
    overlapper = Optional.of(copy);
    if (map.isEmpty()) {
      return new Job.LearnCalls();
    }
    if (unbegun().isEmpty()) {
      questions.add(new Question(new OverlapFault(waiting.removeFirst())));
    }
    return unbegun().orElseThrow().trial(Job.Kind.SHARED);
  }

  /**
   * Hears what has become of a first look, and drops the overlaps that would only show the same.
   */
  private void learn(Question question, CopyEvent.Overlapped ended) {
    fates.put(question, ended.fate());
    Overlap step = stepOf(question);
    Predicate<Overlap> isOfRequest = each -> each.request().name().equals(step.request().name());
    switch (ended.fate()) {
      case SOUND ->
          ended
              .waiting()
              .filter(any -> !step.isLate())
              .ifPresent(request -> sendLater(step, request));
      // A copy that is held longer also overlaps its original, and one cache serves many requests.
      case HARMFUL ->
          waiting.removeIf(
              step.isTwin()
                  ? isOfRequest
                  : each -> !each.isTwin() && (isOfRequest.test(each) || hasSameRead(each, step)));
      case ONE_TIME_TOKEN -> {
        leaveOut(isOfRequest);
        note("requests with a token that is valid only once are not overlapped");
      }
      case LEFT_DATA, STUCK -> {
        long spoiled = fates.values().stream().filter(OverlapFate::spoilsCopy).count();
        leaveOut(spoiled < MOST_SPOILED ? isOfRequest : any -> true);
        if (ended.fate() == OverlapFate.LEFT_DATA) {
          note(
              "some overlaps are left out, since the tests no longer passed after a request had been sent twice");
        }
      }
      case QUEUED -> {
        if (fates.values().stream().noneMatch(OverlapFate::hasVerdict)
            && (waiting.isEmpty()
                || Collections.frequency(fates.values(), OverlapFate.QUEUED) >= MOST_QUEUED)) {
          leaveOut(any -> true);
          note("no requests are overlapped, since the service serves only one at a time");
        }
      }
      case NOT_MET, SEEN_ONCE -> {}
    }
  }

  /**
   * A request has waited for the held copy, as it does on a connection that both share. So that
   * copy can meet a later write only if it is sent just before it.
   */
  private void sendLater(Overlap step, Call.Request waited) {
    List<Call.Request> later =
        map.orElseThrow().from(step.request()).stream()
            .dropWhile(name -> !name.equals(waited))
            .toList();
    if (later.indexOf(step.until()) > 0) {
      waiting.add(0, step);
    }
    waiting.replaceAll(each ->
        each.call().equals(step.call()) && later.indexOf(each.until()) > 0
            ? new Overlap(each.call(), each.until(), /* isLate= */ true)
            : each);
  }

  private static boolean hasSameRead(Overlap one, Overlap other) {
    return one.call().name().contains(" ") && one.call().kind().equals(other.call().kind());
  }

  private void leaveOut(Predicate<Overlap> which) {
    waiting.stream().filter(which).forEach(leftOut::add);
    waiting.removeIf(which);
    looks.ruleOut(which);
  }

  /** Returns each request with what its overlaps have shown so far. */
  List<OverlapRow> rows() {
    return OverlapTable.merged(
            map.stream()
                .flatMap(all -> all.entries().stream())
                .map(entry -> row(entry.name(), 0, 0, State.LEFT_OUT, List.of()))
                .toList(),
            Stream.concat(
                    questions.stream().map(this::row),
                    Stream.concat(waiting.stream(), leftOut.stream())
                        .collect(Collectors.groupingBy(Overlap::request, Collectors.counting()))
                        .entrySet()
                        .stream()
                        .map(rest ->
                            row(rest.getKey(), 0, rest.getValue(), State.LEFT_OUT, List.of())))
                .toList())
        .stream()
        .filter(row -> row.tried() + row.leftOut() > 0)
        .toList();
  }

  private static OverlapRow row(
      Call.Request request, long tried, long leftOut, State state, List<String> findings) {
    return new OverlapRow(
        request.words(),
        tried,
        leftOut,
        findings.stream().map(words -> new OverlapRow.Finding(state, words)).toList());
  }

  private OverlapRow row(Question question) {
    Call.Request request = stepOf(question).request();
    Optional<Report> look = question.report(Job.Kind.SHARED);
    OverlapFate fate = fates.getOrDefault(question, OverlapFate.NOT_MET);
    if (look.isEmpty() && question.openSuspicion().isPresent()) {
      String words = question.fault().name() + ": " + question.openSuspicion().get();
      return row(request, 0, 1, State.SUSPECTED, List.of(words));
    }
    if (look.isEmpty() || !(fate.hasVerdict() || fate == OverlapFate.STUCK)) {
      return row(request, 0, 1, State.LEFT_OUT, List.of());
    }
    Optional<RecoveryResult> answer = question.answer().map(Question.Answer::result);
    if (fate == OverlapFate.SOUND && question.isSettledAs(RecoveryResult.Outcome.UNCLEAR::equals)) {
      return row(request, 1, 0, State.UNCLEAR, List.of(answer.orElseThrow().words()));
    }
    if (fate != OverlapFate.HARMFUL) {
      return row(
          request,
          1,
          0,
          fate == OverlapFate.STUCK ? State.UNCLEAR : State.NOT_CONFIRMED,
          fate == OverlapFate.SOUND
              ? List.of()
              : List.of(question.fault().name() + ". " + look.get().result().words()));
    }
    State state =
        answer
            .map(each ->
                each.outcome().isFailure()
                    ? State.FAILED
                    : each.outcome().isPass() ? State.WARNING : State.UNCLEAR)
            .orElse(State.SUSPECTED);
    return row(request, 1, 0, state, look.get().finding().map(Diagnosis::title).stream().toList());
  }
}
