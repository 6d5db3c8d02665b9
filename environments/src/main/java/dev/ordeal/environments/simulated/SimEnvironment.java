package dev.ordeal.environments.simulated;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.Leftover;
import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.simulated.jvm.InterleavingKind;
import dev.ordeal.environments.simulated.jvm.JvmDeployment;
import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.environments.simulated.jvm.StartDate;
import dev.ordeal.environments.simulated.jvm.StartsItsNodes;
import dev.ordeal.environments.simulated.jvm.TestBed;
import dev.ordeal.environments.simulated.traced.TracedHost;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.environments.stdio.StdioDeployment;
import dev.ordeal.harness.target.MessageProgram;
import dev.ordeal.harness.target.SimulatedTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.simulator.Simulation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** Simulates a cluster in one thread and in virtual time, from the plan's seed. */
public final class SimEnvironment implements Environment {
  /**
   * The setting that runs a trial again whatever its verdict, and fails it if the trace differs.
   */
  public static final String TWICE = "twice";

  /** For models of nodes. */
  private final Conditions conditions;

  /** For Java programs. */
  private final ProgramWorld world;

  private final Liveness liveness;
  private final boolean twice;

  /** Whether the date was set, even to the usual one, so that no other is chosen. */
  private final boolean isDated;

  /** Creates an environment with the default conditions. */
  public SimEnvironment() {
    this(Conditions.DEFAULT);
  }

  /** Creates an environment with these conditions. */
  public SimEnvironment(Conditions conditions) {
    this(conditions, ProgramWorld.DEFAULT);
  }

  /** Creates an environment for Java programs whose threads take turns in this way. */
  public SimEnvironment(InterleavingKind interleaving) {
    this(Conditions.DEFAULT, ProgramWorld.DEFAULT.with(interleaving));
  }

  private SimEnvironment(Conditions conditions, ProgramWorld world) {
    this(conditions, world, Liveness.DEFAULT, false, false);
  }

  private SimEnvironment(
      Conditions conditions,
      ProgramWorld world,
      Liveness liveness,
      boolean twice,
      boolean isDated) {
    this.isDated = isDated;
    this.liveness = liveness;
    this.twice = twice;
    this.conditions = conditions;
    this.world = world;
  }

  /**
   * Draws a world for one trial of Java programs: how threads take turns, the network, what a power
   * failure leaves, and whether asserts are on. It has a smaller budget of steps than the default.
   */
  public static SimEnvironment drawnForPrograms(SplittableRandom random) {
    return new SimEnvironment(Conditions.DEFAULT, ProgramWorld.drawn(random));
  }

  @Override
  public String name() {
    return "sim";
  }

  @Override
  public Map<String, Object> settings() {
    Map<String, Object> settings = new LinkedHashMap<>(conditions.settings());
    settings.putAll(world.settings());
    if (isDated) {
      settings.put(StartDate.SETTING, world.date().toString());
    }
    settings.putAll(liveness.settings().changes());
    if (twice) {
      settings.put(TWICE, true);
    }
    return settings;
  }

  @Override
  public Environment with(Map<String, Object> settings) {
    Map<String, Object> ofModels = new LinkedHashMap<>(settings);
    ProgramWorld.SETTINGS.forEach(ofModels::remove);
    Liveness.SETTINGS.forEach(ofModels::remove);
    Object again = Objects.requireNonNullElse(ofModels.remove(TWICE), twice);
    if (!(again instanceof Boolean flag)) {
      throw new IllegalArgumentException("the setting 'twice' must be true or false, not " + again);
    }
    return new SimEnvironment(
        conditions.with(ofModels),
        world.with(settings),
        liveness.with(settings),
        flag,
        isDated || settings.containsKey(StartDate.SETTING));
  }

  /** Returns whether an environment has the setting {@link #TWICE}. */
  public static boolean runsTwice(Environment environment) {
    return environment instanceof SimEnvironment simulation && simulation.twice;
  }

  /** Returns environments with less random trouble for this target. */
  public List<SimEnvironment> quieter(Target target) {
    if (target.simulated().isPresent()) {
      return conditions.quieter().stream()
          .map(each -> new SimEnvironment(each, world, liveness, false, isDated))
          .toList();
    }
    return world.quieter().stream()
        .map(each -> new SimEnvironment(conditions, each, liveness, false, isDated))
        .toList();
  }

  @Override
  public Set<Capability> capabilities() {
    return SimCluster.supported();
  }

  @Override
  public Set<Capability> capabilities(Target target) {
    if (StartsItsNodes.of(target).isPresent()) {
      return TestBed.capabilities();
    }
    if (target.messageProgram().isPresent()) {
      return StdioDeployment.capabilities();
    }
    return target.simulated().isPresent() ? capabilities() : JvmDeployment.capabilities();
  }

  /**
   * Refuses conditions for programs, whose network and disks have none, and the settings of Java
   * programs for other targets.
   */
  @Override
  public Optional<String> refusal(Target target) {

    if (target.simulated().isPresent() && world.interleaving() != InterleavingKind.RANDOM) {
      return Optional.of(
          "the simulation of target %s runs no threads, so it has no interleaving"
              .formatted(target.name()));
    }
    Set<String> ofJava = world.with(InterleavingKind.RANDOM).settings().keySet();
    if (!ofJava.isEmpty()
        && (target.simulated().isPresent() || target.messageProgram().isPresent())) {
      return Optional.of(
          "the simulation of target %s has no settings %s, which are for Java programs"
              .formatted(target.name(), ofJava));
    }
    return target.simulated().isPresent() || conditions.settings().isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the simulation of programs, such as target %s, has no conditions %s"
                .formatted(target.name(), conditions.settings().keySet()));
  }

  /**
   * Returns whether the target's nodes are Java programs that another JVM must simulate; see {@link
   * dev.ordeal.simulator.SimulatorJvm}.
   */
  public static boolean needsOtherJvm(Environment environment, Target target) {
    return environment instanceof SimEnvironment
        && runsJavaPrograms(target)
        && !Simulation.isAvailable();
  }

  /** Returns how many trials of a target run at once by default. */
  public static int threads(Target target) {
    return runsJavaPrograms(target)
        ? WorkerHost.threads()
        : Runtime.getRuntime().availableProcessors();
  }

  /** Returns whether the simulation runs the target's nodes as Java programs. */
  public static boolean runsJavaPrograms(Target target) {
    return target.simulated().isEmpty() && target.messageProgram().isEmpty();
  }

  @Override
  public void check(Target target) throws EnvironmentException {

    if (target.messageProgram().isPresent()) {
      TracedHost.check();
    } else if (target.simulated().isEmpty()) {
      JvmDeployment.check(target);
    }
  }

  /** Simulates the target's own model of a node if it has one, and otherwise its program. */
  @Override
  public Deployment launch(Target target, ClusterPlan plan) throws EnvironmentException {
    Optional<MessageProgram> program = target.messageProgram();
    if (program.isPresent()) {
      TracedHost.check();
      return StdioDeployment.launch(
          program.get(), plan, new TracedHost(new VirtualLoop(), plan.seed()));
    }
    Optional<SimulatedTarget> simulated = target.simulated();
    return simulated.isPresent()
        ? new SimDeployment(simulated.get(), plan.nodes(), plan.seed(), conditions)
        : JvmDeployment.launch(target, plan, world);
  }

  /** Returns an empty list, since simulated clusters end with the harness. */
  @Override
  public List<Leftover> leftovers() {
    return List.of();
  }

  /** Returns whether a fault would damage the files of programs without naming that variant. */
  public static boolean hidesDamage(Target target, Fault fault) {
    return target.simulated().isEmpty()
        && fault instanceof DiskFault disk
        && disk.kinds().size() > 1
        && disk.kinds().stream().anyMatch(DiskFault.Kind::isDamage);
  }
}
