package dev.ordeal.recovery.check;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.recovery.ControlRule;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.Patience;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.calls.CallMap;
import dev.ordeal.recovery.calls.CallNames;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.flows.Flow;
import dev.ordeal.recovery.flows.Flows;
import dev.ordeal.recovery.flows.Lessons;
import dev.ordeal.recovery.flows.Users;
import dev.ordeal.recovery.overlaps.OverlapFate;
import dev.ordeal.recovery.overlaps.OverlapMap;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.walk.Call;
import dev.ordeal.runner.walk.WalkStep;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Learns the calls of one copy of a stack, and has a {@link CallBreaker} for each that is broken.
 */
final class CallSteps {
  private final RunningCopy copy;
  private final TestRuns runs;
  private final RunRecorder recorder;
  private final CallerRestarts restarts;
  private final SecondTries secondTries;
  private final Users users;
  private final Optional<Lessons> lessons;

  /** The flows that take the place of the tests when a call is broken. */
  private final Optional<Flows> inPlaceOfTests;

  private final Map<Call.Request, Optional<Requester>> requesters = new HashMap<>();
  private final Map<Flow, OverlapSteps> overlaps = new HashMap<>();
  private List<RecordedRun> steady = List.of();
  private Optional<CallMap> map = Optional.empty();
  private Optional<OverlapMap> requests = Optional.empty();
  private Optional<CallBreaker> latest = Optional.empty();
  private Optional<RecordedRun> checkingRun = Optional.empty();
  private int overlapHits;
  private boolean knowsAnswers;
  private boolean isJudged = true;

  CallSteps(InterruptibleCopy copy, TestRuns runs, FaultMoments moments, FlowSource flows) {
    this.copy = copy;
    this.runs = runs;
    users = flows.users();
    lessons = flows.lessons();
    inPlaceOfTests =
        lessons.filter(any -> flows.spareRuns() || flows.haveSpoiledTests()).map(Lessons::flows);
    recorder = runs.recorder(lessons.map(Lessons::names).orElseGet(CallNames::new));
    restarts = new CallerRestarts(copy, recorder, runs, moments);
    secondTries =
        new SecondTries(
            copy, recorder, users, lessons.map(each -> each.flows().readBacks()).orElse(List.of()));
  }

  /**
   * Learns the calls from three runs of the tests, unless that is done. The first run shows which
   * parts of paths are constant, and the other two which calls are.
   */
  CallMap learn() {
    if (map.isPresent()) {
      return map.get();
    }
    attach();
    steady = inPlaceOfTests.isPresent() ? lessons.orElseThrow().runs() : recordThree();
    CallMap seen = CallMap.of(steady.get(1), steady.get(2));
    Optional<String> blindSpot = recorder.blindSpot();
    if (seen.entries().isEmpty() && blindSpot.isPresent()) {
      throw unclear(Phrases.capitalized(blindSpot.get()));
    }
    try {
      recorder.resender().open(steady.get(2));
    } catch (EnvironmentException e) {
      throw unclear("Ordeal cannot send the requests of the tests again: " + e.getMessage());
    }
    List<RecordedRun> ofFlows = lessons.map(Lessons::runs).orElse(steady);
    requests =
        Optional.of(
            OverlapMap.of(
                    ofFlows.get(1),
                    ofFlows.get(2),
                    recorder.resender().mode(),
                    lessons.map(each -> each.flows().sequels()).orElse(Map.of()),
                    runs.baseline().runNanos())
                .withContested(lessons.map(each -> each.flows().contested()).orElse(Set.of())));
    map = Optional.of(blindSpot.map(seen::withRemark).orElse(seen).withFirstUse(ofFlows));
    return map.get();
  }

  private List<RecordedRun> recordThree() {
    RecordedRun first = record();
    recorder.names().endLearning();
    return Stream.concat(Stream.of(first), learnAnswers().stream()).toList();
  }

  private List<RecordedRun> learnAnswers() {
    List<RecordedRun> both = List.of(record(), record());
    both.forEach(recorder.usual()::learn);
    knowsAnswers = true;
    return both;
  }

  /** Returns the tests, once their usual answers on this copy are known. */
  private Requester tests() {
    if (!knowsAnswers) {
      learnAnswers();
    }
    return recorder;
  }

  /** Restarts a service, and returns the calls that it then makes only once. */
  List<CallMap.Entry> learnStart(String service) {
    learn();
    RunRecorder.Ended ended = restarts.restart(service, Optional.empty());
    recorder.end(ended.run());
    if (!ended.tests().isGood()) {
      throw unclear(
          "The tests failed after a restart of %s: %s".formatted(service, ended.tests().problem()));
    }
    return CallMap.madeOnce(service, ended.run(), steady);
  }

  private static NoVerdict unclear(String why) {
    return new NoVerdict(RecoveryResult.of(Outcome.UNCLEAR, why + "."));
  }

  private void attach() {
    Optional<String> problem = recorder.attach();
    if (problem.isPresent()) {
      throw unclear("Ordeal cannot see the calls between the services: " + problem.get());
    }
  }

  private RecordedRun record() {
    attach();
    // A single failure is chance or flaky tests, which the copy without faults will tell apart.
    for (int failed = 1; ; failed++) {
      RunRecorder.Ended ended = recorder.runPlainly();
      if (ended.tests().isGood()) {
        return ended.run();
      } else if (failed == ControlRule.LASTING) {
        throw unclear(
            "The tests failed while their calls were watched: " + ended.tests().problem());
      }
    }
  }

  /**
   * Breaks a call.
   *
   * @param isThorough whether no further trial will have the tests judge it
   */
  void take(
      WalkStep.BreakCall step,
      Patience patience,
      Duration effectLimit,
      boolean isThorough,
      Consumer<CopyEvent> events) {
    // Only the tests can say which reads must work at once.
    Requester first =
        step.call()
            .request()
            .filter(any ->
                (inPlaceOfTests.isPresent() || step.runs() == 0)
                    && step.way() != CallFault.DELAY_PUSH)
            .flatMap(request -> requesters.computeIfAbsent(request, this::requesterOf))
            .orElseGet(this::tests);
    if (isThorough) {
      tests(); // After the fault, they may no longer pass.
    }
    CallBreaker breaker =
        new CallBreaker(
            copy,
            recorder,
            restarts,
            secondTries,
            map.orElseThrow(),
            step,
            patience,
            effectLimit,
            events);
    latest = Optional.of(breaker);
    isJudged = false;
    breaker.breakCall(first, this::tests, isThorough);
  }

  private Optional<Requester> requesterOf(Call.Request request) {
    return lessons
        .flatMap(each -> each.flows().showing(request))
        .flatMap(flow -> FlowRequester.of(copy, recorder, users, flow));
  }

  OverlapMap requests() {
    return requests.orElseThrow();
  }

  /**
   * Takes an overlap.
   *
   * @param runsTests whether the tests must pass after it, unless it has done harm
   */
  OverlapSteps.Ended take(WalkStep.Overlap step, int tries, boolean runsTests) {
    latest = Optional.empty();
    Optional<OverlapSteps> steps =
        lessons
            .flatMap(each -> each.flows().around(step.request()))
            .filter(any -> requests().find(step.request()).isPresent())
            .map(flow ->
                overlaps.computeIfAbsent(
                    flow,
                    any ->
                        new OverlapSteps(
                            copy, recorder, runs.baseline(), requests(), users, flow)));
    OverlapSteps.Ended ended =
        steps.map(each -> each.take(step, tries)).orElseGet(() -> OverlapSteps.notMet(requests()));
    overlapHits = steps.map(OverlapSteps::hits).orElse(0);
    Optional<Observation> failed =
        Optional.of(runs)
            .filter(any -> runsTests && ended.finding().isEmpty() && !ended.fate().spoilsCopy())
            .map(TestRuns::run)
            .filter(run -> !run.isGood() && !runs.passAgain());
    return failed
        .map(run ->
            OverlapSteps.without(
                OverlapFate.LEFT_DATA,
                "The tests no longer pass since a copy of %s was sent: %s."
                    .formatted(step.request().words(), run.problem())))
        .orElse(ended);
  }

  int hits() {
    return latest.map(CallBreaker::hits).orElse(overlapHits);
  }

  /** Returns the latest step, unless the stack has been judged since. */
  Optional<CallBreaker> unjudged() {
    return latest.filter(any -> !isJudged);
  }

  void markJudged() {
    isJudged = true;
  }

  /** Hears that a run of the tests is about to check the stack. */
  void checking() {
    checkingRun = Optional.of(recorder.listen());
  }

  /** Learns from that run, since answers change with time. */
  void checked(Observation run) {
    recorder.flush();
    checkingRun.filter(any -> run.isGood()).ifPresent(recorder.usual()::learn);
  }
}
