package dev.ordeal.recovery.check;

import dev.ordeal.environments.Containers;
import dev.ordeal.environments.egress.Destination;
import dev.ordeal.environments.egress.Egress;
import dev.ordeal.recovery.NewErrors;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.Rule;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.workload.settings.Settings;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Follows the rule of a start, and looks at the services whenever the tests fail. It names one that
 * has not started, and does not wait out the limit for a stack that a refused connection holds up.
 */
record StartWatch(Rule rule, RunningCopy copy, Settings settings) implements Rule {
  /** With the pause before the next run, the message comes within a minute of the refusal. */
  private static final Duration PATIENCE = Duration.ofSeconds(45);

  /** A service that has logged nothing new for this long is not getting on with its start. */
  private static final Duration QUIET = Duration.ofSeconds(30);

  @Override
  public Next after(Observation run) {
    Next next = rule.after(run);
    if (run.isGood()) {
      return next;
    }
    if (next instanceof Done) {
      List<Containers.Unhealthy> unhealthy = copy.containers().unhealthy();
      return unhealthy.isEmpty() || !run.exits().isEmpty() ? next : notStarted(unhealthy, run);
    }
    return copy.containers().egress().filter(this::holdsUp).isPresent()
        ? unusable(
            "The stack has stopped getting on with its start: %s. If it is only slow, add --set setup-limit=10m."
                .formatted(run.problem()))
        : next;
  }

  private Done notStarted(List<Containers.Unhealthy> unhealthy, Observation run) {
    return unusable(
        "The stack has not started within the setup-limit of %s s: %s. If it only needs longer, raise --set setup-limit. The last error: %s."
            .formatted(
                settings.get(CommandWorkload.SETUP_LIMIT).toSeconds(),
                unhealthy.stream()
                    .map(each ->
                        each.service()
                            + (each.isStarting() ? " is still starting" : " is unhealthy"))
                    .distinct()
                    .collect(Collectors.joining(", ")),
                run.problem()));
  }

  private static Done unusable(String words) {
    return new Done(RecoveryResult.of(Outcome.UNUSABLE_TESTS, words));
  }

  /** A user who sets the limit gets all of it, since a start may be slow and silent. */
  private boolean holdsUp(Egress egress) {
    if (egress.sinceFirstRefusal().compareTo(PATIENCE) < 0
        || egress.newRefusals().isEmpty()
        || settings.changes().containsKey(CommandWorkload.SETUP_LIMIT.name())) {
      return false;
    }
    Containers containers = copy.containers();
    List<String> refused = egress.newRefusals().stream().map(Destination::service).toList();
    return containers.unhealthy().stream()
            .noneMatch(each -> each.isStarting() && !refused.contains(each.service()))
        && containers.containers().stream()
            .map(each -> containers.log(each.service()))
            .noneMatch(log -> NewErrors.hasNewLine(log, copy.now() - QUIET.toNanos(), copy.now()));
  }
}
