package dev.ordeal.search.explorer;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.Liveness.Serving;
import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Survives;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.history.EventType;
import dev.ordeal.runner.Course;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialScript;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.walk.ProbeSteps;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.workload.settings.Settings;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a {@link SystemProbe} has shown of a system, and the settings of the world that follow.
 *
 * @param losses each time that a node of a larger group was taken out
 * @param start the longest time until the new cluster, or a returning node, served
 * @param isPartial whether the probe left out some losses to save time
 */
public record SystemProfile(
    Serving serving, List<Loss> losses, Duration start, long eventsPerSecond, boolean isPartial) {
  /** A walk takes about this many starts and failovers, and this many seconds besides. */
  private static final int ROUNDS = 12;

  private static final int OTHER_SECONDS = 60;

  /** Covers five nodes instead of three, and steps that count as several. */
  private static final int STEPS_MARGIN = 3;

  /**
   * A step that took a node out.
   *
   * @param out how many nodes were out after it
   * @param waited how long the walk then waited for a write
   */
  public record Loss(String step, int out, Duration waited, boolean isSurvived) {}

  static SystemProfile of(TrialPlan plan, SimulatedTrial probe) {
    List<String> nodes = plan.nodeNames();
    List<Course.Taken> steps = probe.course().steps();
    List<WalkStep> taken = Scenario.ofWalk(plan, probe.course(), Optional.empty()).steps();
    List<Loss> losses = new ArrayList<>();
    Duration start = Duration.ofNanos(probe.begunAtNanos());
    int out = 0;
    for (int i = 0; i + 2 < steps.size(); i++) {
      WalkStep step = taken.get(i);
      Duration waited = Duration.ofNanos(steps.get(i + 2).atNanos() - steps.get(i).atNanos());
      if (step instanceof WalkStep.Back) {
        out = 0;
        // A stall is a failure for the search to report, and must not make it more patient.
        if (waited.toNanos() < Liveness.of(plan.environment()).patienceNanos()
            && waited.compareTo(start) > 0) {
          start = waited;
        }
      } else if (step instanceof WalkStep.Out
          && !plan.target().groups(nodes).contains(step.nodes())) {
        long from = steps.get(i).atNanos();
        boolean isSurvived =
            probe.history().events().stream()
                .filter(event -> event.time() > from && event.time() <= from + waited.toNanos())
                .anyMatch(
                    event -> event.type() == EventType.OK && !event.operation().f().equals("read"));
        losses.add(new Loss(steps.get(i).line(), ++out, waited, isSurvived));
      }
    }
    return new SystemProfile(
        probe.course().serving(),
        losses,
        start,
        Math.round(probe.trace().events() * 1e9 / probe.endedAtNanos()),
        probe.violations().isEmpty()
            && TrialScript.of(plan).walk().orElseThrow() instanceof ProbeSteps all
            && steps.size() < all.steps().size());
  }

  /** Returns the single losses after which no write succeeded. */
  public List<String> fatal() {
    return losses.stream()
        .filter(loss -> loss.out == 1 && !loss.isSurvived())
        .map(Loss::step)
        .toList();
  }

  /** Returns the longest wait for a write after a loss that was survived. */
  public Optional<Duration> failover() {
    return losses.stream()
        .filter(Loss::isSurvived)
        .map(Loss::waited)
        .max(Comparator.naturalOrder());
  }

  private static boolean isPromised(ExplorationSpace space) {
    return TargetAbilities.of(space.target()).survives().orElse(Survives.NOTHING)
        != Survives.NOTHING;
  }

  private static List<List<String>> groups(ExplorationSpace space) {
    return space.target().groups(space.target().nodeNames(space.size(3)));
  }

  private Survives survives(ExplorationSpace space) {
    if (isPromised(space) || losses.isEmpty()) {
      return Survives.AS_PROMISED;
    }
    if (!fatal().isEmpty() || isPartial) {
      return Survives.NOTHING;
    }
    Target target = space.target();
    int largest = groups(space).stream().mapToInt(List::size).max().orElse(1);
    if (losses.stream().allMatch(Loss::isSurvived)
        && losses.stream().anyMatch(loss -> loss.out == largest - 1)) {
      return Survives.ALL_BUT_ONE;
    }
    // That three nodes survive one loss does not show that five survive two.
    return Liveness.DEFAULT.assumesMajority(target) ? Survives.ONE : Survives.AS_PROMISED;
  }

  /** Returns the space with what was learned, except where the user has set something else. */
  public ExplorationSpace applyTo(ExplorationSpace space) {
    long slowest = Math.max(start.toSeconds(), failover().orElse(Duration.ZERO).toSeconds()) + 1;
    long patience = Math.max(Liveness.PATIENCE.standard().toSeconds(), 10 * slowest);
    Settings liveness =
        Liveness.DEFAULT
            .settings()
            .with(Liveness.SERVING, serving)
            .with(Liveness.SURVIVES, survives(space))
            .with(
                Liveness.FAILOVER,
                Duration.ofSeconds(Math.max(Liveness.FAILOVER.standard().toSeconds(), 2 * slowest)))
            .with(Liveness.PATIENCE, Duration.ofSeconds(patience));
    Map<String, Object> learned = new TreeMap<>(liveness.changes());
    long steps = STEPS_MARGIN * eventsPerSecond * (ROUNDS * slowest + OTHER_SECONDS + patience);
    if (steps > ProgramWorld.STEPS_OF_SEARCH) {
      learned.put(
          WorldSettings.STEPS,
          new BigDecimal(steps, new MathContext(1, RoundingMode.UP)).longValue());
    }
    learned.keySet().removeAll(space.world().keySet());
    return space.withWorld(learned);
  }

  /** Returns a line for each thing that was learned. */
  public List<String> inWords(ExplorationSpace space) {
    String serves =
        switch (serving) {
          case ALL -> "every node takes reads and writes";
          case LEADER_WRITES -> "every node takes reads, but not every node writes";
          case LEADER -> "not every node answers, so clients look for the leader";
        };
    return List.of(
        "serves:   " + serves,
        "survives: " + ServicesTarget.namesOf(space.target()).in(survivalInWords(space)),
        "takes:    "
            + Phrases.seconds(start.toNanos())
            + " to start"
            + failover()
                .map(time -> ", and up to " + Phrases.seconds(time.toNanos()) + " to fail over")
                .orElse(""),
        "costs:    " + Phrases.count(eventsPerSecond, "event") + " for a virtual second");
  }

  private String survivalInWords(ExplorationSpace space) {
    if (losses.isEmpty()) {
      return "no loss, since no node has a replica";
    }
    if (!fatal().isEmpty()) {
      return "not "
          + String.join(", ", fatal())
          + (survives(space) == Survives.NOTHING
              ? "; so it must answer only while all nodes run"
              : "; but the target promises to survive that");
    }
    if (isPartial) {
      return losses.stream()
              .filter(Loss::isSurvived)
              .map(Loss::step)
              .collect(Collectors.joining(", "))
          + "; other losses cost too much to probe, so only the target's promise or --set survives counts";
    }
    List<String> single =
        groups(space).stream()
            .filter(group -> group.size() == 1)
            .map(group -> group.get(0))
            .toList();
    boolean mustServe = Liveness.DEFAULT.with(space.world()).isPromised(space.target(), 1, 1);
    return (survives(space) == Survives.ALL_BUT_ONE
            ? "the loss of all replicas but one"
            : "the loss of any one replica")
        + (single.isEmpty() ? "" : ", but there is no replica of " + String.join(", ", single))
        + (mustServe ? "" : "; it must answer only while all nodes run");
  }
}
