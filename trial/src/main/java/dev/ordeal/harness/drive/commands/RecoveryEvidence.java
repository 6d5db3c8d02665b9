package dev.ordeal.harness.drive.commands;

import dev.ordeal.harness.drive.RunningTrial;
import dev.ordeal.harness.environment.Containers;
import dev.ordeal.harness.environment.Pods;
import dev.ordeal.harness.recovery.BrokenCall;
import dev.ordeal.harness.recovery.DiscardedFiles;
import dev.ordeal.harness.recovery.FailedRun;
import dev.ordeal.harness.recovery.FaultTimeline;
import dev.ordeal.harness.recovery.FirstStartFailure;
import dev.ordeal.harness.recovery.GracefulStops;
import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.Outcomes;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RecoveryRule;
import dev.ordeal.harness.recovery.Rule;
import dev.ordeal.harness.recovery.ServiceFault;
import dev.ordeal.harness.recovery.Warnings;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.workload.settings.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects what a check sees beside the results of its tests, and adds that to its verdict. */
final class RecoveryEvidence {
  private static final int KILLED = 137;

  /** How long a command may need to connect. In the simulator, its start takes no time. */
  private static final long REAL_HEAD_START = 500_000_000L;

  private static final long SIMULATED_HEAD_START = 20_000_000L;

  /** Most stacks recover sooner, and so are spared a look at their network. */
  private static final long LASTING_NANOS = 15_000_000_000L;

  private final RunningTrial trial;
  private final Containers containers;
  private final boolean forbidsDowntime;
  private final boolean isStrict;
  private final GracefulStops stops;
  private final List<DiscardedFiles> discarded = new ArrayList<>();
  private final Set<String> jobs = new TreeSet<>();
  private Optional<NetworkWatch> network = Optional.empty();
  private Optional<RecoveryRule> rule = Optional.empty();

  /** Whether the present check is one of that rule. */
  private boolean isOfRecovery;

  private String failedOutput = "";
  private boolean areTestsTooQuick;
  private final FaultTimeline timeline;
  private Optional<Outcomes> requests = Optional.empty();
  private boolean hasStaleRequest;
  private List<String> lostReads = List.of();
  private Optional<FirstStartFailure> firstStart = Optional.empty();
  private boolean hasStandby;
  private final Optional<Pods> pods;

  /** The services whose health checks passed when the stack was last seen broken and unaided. */
  private Set<String> healthy = Set.of();

  RecoveryEvidence(RunningTrial trial, Settings settings) {
    this.trial = trial;
    forbidsDowntime = settings.get(CommandWorkload.NO_DOWNTIME);
    isStrict = settings.get(CommandWorkload.STRICT);
    containers = (Containers) trial.deployment();
    pods = containers instanceof Pods own ? Optional.of(own) : Optional.empty();
    timeline = new FaultTimeline(trial.target());
    stops =
        new GracefulStops(
            trial.deployment().trace().isPresent() ? SIMULATED_HEAD_START : REAL_HEAD_START);
  }

  GracefulStops stops() {
    return stops;
  }

  FaultTimeline timeline() {
    return timeline;
  }

  /** Looks at the stack's connections, unless it has since the last fault. */
  void beforeFault() {
    network = network.or(() -> Optional.of(new NetworkWatch(containers)));
  }

  /** Hears that the tests have passed while these services were out. */
  void passedWithout(List<String> services) {
    hasStandby |= network.filter(watch -> watch.showsStandbyFor(services)).isPresent();
  }

  /**
   * Hears what the repeated requests got.
   *
   * @param isAnyStale whether one of them failed to the end, although the tests passed again
   */
  void requestsSaw(Outcomes outcomes, boolean isAnyStale) {
    requests = Optional.of(outcomes);
    hasStaleRequest = isAnyStale;
  }

  void lostReads(List<String> descriptions) {
    lostReads = descriptions;
  }

  void failedFirstStart(FirstStartFailure failure) {
    firstStart = Optional.of(failure);
    healthy = healthyNow();
  }

  private Set<String> healthyNow() {
    Map<String, Boolean> all =
        containers.statuses().stream()
            .collect(
                Collectors.toMap(
                    Containers.Status::service, Containers.Status::isHealthy, Boolean::logicalAnd));
    return all.keySet().stream().filter(all::get).collect(Collectors.toSet());
  }

  void stopped(String node) {
    Containers.Status status =
        containers
            .statuses()
            .get(
                containers.containers().stream()
                    .map(Containers.Container::node)
                    .toList()
                    .indexOf(Optional.of(node)));
    if (status.exitCode() == KILLED) {
      stops.hadToKill(status.service());
    }
  }

  void aimedAtStop(long runNanos) {
    areTestsTooQuick = !stops.canMeet(runNanos);
  }

  void discarded(DiscardedFiles files) {
    discarded.add(files);
  }

  /** Adds what a new container lacks to the lines of a suspicion. */
  List<String> withDiscardedFiles(List<String> lines) {
    return Stream.concat(
            lines.stream(),
            DiscardedFiles.lines(trial.target(), discarded).stream()
                .map(line -> line.label() + ": " + line.text()))
        .toList();
  }

  void observed(Rule judge, Observation run, Rule.Next next) {
    isOfRecovery = judge instanceof RecoveryRule;
    if (!(judge instanceof RecoveryRule recovery)) {
      failedOutput = run.testError().isPresent() ? run.output() : failedOutput;
      run.exits().stream()
          .filter(exit -> !exit.isError() && trial.recorder().effectiveFaults() == 0)
          .forEach(exit -> jobs.add(exit.service()));
      return;
    }
    rule = Optional.of(recovery);
    failedOutput =
        recovery.lastUnaided().testError().isPresent() ? recovery.lastUnaided().output() : "";
    if (next instanceof Rule.Restart && run.equals(recovery.lastUnaided())) {
      healthy = healthyNow();
    }
    if (next instanceof Rule.Restart) {
      network.ifPresent(watch -> watch.end(run.endedNanos()));
    } else if (!run.isGood()
        && run.endedNanos() - trial.nemesis().changedAtNanos() >= LASTING_NANOS) {
      network.ifPresent(watch -> watch.stillFails(run.endedNanos()));
    }
  }

  /**
   * Completes the result of a check, and begins the next one.
   *
   * @param steps those since the stack was last sound, at {@code soundNanos}
   */
  RecoveryResult complete(
      RecoveryResult plain,
      List<WalkStep> steps,
      long soundNanos,
      Optional<ItemClients> items,
      Optional<BrokenCall> call) {
    if (steps.stream().anyMatch(WalkStep.OfPods.class::isInstance)
        && steps.stream().allMatch(this::allowsNoDowntime)
        && !hasStaleRequest) {
      requests.ifPresent(
          all -> stops.podsReplaced(all, faultNanos(soundNanos), trial.nemesis().changedAtNanos()));
    }
    Optional<Pods.Observations> cluster = pods.map(Pods::takeObservations);
    UnaryOperator<Diagnosis> explain =
        found -> cluster.map(each -> each.explain(found)).orElse(found);
    RecoveryResult result =
        plain.outcome().isPass() ? stops.judge(explained(plain), forbidsDowntime) : plain;
    // The caveats of a rule are about its time, and a cell with requests shows theirs.
    List<String> caveats =
        new ArrayList<>(requests.isEmpty() ? plain.details().caveats() : List.of());
    if (result.outcome().isPass() && forbidsDowntime) {
      Optional<String> lack = stops.lackOfRequests();
      if (lack.isPresent() && areTestsTooQuick) {
        result = RecoveryResult.of(RecoveryResult.Outcome.UNUSABLE_TESTS, lack.get());
      } else {
        lack.ifPresent(caveats::add);
      }
    }
    if (result.outcome().isPass() && rule.isPresent()) {
      caveats.addAll(
          containers.caveats(
              trial.nemesis().changedAtNanos() - trial.nemesis().firstChangeSince(soundNanos)
                  >= LASTING_NANOS));
    }
    cluster.map(Pods.Observations::caveats).ifPresent(caveats::addAll);
    if (hasStaleRequest) {
      caveats.add(
          "A repeated request kept failing after the tests had passed again, perhaps because its login or its data was gone. It is not counted from then on.");
    }
    if (result.outcome().isFailure()) {
      caveats.addAll(containers.caveatsOfFailure());
    }
    RecoveryResult.Details details =
        new RecoveryResult.Details(
            stops.brief(),
            result.outcome().isFailure()
                ? List.of(explain.apply(diagnosis(result, steps, soundNanos, items, call)))
                : List.of(),
            result.outcome().isPass() ? "" : plain.details().output() + failedOutput,
            List.copyOf(jobs),
            caveats,
            result.outcome().isPass() ? marks(plain, cluster) : List.of(),
            result.outcome().isPass() && isOfRecovery
                ? warnings(steps, call, cluster).stream().map(explain).toList()
                : List.of(),
            call.map(BrokenCall::hits).orElse(0),
            trial.nemesis().changedAtNanos() >= Math.max(1, soundNanos)
                ? List.of(timeline.impact(faultNanos(soundNanos), steps, requests))
                : List.of(),
            hasStandby);
    timeline.clear();
    requests = Optional.empty();
    hasStaleRequest = false;
    lostReads = List.of();
    hasStandby = false;
    isOfRecovery = false;
    stops.clear();
    discarded.clear();
    if (rule.isPresent()) {
      network = Optional.empty(); // Its first look is out of date.
    }
    return isStrict ? result.with(details).strictly() : result.with(details);
  }

  private boolean allowsNoDowntime(WalkStep step) {
    return step instanceof WalkStep.OfSuite
        || step instanceof WalkStep.Wait
        || (step instanceof WalkStep.OfPods fault
            && step.nodes().stream()
                .allMatch(node -> pods.orElseThrow().shouldKeepServing(fault.kind(), node)));
  }

  private long faultNanos(long soundNanos) {
    return firstStart
        .map(FirstStartFailure::killedNanos)
        .orElse(trial.nemesis().firstChangeSince(Math.max(1, soundNanos)));
  }

  /** Adds a sentence for each mark that the rule of recovery does not know of. */
  private RecoveryResult explained(RecoveryResult passed) {
    String words =
        passed.words()
            + (hasStandby
                ? " They had passed during the fault too, since a client had moved on to another service."
                : "")
            + (lostReads.isEmpty() ? "" : " Earlier data is gone: " + lostReads.get(0) + ".");
    return passed.withItems(passed.outcome(), words, 0, passed.items());
  }

  private List<String> marks(RecoveryResult passed, Optional<Pods.Observations> cluster) {
    List<String> marks = new ArrayList<>(passed.details().marks());
    cluster.map(Pods.Observations::marks).ifPresent(marks::addAll);
    if (hasStandby) {
      marks.add("standby");
    }
    if (!lostReads.isEmpty()) {
      marks.add("data gone");
    }
    return marks;
  }

  private List<Diagnosis> warnings(
      List<WalkStep> steps, Optional<BrokenCall> call, Optional<Pods.Observations> cluster) {
    List<Diagnosis.Line> loss = new ArrayList<>();
    lostReads.forEach(words -> loss.add(new Diagnosis.Line("read", words)));
    if (!loss.isEmpty()) {
      loss.addAll(DiscardedFiles.lines(trial.target(), discarded));
    }
    List<Diagnosis> all =
        new ArrayList<>(
            new Warnings(trial.target(), steps, call, containers.caveatsOfFailure())
                .of(rule.orElseThrow(), stops, loss));
    cluster.ifPresent(
        each -> all.addAll(each.warnings(ServiceFault.describe(trial.target(), steps))));
    return all;
  }

  Map<String, List<Containers.LogEntry>> logs() {
    Map<String, List<Containers.LogEntry>> logs = new TreeMap<>();
    containers.containers().forEach(each -> logs.computeIfAbsent(each.service(), containers::log));
    return logs;
  }

  private Diagnosis diagnosis(
      RecoveryResult result,
      List<WalkStep> steps,
      long soundNanos,
      Optional<ItemClients> items,
      Optional<BrokenCall> call) {
    FailedRun run =
        new FailedRun(
            trial.target(), steps, faultNanos(soundNanos), logs(), discarded, call, result);
    if (firstStart.isPresent()) {
      return run.ofFirstStart(firstStart.get(), healthy, trial.scheduler().now());
    }
    if (!result.details().diagnoses().isEmpty()) {
      return run.ofMissedEffect(trial.scheduler().now());
    }
    return switch (result.outcome()) {
      case LOST, DOUBLED -> run.ofItems(items.orElseThrow().wrong());
      case DOWNTIME -> run.ofStops(stops);
      default -> run.ofRecovery(rule.orElseThrow(), network.flatMap(NetworkWatch::change), healthy);
    };
  }
}
