package dev.ordeal.recovery;

import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.report.search.UserImpact;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Names the faults and restarts of one check, for the plot of what users saw. */
public final class FaultTimeline {
  private static final long MILLI = 1_000_000;

  private static final long SLACK_NANOS = 5 * Watch.SECOND;

  private record Entry(long nanos, String words) {}

  private final Target target;
  private final List<Entry> entries = new ArrayList<>();
  private final List<Outcomes.Sample> runs = new ArrayList<>();

  public FaultTimeline(Target target) {
    this.target = target;
  }

  public void add(long nanos, String words) {
    entries.add(new Entry(nanos, words));
  }

  /** Notes a step that begins or ends a fault. */
  public void add(long nanos, WalkStep step) {
    String services = String.join(" and ", ServiceFault.hitBy(target, List.of(step)));
    if (step instanceof WalkStep.Out out) {
      String what =
          switch (out.way()) {
            case KILL -> "is killed";
            case POWER -> "loses power";
            case CUT -> "is cut off";
            case PAUSE -> "is paused";
            case VANISH -> "vanishes";
            case FULL, EIO -> "gets disk errors";
          };
      add(nanos, services + " " + what);
    } else if (step instanceof WalkStep.Back) {
      step.nodes().forEach(node -> add(nanos, nameOf(node) + " is brought back"));
    } else if (step instanceof WalkStep.OfPods || step.hitsNoNode()) {
      add(nanos, ServiceFault.describe(target, List.of(step)));
    } else if (step instanceof WalkStep.Fast) {
      add(nanos, "the fault ends");
    } else {
      add(nanos, ServicesTarget.namesOf(target).in(StepText.of(step)));
    }
  }

  public void stopping(long nanos, String node) {
    add(nanos, nameOf(node) + " gets its stop signal");
  }

  /** Notes that a node has stopped in the course of this step. */
  public void stopped(long nanos, String node, WalkStep step) {
    String next = "starts again";
    if (step.nodes().contains(node) && step instanceof WalkStep.Move) {
      next = "gets a new address";
    } else if (step.nodes().contains(node) && step instanceof WalkStep.Recreate) {
      next = "gets a new container";
    }
    add(nanos, nameOf(node) + " has stopped, and " + next);
  }

  private String nameOf(String node) {
    return ServicesTarget.namesOf(target).of(node);
  }

  public void ran(Observation run) {
    runs.add(
        new Outcomes.Sample(
            run.beganNanos(),
            run.endedNanos(),
            run.testError().isEmpty() ? Outcomes.Fate.ANSWERED : Outcomes.Fate.FAILED));
  }

  /**
   * Returns what users saw since a fault began. The runs of the tests stand in if there were no
   * requests, or if the tests failed while those were answered. Such runs are too far apart to show
   * a gap, so all the time until they passed again counts.
   *
   * @param steps those of the check. They name the fault if it had no step of its own, as in a trap
   * @param backNanos when the tests passed again, or were given up
   */
  public UserImpact impact(
      long faultNanos, List<WalkStep> steps, Optional<Outcomes> requests, long backNanos) {
    List<UserImpact.Mark> marks = new ArrayList<>();
    if (entries.stream().noneMatch(each -> each.nanos <= faultNanos)) {
      marks.add(new UserImpact.Mark(0, ServiceFault.describe(target, steps)));
    }
    entries.forEach(
        each -> marks.add(new UserImpact.Mark((each.nanos - faultNanos) / MILLI, each.words)));
    OptionalLong lastFailed =
        runs.stream().filter(Outcomes.Sample::isError).mapToLong(Outcomes.Sample::beganNanos).max();
    Optional<UserImpact> ofRequests = requests.map(all -> all.since(faultNanos, marks));
    if (ofRequests
        .filter(seen -> lastFailed.stream().allMatch(nanos -> explains(seen, faultNanos, nanos)))
        .isPresent()) {
      return ofRequests.get();
    }
    UserImpact plot = new Outcomes(UserImpact.Source.TEST_RUNS, runs, 1).since(faultNanos, marks);
    return new UserImpact(
        plot.source(),
        Math.max(MILLI, backNanos - faultNanos) / MILLI,
        plot.sliceMillis(),
        plot.slices(),
        marks);
  }

  /** Requests explain a failed run if any of them has failed or hung until about its beginning. */
  private static boolean explains(UserImpact requests, long faultNanos, long failedRunNanos) {
    return requests.slices().stream()
        .filter(slice -> slice.answered() < slice.all())
        .anyMatch(slice ->
            faultNanos + (slice.fromMillis() + requests.sliceMillis()) * MILLI + SLACK_NANOS
                >= failedRunNanos);
  }
}
