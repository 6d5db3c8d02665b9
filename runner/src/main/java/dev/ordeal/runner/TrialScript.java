package dev.ordeal.runner;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Liveness;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.nemesis.Heal;
import dev.ordeal.nemesis.NemesisStep;
import dev.ordeal.nemesis.Schedule;
import dev.ordeal.runner.cells.RecoveryTrials;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.clients.WorkloadClients;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.runner.owntests.OwnTests;
import dev.ordeal.runner.plan.NemesisText;
import dev.ordeal.runner.walk.OfferedActions;
import dev.ordeal.runner.walk.ProbeSteps;
import dev.ordeal.runner.walk.RandomWalk;
import dev.ordeal.runner.walk.TimedWalk;
import dev.ordeal.runner.walk.Walk;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkText;
import dev.ordeal.workload.Generators;
import dev.ordeal.workload.TimedOperation;
import dev.ordeal.workload.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The operations and faults of a trial.
 *
 * @param workload the operations and their checker
 * @param schedule the faults and their times
 * @param heal which nodes recover at the end
 * @param walk the steps that take the place of the schedule, if the nemesis walks
 * @param inspection where the trial stops early, and what it keeps of its nodes
 * @param director takes the place of the schedule and the workload's generator, on real nodes
 */
public record TrialScript(
    Workload workload,
    Schedule schedule,
    Heal heal,
    Optional<Walk> walk,
    Inspection inspection,
    Optional<Director> director) {
  /** Separates the draw of the core from those of workload and nemesis, which share the seed. */
  private static final long CORE = 0x636f_7265L;

  /** Creates a script that runs to its end. */
  public TrialScript(Workload workload, Schedule schedule, Heal heal, Optional<Walk> walk) {
    this(workload, schedule, heal, walk, Inspection.NONE, Optional.empty());
  }

  /** Creates a script without a walk. */
  public TrialScript(Workload workload, Schedule schedule, Heal heal) {
    this(workload, schedule, heal, Optional.empty());
  }

  TrialScript with(Inspection other) {
    return new TrialScript(workload, schedule, heal, walk, other, director);
  }

  boolean hasFaults() {
    return walk.map(Walk::hasFaults)
        .orElseGet(() -> !(schedule.next(0) instanceof NemesisStep.Done));
  }

  /** Returns a new driver for one run on this cluster. */
  Driver driver(TrialPlan plan, Deployment deployment) {
    Optional<OwnTests> own = OwnTests.of(plan, deployment);
    if (own.isPresent()) {
      return new OwnTestsDriver(own.get(), this, deployment.cluster().nodes());
    }
    Optional<SelfDriven> test = SelfDriven.of(plan);
    if (test.isPresent()) {
      return new TestDriver(
          test.get(), walk.map(given -> ((GivenFaults) given).lines()).orElse(List.of()));
    }
    if (director.isPresent()) {
      return new DirectedDriver(director.get());
    }
    return walk.isPresent()
        ? new WalkDriver(walk.get(), deployment.cluster().nodes())
        : new ScheduleDriver(schedule);
  }

  /** Draws the script from the plan's seed. */
  public static TrialScript of(TrialPlan plan) {
    SplittableRandom ofWorkload = new SplittableRandom(plan.seed()).split();
    Workload drawn =
        WorkloadClients.fitted(plan.target(), plan.workload().draw(ofWorkload.nextLong()));
    long seed = nemesisSeed(plan.seed());
    if (SelfDriven.of(plan).isPresent()) {
      return new TrialScript(drawn, Schedule.NONE, heal(plan));
    }
    Optional<WalkText> text = NemesisText.walk(plan);
    Workload staggered =
        drawn.withGenerator(
            Generators.stagger(plan.rate(), ofWorkload.nextLong(), drawn.generator()));
    Judge judge = Judge.of(plan.target());
    if (text.isPresent() && judge == Judge.TESTS) {
      return new TrialScript(
          drawn, Schedule.NONE, heal(plan), Optional.of(recoveryWalk(plan, text.get())));
    }
    if (text.isPresent()) {
      List<String> nodes = plan.nodeNames();
      long until = plan.timeLimit().toNanos();
      List<List<String>> groups = plan.target().groups(nodes);
      boolean isUnknown = !Liveness.of(plan.environment()).assumesMajority(plan.target());
      List<Fault> injected =
          Stream.concat(
                  plan.nemesis().faults().stream()
                      .filter(each ->
                          WalkText.isInjected(each.family()) && !(each instanceof ActionFault)),
                  text.get().faults().stream()
                      .filter(WalkText::isPartial)
                      .filter(each -> nodes.size() > 1 || !each.matches("(partition|delay):.*"))
                      .flatMap(each -> Faults.BUILT_IN.parse(each).stream()))
              .toList();
      RandomWalk random =
          new RandomWalk(
              nodes,
              groups,
              text.get(),
              until,
              seed,
              injected,
              new OfferedActions(plan.target(), nodes).named(plan.nemesis().faults()));
      Walk walk =
          switch (judge.hasClients() ? text.get().kind() : WalkText.Kind.ROUNDS) {
            case ROUNDS, LONG, ELECTIONS ->
                text.get().cell().isEmpty()
                    ? random
                    : RecoveryTrials.of(plan.target(), ServiceFault.needing(text.get().faults()))
                        .amidRequests(
                            text.get().cell().getAsInt(),
                            RoleTarget.servingClients(plan.target(), nodes));
            case PROBE -> ProbeSteps.of(nodes, groups, text.get(), isUnknown);
            case TIMED -> new TimedWalk(random, plan.interval().toNanos());
          };
      // A walk has few operations, and each of them is there to prove something.
      return new TrialScript(
          walk.drivesClients() ? drawn.withEvidence(Map.of()) : staggered,
          Schedule.NONE,
          heal(plan),
          Optional.of(walk));
    }

    return new TrialScript(
        staggered, SingleNode.nemesis(plan).draw(seed, plan.interval()), heal(plan));
  }

  /** Returns the trial of the recovery table that a walk names, or else one that the seed draws. */
  private static Walk recoveryWalk(TrialPlan plan, WalkText text) {
    int number =
        text.cell().orElseGet(() -> new SplittableRandom(plan.seed()).nextInt(Integer.MAX_VALUE));
    return RecoveryTrials.of(plan.target(), ServiceFault.needing(text.faults()))
        .walk(number, plan.seed(), plan.workload().settings().get(CommandWorkload.RECOVERY_LIMIT));
  }

  /** Returns the seed of a trial's faults. */
  public static long nemesisSeed(long seed) {
    SplittableRandom seeds = new SplittableRandom(seed);
    seeds.split(); // The first is the workload's.
    return seeds.split().nextLong();
  }

  /** Returns which nodes recover at the end, drawn from the seed if the plan leaves it open. */
  public static Heal heal(TrialPlan plan) {
    if (!plan.heal().isDrawn()) {
      return plan.heal();
    }
    return plan.heal()
        .drawn(
            plan.nodeNames(),
            plan.target().groups(plan.nodeNames()),
            new SplittableRandom(plan.seed() ^ CORE));
  }

  /**
   * Returns a script with these operations and faults; only the final phase and the checker come
   * from the plan.
   */
  public static TrialScript scripted(
      TrialPlan plan, List<TimedOperation> operations, Schedule schedule) {
    Workload drawn = of(plan).workload();
    // A script may have few operations and still prove what it was written for.
    Workload scripted = drawn.withGenerator(Generators.script(operations)).withEvidence(Map.of());
    return new TrialScript(scripted, schedule, heal(plan));
  }

  /**
   * Returns a script that takes these steps.
   *
   * @param plan has a walk as its nemesis
   * @param operations at their times; if there are none, the steps drive the clients
   */
  public static TrialScript walked(
      TrialPlan plan, List<TimedOperation> operations, List<WalkStep> steps) {
    TrialScript base = operations.isEmpty() ? of(plan) : scripted(plan, operations, Schedule.NONE);
    Walk walk =
        SelfDriven.of(plan).isPresent()
            ? new GivenFaults(steps)
            : new Walk.Listed(steps, operations.isEmpty());
    return new TrialScript(base.workload(), Schedule.NONE, base.heal(), Optional.of(walk));
  }
}
