package dev.ordeal.recovery.check;

import dev.ordeal.environments.Containers;
import dev.ordeal.environments.Pods;
import dev.ordeal.environments.SimulatedPrograms;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.ServicesTarget.Service;
import dev.ordeal.recovery.ActionRun;
import dev.ordeal.recovery.BrokenCall;
import dev.ordeal.recovery.CheckEvidence;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.FailedRun;
import dev.ordeal.recovery.FaultTimeline;
import dev.ordeal.recovery.GracefulStops;
import dev.ordeal.recovery.ItemLedger;
import dev.ordeal.recovery.NewErrors;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.OutcomeRule;
import dev.ordeal.recovery.Outcomes;
import dev.ordeal.recovery.RecoveryRule;
import dev.ordeal.recovery.Rule;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.Warnings;
import dev.ordeal.recovery.WriteCount;
import dev.ordeal.recovery.overlaps.Harm;
import dev.ordeal.recovery.overlaps.OverlapFinding;
import dev.ordeal.recovery.traffic.CopyTraffic;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.runner.cells.DiscardedFiles;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.workload.settings.Settings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects what each check of a copy sees. It has the {@link OutcomeRule} judge that, and adds the
 * details that explain the outcome.
 */
final class RecoveryEvidence {
  private static final int KILLED = 137;

  /** How long a command may need to connect. In the simulator, its start takes no time. */
  private static final long REAL_HEAD_START = 500_000_000L;

  private static final long SIMULATED_HEAD_START = 20_000_000L;

  /** Most stacks recover sooner, and so are spared a look at their network. */
  private static final long LASTING_NANOS = 15_000_000_000L;

  /** A line that is logged later than this after an action may come from a timer. */
  private static final long TRACES_NANOS = 10_000_000_000L;

  /** A start that has failed after a fault of a service, with the last error that Ordeal saw. */
  record FailedStart(String service, String fault, long faultNanos, String problem) {}

  /** What one check has seen. */
  private final class Seen {
    final FaultTimeline timeline = new FaultTimeline(copy.target());
    final GracefulStops stops =
        new GracefulStops(
            containers instanceof SimulatedPrograms ? SIMULATED_HEAD_START : REAL_HEAD_START);
    final List<DiscardedFiles> discarded = new ArrayList<>();
    final List<Observation> runsInFaults = new ArrayList<>();
    final List<Diagnosis> races = new ArrayList<>();
    Optional<RecoveryRule> rule = Optional.empty();
    Optional<BrokenCall> call = Optional.empty();
    Optional<Observation> action = Optional.empty();
    Optional<ItemLedger.Count> items = Optional.empty();
    Optional<WriteCount> writes = Optional.empty();
    Optional<CopyTraffic.Seen> requests = Optional.empty();
    Optional<RecoveryResult> trafficHarm = Optional.empty();
    Optional<FailedStart> failedStart = Optional.empty();
    List<String> lostReads = List.of();
    String failedOutput = "";
    boolean passedInFault;
    boolean hasStandby;
    boolean missesStops;

    /** How many connections with an error answer their caller had left open before any restart. */
    int leftOpen;

    /** The services whose health checks passed when the stack was last seen broken and unaided. */
    Set<String> healthy = Set.of();
  }

  private final RunningCopy copy;
  private final Containers containers;
  private final OutcomeRule outcomes;
  private final Optional<Pods> pods;
  private final Set<String> jobs = new TreeSet<>();
  private Optional<NetworkWatch> network = Optional.empty();
  private Seen seen;

  /** Since when the stack is known to work, and the steps and faults until then. */
  private long soundNanos;

  private int soundSteps;
  private int soundFaults;

  /** Whether the tests passed at the end of the last check, if only after a restart. */
  private boolean doTestsPass;

  RecoveryEvidence(RunningCopy copy, Settings settings) {
    this.copy = copy;
    containers = copy.containers();
    outcomes =
        new OutcomeRule(
            settings.get(CommandWorkload.STRICT), settings.get(CommandWorkload.NO_DOWNTIME));
    pods = containers instanceof Pods own ? Optional.of(own) : Optional.empty();
    seen = new Seen();
  }

  boolean forbidsDowntime() {
    return outcomes.forbidsDowntime();
  }

  GracefulStops stops() {
    return seen.stops;
  }

  FaultTimeline timeline() {
    return seen.timeline;
  }

  /** Notes that the stack works, so that the next check is about what comes from now on. */
  void markSound() {
    soundNanos = copy.now();
    soundSteps = copy.faults().steps().size();
  }

  boolean hasNewFaults() {
    return copy.faults().changedAtNanos() >= soundNanos;
  }

  /** Returns the steps since the stack was last known to work. */
  List<WalkStep> newSteps() {
    List<WalkStep> all = copy.faults().steps();
    return List.copyOf(all.subList(soundSteps, all.size()));
  }

  boolean doTestsPass() {
    return doTestsPass;
  }

  List<Observation> runsInFaults() {
    return seen.runsInFaults;
  }

  /** Sums up the faults of this check, which have ended no earlier than the given time. */
  RecoveryRule.Faults faults(long readyNanos, List<Observation.Exit> crashes) {
    return new RecoveryRule.Faults(
        soundNanos,
        Math.max(Math.max(readyNanos, soundNanos), copy.faults().changedAtNanos()),
        List.copyOf(seen.runsInFaults),
        crashes,
        seen.passedInFault);
  }

  /** Looks at the stack's connections, unless it has since the last fault. */
  void beforeFault() {
    network = network.or(() -> Optional.of(new NetworkWatch(containers)));
  }

  void ranInBrokenCall(Observation run) {
    seen.runsInFaults.add(run);
    seen.passedInFault |= run.testError().isEmpty();
  }

  void ranInFault(Observation run) {
    seen.runsInFaults.add(run);
    seen.timeline.ran(run);
    if (run.testError().isEmpty()
        && copy.faults().isAnyInForce()
        && copy.faults().changedAtNanos() <= run.beganNanos()) {
      List<String> services = ServiceFault.hitBy(copy.target(), newSteps());
      seen.passedInFault = true;
      seen.hasStandby |= network.filter(watch -> watch.showsStandbyFor(services)).isPresent();
    }
  }

  /**
   * Hears that a write or a run of the tests has ended, which a graceful stop may have met. It is
   * bound to fail if it ran in the stopped node, or if that was its only database.
   */
  void commandEnded(long beganNanos, Predicate<String> ranOn, Optional<String> error) {
    seen.stops.requestEnded(
        beganNanos, ranOn.or(node -> !forbidsDowntime() && isDatabase(node)), error);
  }

  /**
   * A database, cache or broker is a single container that another service needs, and needs none.
   */
  private boolean isDatabase(String node) {
    List<Service> all = ServicesTarget.servicesOf(copy.target());
    BiPredicate<Service, Service> needs =
        (client, server) ->
            client.dependencies().contains(server.name())
                || network
                    .filter(watch -> watch.showsCalls(client.name(), server.name()))
                    .isPresent();
    return all.stream()
        .filter(each -> each.nodes().equals(List.of(node)) && !each.hasPeers())
        .anyMatch(own ->
            all.stream().anyMatch(other -> needs.test(other, own))
                && all.stream().noneMatch(other -> needs.test(own, other)));
  }

  void leftOpen(int connections) {
    seen.leftOpen = Math.max(seen.leftOpen, connections);
  }

  void add(BrokenCall call) {
    seen.call = Optional.of(call);
  }

  /**
   * Adds the harm of an overlap that began at this time, with what the services have said of an
   * error.
   */
  void add(OverlapFinding finding, long beganNanos, List<Observation.Exit> exits) {
    List<Diagnosis.Line> lines = new ArrayList<>();
    if (finding.harm().kind() == Harm.Kind.SERVER_ERROR) {
      exits.stream().limit(1).forEach(exit -> lines.add(new Diagnosis.Line("crash", exit.words())));
      lines.addAll(NewErrors.lines(logs(), beganNanos, copy.now()));
    }
    seen.races.add(finding.diagnosis(lines));
  }

  void acted(Observation command) {
    seen.action = Optional.of(command);
  }

  private ActionRun examine(Observation command) {
    long untilNanos = command.endedNanos() + TRACES_NANOS;
    return new ActionRun(
        command,
        seen.requests.stream()
                .flatMap(all -> all.outcomes().samples().stream())
                .anyMatch(each ->
                    each.fate() != Outcomes.Fate.ANSWERED
                        && each.endedNanos() >= command.beganNanos())
            || logs().values().stream()
                .anyMatch(log -> NewErrors.hasNewLine(log, command.beganNanos(), untilNanos)));
  }

  void add(ItemLedger.Count items) {
    seen.items = Optional.of(items);
  }

  void add(WriteCount writes) {
    seen.writes = Optional.of(writes);
  }

  void add(CopyTraffic.Seen requests) {
    seen.requests = Optional.of(requests);
  }

  void add(FailedStart start) {
    seen.failedStart = Optional.of(start);
    seen.healthy = healthyNow();
  }

  void trafficHarmed(RecoveryResult result) {
    seen.trafficHarm = Optional.of(result);
  }

  void lostReads(List<String> descriptions) {
    seen.lostReads = descriptions;
  }

  void discarded(DiscardedFiles files) {
    seen.discarded.add(files);
  }

  void aimedAtStop(long runNanos) {
    seen.missesStops = !seen.stops.canMeet(runNanos);
  }

  void stopped(String node) {
    int index =
        containers.containers().stream()
            .map(Containers.Container::node)
            .toList()
            .indexOf(Optional.of(node));
    Containers.Status status = containers.statuses().get(index);
    if (status.exitCode() == KILLED) {
      seen.stops.hadToKill(status.service());
    }
  }

  private Set<String> healthyNow() {
    Map<String, Boolean> all =
        containers.statuses().stream()
            .collect(
                Collectors.toMap(
                    Containers.Status::service, Containers.Status::isHealthy, Boolean::logicalAnd));
    return all.keySet().stream().filter(all::get).collect(Collectors.toSet());
  }

  /** Adds what a new container lacks to the lines of a suspicion. */
  List<String> withDiscardedFiles(List<String> lines) {
    return Stream.concat(
            lines.stream(),
            DiscardedFiles.lines(copy.target(), seen.discarded).stream()
                .map(line -> line.label() + ": " + line.text()))
        .toList();
  }

  void observed(Rule judge, Observation run, Rule.Next next) {
    if (!(judge instanceof RecoveryRule recovery)) {
      seen.failedOutput = run.testError().isPresent() ? run.output() : seen.failedOutput;
      run.endings().stream()
          .filter(exit ->
              exit.kind() == Observation.Exit.Kind.FINISHED && copy.faults().effective() == 0)
          .forEach(exit -> jobs.add(exit.service()));
      return;
    }
    seen.rule = Optional.of(recovery);
    seen.failedOutput =
        recovery.lastUnaided().testError().isPresent() ? recovery.lastUnaided().output() : "";
    if (next instanceof Rule.Restart && run.equals(recovery.lastUnaided())) {
      seen.healthy = healthyNow();
    }
    if (next instanceof Rule.Restart) {
      network.ifPresent(watch -> watch.end(run.endedNanos()));
    } else if (!run.isGood()
        && run.endedNanos() - copy.faults().changedAtNanos() >= LASTING_NANOS) {
      network.ifPresent(watch -> watch.stillFails(run.endedNanos()));
    }
  }

  /** Judges the check in which the tests have shown this, and begins the next one. */
  CopyEvent.Decided judge(RecoveryResult tests, EgressCheck egress) {
    List<WalkStep> steps = newSteps();
    if (steps.stream().anyMatch(WalkStep.OfPods.class::isInstance)
        && steps.stream().allMatch(this::allowsNoDowntime)) {
      seen.requests
          .filter(all -> !all.isAnyStale())
          .ifPresent(all ->
              seen.stops.podsReplaced(
                  all.outcomes(), faultNanos(), copy.faults().changedAtNanos()));
    }
    Optional<Pods.Observations> cluster = pods.map(Pods::takeObservations);
    CheckEvidence all =
        new CheckEvidence(
            tests,
            seen.rule,
            seen.call,
            seen.action.map(this::examine),
            seen.items,
            seen.writes,
            seen.trafficHarm,
            seen.lostReads,
            seen.stops,
            seen.missesStops,
            egress.hasNewRefusals(),
            tests.outcome().isPass()
                ? warnings(steps, cluster).stream()
                    .sorted(Comparator.comparing(each -> !each.symptom().isHarm()))
                    .toList()
                : List.of());
    RecoveryResult result = outcomes.judge(all);
    Optional<String> refusals = egress.refusalsBeside(result);
    result = explained(result, refusals).with(details(result, all, steps, cluster, refusals));
    // Ordeal may restart a caller to make it repeat a call. That restart does not count as an
    // effect.
    boolean tookEffect =
        copy.faults().effective() > soundFaults
            && seen.call.filter(call -> call.hits() == 0).isEmpty();
    soundFaults = copy.faults().effective();
    doTestsPass =
        tests.outcome().isPass() || seen.rule.filter(RecoveryRule::wasRepaired).isPresent();
    if (seen.rule.isPresent()) {
      network = Optional.empty(); // Its first look is out of date.
    }
    seen = new Seen();
    return new CopyEvent.Decided(result, tookEffect);
  }

  private RecoveryResult.Details details(
      RecoveryResult result,
      CheckEvidence all,
      List<WalkStep> steps,
      Optional<Pods.Observations> cluster,
      Optional<String> refusals) {
    boolean isPass = result.outcome().isPass();
    List<Diagnosis> diagnoses =
        Stream.of(result.outcome())
            .filter(Outcome::isFailure)
            .map(outcome ->
                outcome == Outcome.WARNED
                    ? all.warnings().get(0)
                    : explain(diagnosis(result, steps), cluster))
            .map(found ->
                refusals
                    .map(words -> found.with(new Diagnosis.Line("outside", words)))
                    .orElse(found))
            .toList();
    String missedOutput =
        seen.call.flatMap(BrokenCall::failedRun).map(Observation::output).orElse("");
    long changedNanos = copy.faults().changedAtNanos();
    long backNanos = seen.rule.map(RecoveryRule::backNanos).orElse(copy.now());
    return new RecoveryResult.Details(
        seen.stops.brief(),
        diagnoses,
        isPass ? "" : missedOutput + seen.failedOutput,
        List.copyOf(jobs),
        caveats(result, all.tests(), cluster),
        isPass ? marks(all.tests(), cluster) : List.of(),
        isPass ? all.warnings() : List.of(),
        seen.call.map(BrokenCall::hits).orElse(0),
        changedNanos >= Math.max(1, soundNanos)
                && steps.stream().noneMatch(WalkStep.Overlap.class::isInstance)
            ? List.of(
                seen.timeline.impact(
                    faultNanos(), steps, seen.requests.map(CopyTraffic.Seen::outcomes), backNanos))
            : List.of(),
        seen.hasStandby);
  }

  private static Diagnosis explain(Diagnosis found, Optional<Pods.Observations> cluster) {
    return cluster.map(each -> each.explain(found)).orElse(found);
  }

  private List<String> caveats(
      RecoveryResult result, RecoveryResult tests, Optional<Pods.Observations> cluster) {
    // The caveats of a rule are about its time, and a cell with requests shows theirs.
    List<String> caveats =
        new ArrayList<>(seen.requests.isEmpty() ? tests.details().caveats() : List.of());
    if (result.outcome().isPass() && forbidsDowntime()) {
      seen.stops.lackOfRequests().ifPresent(caveats::add);
    }
    if (result.outcome().isPass() && seen.rule.isPresent()) {
      caveats.addAll(
          containers.caveats(
              copy.faults().changedAtNanos() - copy.faults().firstChangeSince(soundNanos)
                  >= LASTING_NANOS));
    }
    cluster.map(Pods.Observations::caveats).ifPresent(caveats::addAll);
    seen.writes
        .filter(any -> result.outcome().isPass())
        .flatMap(WriteCount::caveat)
        .ifPresent(caveats::add);
    if (seen.requests.filter(CopyTraffic.Seen::isAnyStale).isPresent()) {
      caveats.add(
          "A repeated request kept failing after the tests had passed again, perhaps because its login or its data was gone. It is not counted from then on.");
    }
    if (result.outcome().isFailure()
        && newSteps().stream().anyMatch(WalkStep.JumpClocks.class::isInstance)) {
      caveats.add(
          "The clocks jumped at once, so the services also missed each other's heartbeats, which a real day does not cause.");
    }
    if (result.outcome().isFailure()) {
      caveats.addAll(containers.caveatsOfFailure());
    }
    return caveats;
  }

  private boolean allowsNoDowntime(WalkStep step) {
    return step instanceof WalkStep.OfSuite
        || step instanceof WalkStep.Wait
        || (step instanceof WalkStep.OfPods fault
            && step.nodes().stream()
                .allMatch(node -> pods.orElseThrow().shouldKeepServing(fault.kind(), node)));
  }

  private long faultNanos() {
    return seen.failedStart
        .map(FailedStart::faultNanos)
        .orElse(copy.faults().firstChangeSince(Math.max(1, soundNanos)));
  }

  /** Adds a sentence for each mark that the rule of recovery does not know of. */
  private RecoveryResult explained(RecoveryResult result, Optional<String> refusals) {
    List<String> sentences = new ArrayList<>();
    if (result.outcome().isPass() && seen.hasStandby) {
      sentences.add(
          "They had passed during the fault too, since a client had moved on to another service.");
    }
    if (result.outcome().isPass() && !seen.lostReads.isEmpty()) {
      sentences.add("Earlier data is gone: " + seen.lostReads.get(0) + ".");
    }
    if (result.otherCause() == RecoveryResult.OtherCause.LEFTOVERS && seen.rule.isPresent()) {
      NewErrors.lines(logs(), faultNanos(), seen.rule.get().lastUnaided().endedNanos())
          .forEach(line -> sentences.add("The %s has: %s.".formatted(line.label(), line.text())));
    }
    refusals
        .filter(any -> !result.outcome().isFailure())
        .ifPresent(words -> sentences.add(words + "."));
    return sentences.isEmpty() ? result : result.withSentence(String.join(" ", sentences));
  }

  private List<String> marks(RecoveryResult tests, Optional<Pods.Observations> cluster) {
    List<String> marks = new ArrayList<>(tests.details().marks());
    cluster.map(Pods.Observations::marks).ifPresent(marks::addAll);
    if (seen.hasStandby) {
      marks.add("standby");
    }
    if (!seen.lostReads.isEmpty()) {
      marks.add("data gone");
    }
    return marks;
  }

  private List<Diagnosis> warnings(List<WalkStep> steps, Optional<Pods.Observations> cluster) {
    if (seen.rule.isEmpty()) {
      return seen.races;
    }
    List<Diagnosis.Line> loss = new ArrayList<>();
    seen.lostReads.forEach(words -> loss.add(new Diagnosis.Line("read", words)));
    if (!loss.isEmpty()) {
      loss.addAll(DiscardedFiles.lines(copy.target(), seen.discarded));
    }
    List<Diagnosis> all =
        new ArrayList<>(
            new Warnings(copy.target(), steps, seen.call, containers.caveatsOfFailure())
                .of(seen.rule.orElseThrow(), seen.stops, loss));
    cluster.ifPresent(
        each -> all.addAll(each.warnings(ServiceFault.describe(copy.target(), steps))));
    all.addAll(seen.races);
    return all.stream().map(each -> explain(each, cluster)).toList();
  }

  Map<String, List<Containers.LogEntry>> logs() {
    Map<String, List<Containers.LogEntry>> logs = new TreeMap<>();
    containers.containers().forEach(each -> logs.computeIfAbsent(each.service(), containers::log));
    return logs;
  }

  /** Describes the failure that the present check is likely to end with. */
  CopyEvent.Explained explainEarly(RecoveryResult likely) {
    Diagnosis found = diagnosis(likely, newSteps());
    seen.failedStart = Optional.empty(); // The start may still succeed.
    return new CopyEvent.Explained(found);
  }

  private Diagnosis diagnosis(RecoveryResult result, List<WalkStep> steps) {
    FailedRun run =
        new FailedRun(
            copy.target(), steps, faultNanos(), logs(), seen.discarded, seen.call, result);
    if (seen.failedStart.isPresent()) {
      FailedStart start = seen.failedStart.get();
      return run.ofFirstStart(
          start.service(), start.fault(), start.problem(), seen.healthy, copy.now());
    }
    return switch (result.outcome()) {
      case LOST, DOUBLED ->
          seen.items
              .filter(items -> !items.wrong().isEmpty())
              .map(run::ofItems)
              .or(() ->
                  seen.writes.map(writes -> run.ofWrites(writes, copy.faults().changedAtNanos())))
              .orElseGet(() -> run.ofMissedEffect(copy.now()));
      case DOWNTIME -> run.ofStops(seen.stops);
      default ->
          run.ofRecovery(
              seen.rule.orElseThrow(),
              network.flatMap(NetworkWatch::change),
              seen.healthy,
              seen.leftOpen);
    };
  }
}
