package dev.ordeal.harness.drive.commands;

import dev.ordeal.harness.drive.RunningTrial;
import dev.ordeal.harness.environment.Containers;
import dev.ordeal.harness.recovery.BrokenCall;
import dev.ordeal.harness.recovery.DiscardedFiles;
import dev.ordeal.harness.recovery.FailedRun;
import dev.ordeal.harness.recovery.GracefulStops;
import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RecoveryRule;
import dev.ordeal.harness.recovery.Rule;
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

  RecoveryEvidence(RunningTrial trial, Settings settings) {
    this.trial = trial;
    forbidsDowntime = settings.get(CommandWorkload.NO_DOWNTIME);
    isStrict = settings.get(CommandWorkload.STRICT);
    containers = (Containers) trial.deployment();
    stops =
        new GracefulStops(
            trial.deployment().trace().isPresent() ? SIMULATED_HEAD_START : REAL_HEAD_START);
  }

  GracefulStops stops() {
    return stops;
  }

  void beforeFirstFault() {
    network = Optional.of(new NetworkWatch(containers));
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
    RecoveryResult result = plain.outcome().isPass() ? stops.judge(plain, forbidsDowntime) : plain;
    List<String> caveats = new ArrayList<>(plain.details().caveats());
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
    if (result.outcome().isFailure()) {
      caveats.addAll(containers.caveatsOfFailure());
    }
    RecoveryResult.Details details =
        new RecoveryResult.Details(
            stops.brief(),
            result.outcome().isFailure()
                ? List.of(diagnosis(result, steps, soundNanos, items, call))
                : List.of(),
            result.outcome().isPass() ? "" : plain.details().output() + failedOutput,
            List.copyOf(jobs),
            caveats,
            result.outcome().isPass() ? plain.details().marks() : List.of(),
            result.outcome().isPass() && isOfRecovery ? warnings(steps, call) : List.of(),
            call.map(BrokenCall::hits).orElse(0));
    isOfRecovery = false;
    stops.clear();
    discarded.clear();
    if (rule.isPresent()) {
      network = Optional.empty(); // Its first look is out of date.
    }
    return isStrict ? result.with(details).strictly() : result.with(details);
  }

  private List<Diagnosis> warnings(List<WalkStep> steps, Optional<BrokenCall> call) {
    return new Warnings(trial.target(), steps, call, containers.caveatsOfFailure())
        .of(rule.orElseThrow(), stops);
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
            trial.target(),
            steps,
            trial.nemesis().firstChangeSince(soundNanos),
            logs(),
            discarded,
            call,
            result);
    if (!result.details().diagnoses().isEmpty()) {
      return run.ofMissedEffect(trial.scheduler().now());
    }
    return switch (result.outcome()) {
      case LOST, DOUBLED -> run.ofItems(items.orElseThrow().wrong());
      case DOWNTIME -> run.ofStops(stops);
      default -> run.ofRecovery(rule.orElseThrow(), network.flatMap(NetworkWatch::change));
    };
  }
}
