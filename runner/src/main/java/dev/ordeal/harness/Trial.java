package dev.ordeal.harness;

import dev.ordeal.environments.Environment;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.nemesis.Heal;
import dev.ordeal.nemesis.NemesisPlan;
import dev.ordeal.runner.FittingWorkloads;
import dev.ordeal.runner.TrialLifecycle;
import dev.ordeal.runner.TrialScript;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.plan.NemesisText;
import dev.ordeal.runner.plan.TrialOptions;
import dev.ordeal.targetapi.file.FileLevel;
import dev.ordeal.targetapi.file.TargetFile;
import dev.ordeal.targetapi.maven.FetchedLibraries;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.WorkloadPlan;
import dev.ordeal.workload.settings.Nearest;
import dev.ordeal.workload.settings.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * A trial: choose a target, an environment, a workload and a nemesis, then run it. This is the
 * entry point of Ordeal as a library.
 *
 * <pre>{@code
 * TrialResult result =
 *     Trial.named("register")
 *         .target(new PaxosTarget())
 *         .on(local())
 *         .workload(register())
 *         .nemesis("partition,kill,pause")
 *         .timeLimit(Duration.ofSeconds(30))
 *         .run();
 * }</pre>
 *
 * <p>Immutable: each choice returns another trial. Target and environment are required; everything
 * else has the defaults of the command line. Without a chosen seed, the trial uses the system
 * property {@value #SEED_PROPERTY}, or else a new seed for each run.
 */
public final class Trial implements Cloneable {
  /** The system property that sets the seed of trials that choose none. */
  public static final String SEED_PROPERTY = "ordeal.seed";

  /** The default run store, relative to the working directory. */
  public static final Path DEFAULT_STORE = Path.of("target", "ordeal");

  private static final NemesisPlan STANDARD_NEMESIS =
      NemesisText.parse("partition,kill,pause", Faults.BUILT_IN);
  private static final long LONGEST_INTERVAL_MILLIS = 5_000;
  private static final long SHORTEST_INTERVAL_MILLIS = 1_000;
  private static final int INTERVALS = 12;
  private static final int NODES = 5;

  private String name;
  private Target target;
  private Environment environment;
  private Integer nodes;
  private WorkloadPlan workload;
  private NemesisPlan nemesis = STANDARD_NEMESIS;
  private Heal heal = Heal.ALL;
  private Duration interval;
  private Duration timeLimit = Duration.ofSeconds(60);
  private int clients = 10;
  private double rate = 200;
  private Duration clientTimeout = Duration.ofSeconds(2);
  private Duration checkTimeout = Duration.ofSeconds(60);
  private Long seed;
  private Path store = DEFAULT_STORE;
  private String origin;
  private LongFunction<String> rerun;
  private TrialListener listener = TrialListener.NONE;

  private Trial(String name) {
    this.name = Objects.requireNonNull(name, "name");
  }

  /** Begins a trial; its name is that of its folder in the run store. */
  public static Trial named(String name) {
    return new Trial(name);
  }

  /** Begins with the choices of a plan. */
  public static Trial of(TrialPlan plan) {
    Trial trial = new Trial(plan.name());
    trial.target = plan.target();
    trial.environment = plan.environment();
    trial.nodes = plan.nodes();
    trial.workload = plan.workload();
    trial.nemesis = plan.nemesis();
    trial.heal = plan.heal();
    trial.interval = plan.interval();
    trial.timeLimit = plan.timeLimit();
    trial.clients = plan.clients();
    trial.rate = plan.rate();
    trial.clientTimeout = plan.clientTimeout();
    trial.checkTimeout = plan.checkTimeout();
    trial.seed = plan.seed();
    trial.store = plan.store();
    trial.origin = plan.origin();
    return trial;
  }

  /** Returns a changed copy. */
  private Trial but(Consumer<Trial> change) {
    try {
      Trial copy = (Trial) clone();
      change.accept(copy);
      return copy;
    } catch (CloneNotSupportedException e) {
      throw new AssertionError("a trial can be cloned", e);
    }
  }

  /** Sets the name of its folder in the run store. */
  public Trial name(String chosen) {
    return but(trial -> trial.name = Objects.requireNonNull(chosen, "name"));
  }

  /** Sets the system on trial. */
  public Trial target(Target chosen) {
    return but(trial -> trial.target = chosen);
  }

  /** Sets where its nodes run; see {@link Environments}. */
  public Trial on(Environment chosen) {
    return but(trial -> {
      trial.environment = chosen;
      chosen.nodes().ifPresent(fixed -> trial.nodes = fixed);
    });
  }

  /**
   * Changes settings of the environment, which must be chosen first.
   *
   * @throws IllegalArgumentException with one line if it has no such setting
   */
  public Trial environmentSettings(Map<String, Object> changes) {
    if (environment instanceof SimEnvironment
        && !changes.isEmpty()
        && ComposeTarget.OPTIONS.containsAll(changes.keySet())) {
      if (target == null
          || (!changes.containsKey(DockerEnvironment.COMPOSE)
              && ComposeTarget.of(target).isEmpty())) {
        throw new IllegalArgumentException(
            "name the target first, then the Compose file, and then its services");
      }
      return target(ComposeTarget.configured(target, changes));
    }
    return on(environment.with(changes));
  }

  /** Sets the number of nodes, n1 to nN. Default: 5, or 1 if the target does not replicate. */
  public Trial nodes(int chosen) {
    return but(trial -> trial.nodes = chosen);
  }

  private WorkloadPlan chosenWorkload() {
    if (workload != null) {
      return workload;
    }
    return target == null
        ? new RegisterWorkload()
        : FetchedLibraries.assumed(() -> FittingWorkloads.usual(target));
  }

  /**
   * Sets what clients do: one of {@link dev.ordeal.workload.Workloads}, or your own. Default:
   * register, or the only one that the target can run.
   */
  public Trial workload(WorkloadPlan chosen) {
    return but(trial -> trial.workload = chosen);
  }

  /**
   * Sets a setting of the target or of the workload, whichever declares it. Choose these first.
   *
   * @param name the setting, or {@code target.NAME} or {@code workload.NAME} if both declare it
   * @param value a text as on the command line, or a JSON value
   * @throws IllegalArgumentException if the name is unknown or the value invalid, in one line
   */
  public Trial set(String name, Object value) {
    String[] parts = name.split("\\.", 2);
    String owner = parts.length == 2 ? parts[0] : "";
    String setting = parts[parts.length - 1];
    Settings ofTarget = target == null ? Settings.NONE : target.settings();
    WorkloadPlan workload = chosenWorkload();
    boolean forTarget = List.of("", "target").contains(owner) && ofTarget.find(setting).isPresent();
    boolean forWorkload =
        List.of("", "workload").contains(owner) && workload.settings().find(setting).isPresent();
    if (forTarget && forWorkload) {
      throw new IllegalArgumentException(
          "both the target and the workload have a setting '%s': write target.%1$s or workload.%1$s"
              .formatted(setting));
    }
    if (!forTarget && !forWorkload) {
      if (target != null && name.equals(ChosenImage.SETTING.name())) {
        throw new IllegalArgumentException(
            "target %s takes no image: %s"
                .formatted(
                    target.name(),
                    TargetFile.describes(target)
                        ? "name it in the file's section 'node', or in the Compose file"
                        : "Ordeal builds its nodes"
                            + (ofTarget.find("version").isPresent()
                                ? "; choose the library with --set version"
                                : "")));
      }
      List<String> names = new ArrayList<>();
      ofTarget.declared().forEach(each -> names.add(each.name()));
      workload.settings().declared().forEach(each -> names.add(each.name()));
      String unknown = Nearest.unknown("setting", name, names);
      throw new IllegalArgumentException(
          target == null ? unknown : TargetFile.atSettings(target, unknown));
    }
    if (forWorkload) {
      return workload(workload.with(changed(workload.settings(), setting, value)));
    }
    Target next = target.with(changed(ofTarget, setting, value));
    return this.workload == null
        ? target(next)
        : target(next).workload(FileLevel.carriedOver(target, next, workload));
  }

  private static Settings changed(Settings settings, String name, Object value) {
    return value instanceof String text
        ? settings.parse(name, text)
        : settings.with(Map.of(name, value));
  }

  /**
   * Says what goes wrong, as on the command line: {@code partition,kill:leader}, {@code none}, or
   * with times as in {@code kill:leader@5s+10s}.
   *
   * @param own faults of your own, from which the nemesis draws as well
   * @throws IllegalArgumentException with one line that names the wrong word
   */
  public Trial nemesis(String text, Fault... own) {
    NemesisPlan plan = nemesis(text, Faults.load()).nemesis;
    if (own.length == 0) {
      return nemesis(plan);
    }
    if (!plan.timetable().isEmpty()) {
      throw new IllegalArgumentException(
          "'" + text + "' gives faults their times, and faults of your own have none");
    }
    List<Fault> all = new ArrayList<>(plan.faults());
    List<String> words = new ArrayList<>(all.isEmpty() ? List.of() : List.of(text));
    for (Fault fault : own) {
      all.add(fault);
      words.add(fault.family());
    }
    return nemesis(NemesisPlan.random(String.join(",", words), all));
  }

  /**
   * Chooses the nemesis from its text, looking faults up in {@code known}. To aim a fault at a
   * role, as in {@code kill:shop}, choose the target first.
   */
  public Trial nemesis(String text, Faults known) {
    return nemesis(NemesisText.parse(text, known, RoleTarget.aims(withRoles())));
  }

  /** Says what goes wrong. */
  public Trial nemesis(NemesisPlan chosen) {
    return but(trial -> trial.nemesis = Objects.requireNonNull(chosen, "nemesis"));
  }

  /** Sets which nodes recover at the end. Default: all. */
  public Trial heal(Heal chosen) {
    return but(trial -> trial.heal = Objects.requireNonNull(chosen, "heal"));
  }

  /** Sets the mean duration of a fault and of the pause between faults; null derives it. */
  public Trial interval(Duration chosen) {
    return but(trial -> trial.interval = chosen);
  }

  /** Sets how long clients and nemesis are active. Default: one minute. */
  public Trial timeLimit(Duration chosen) {
    return but(trial -> trial.timeLimit = chosen);
  }

  /** Sets the number of client threads; thread t talks to node t mod N. */
  public Trial clients(int chosen) {
    return but(trial -> trial.clients = chosen);
  }

  /** Sets the operations per second over all clients. */
  public Trial rate(double chosen) {
    return but(trial -> trial.rate = chosen);
  }

  /** Sets the client timeout, after which the outcome of an operation is unknown. */
  public Trial clientTimeout(Duration chosen) {
    return but(trial -> trial.clientTimeout = chosen);
  }

  /** Sets the time limit of the checker, after which the verdict is unknown. */
  public Trial checkTimeout(Duration chosen) {
    return but(trial -> trial.checkTimeout = chosen);
  }

  /** Sets the seed of every random decision. */
  public Trial seed(long chosen) {
    return but(trial -> trial.seed = chosen);
  }

  /** Sets the run store. Default: {@link #DEFAULT_STORE}. */
  public Trial store(Path chosen) {
    return but(trial -> trial.store = chosen);
  }

  /** Sets the command that repeats this trial, if it is not one {@code ordeal test}. */
  public Trial origin(String chosen) {
    return but(trial -> trial.origin = chosen);
  }

  /** Sets what a reader does to repeat the trial with a given seed. */
  public Trial rerunBy(LongFunction<String> words) {
    return but(trial -> trial.rerun = words);
  }

  /** Adds a listener. */
  public Trial listener(TrialListener added) {
    return but(trial -> trial.listener = listener.and(added));
  }

  /**
   * Returns the plan, including the seed.
   *
   * @throws IllegalArgumentException with one line if the choices are invalid
   */
  public TrialPlan plan() {
    if (target == null) {
      throw new IllegalArgumentException("no target: choose one with target(…)");
    }
    if (environment == null) {
      throw new IllegalArgumentException(
          "no environment: choose one with on(local()), on(docker()) or on(sim())");
    }
    NemesisText.checkWithin(nemesis, timeLimit);
    Target system = withRoles();
    long decided = seed == null ? anySeed() : seed;
    TrialPlan plan =
        new TrialPlan(
            name,
            system,
            ComposeTarget.environmentFor(system, environment),
            nodes == null ? usualNodes(system) : nodes,
            FileLevel.applied(system, chosenWorkload()),
            nemesis,
            heal,
            interval == null ? intervalFor(timeLimit) : interval,
            timeLimit,
            clients,
            rate,
            clientTimeout,
            checkTimeout,
            decided,
            store,
            origin == null && rerun != null ? rerun.apply(decided) : origin);
    TrialOptions.check(plan);
    return plan;
  }

  private Target withRoles() {
    return TrialSimulator.withRoles(
        target, environment == null ? Map.of() : environment.settings());
  }

  private static int usualNodes(Target target) {
    return target.nodeNames(target.replicates() ? NODES : 1).size();
  }

  /** Short trials have short faults, so that each kind occurs. */
  private static Duration intervalFor(Duration timeLimit) {
    // The first fault begins after up to one and a half intervals.
    if (timeLimit.toMillis() <= SHORTEST_INTERVAL_MILLIS * 3 / 2) {
      return Duration.ofMillis(Math.max(1, timeLimit.toMillis() / 2));
    }
    long millis = timeLimit.toMillis() / INTERVALS;
    return Duration.ofMillis(
        Math.max(SHORTEST_INTERVAL_MILLIS, Math.min(LONGEST_INTERVAL_MILLIS, millis)));
  }

  private static long anySeed() {
    String property = System.getProperty(SEED_PROPERTY);
    if (property == null) {
      return new SplittableRandom().nextInt(1, Integer.MAX_VALUE);
    }
    try {
      return Long.parseLong(property.strip());
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "-D" + SEED_PROPERTY + " must be a whole number, not '" + property + "'", e);
    }
  }

  /**
   * Runs the trial in the calling thread, from launch to report.
   *
   * @return the verdict, the history and the directory of the run
   * @throws TrialException if there is no verdict: the trial cannot run, failed or was interrupted
   * @throws IllegalArgumentException with one line if the choices are invalid
   */
  public TrialResult run() throws TrialException {
    Trial again = rerun == null ? rerunBy(Trial::sameProgram) : this;
    return run(again.plan(), listener);
  }

  private static String sameProgram(long seed) {
    return "the same program, with -D" + SEED_PROPERTY + "=" + seed;
  }

  /**
   * Returns why a plan is impossible on any machine: a fault that its environment cannot inject, or
   * operations that the target's clients do not know.
   */
  public static Optional<String> refusal(TrialPlan plan) {
    return TrialLifecycle.refusal(plan, TrialScript.of(plan));
  }

  /** Runs a plan, as {@link #run()} does. */
  public static TrialResult run(TrialPlan plan, TrialListener listener) throws TrialException {
    return run(TrialLifecycle.of(plan, listener), listener);
  }

  /**
   * Runs a plan on real nodes, and ends the trial early if it can be seen to be invalid.
   *
   * @throws TrialException if there is no verdict
   */
  public static TrialResult run(TrialPlan plan, OnViolation onViolation, TrialListener listener)
      throws TrialException {
    return run(TrialLifecycle.of(plan, listener).with(onViolation), listener);
  }

  /** Runs a plan with a given script instead of the one drawn from its seed. */
  public static TrialResult run(TrialPlan plan, TrialScript script, TrialListener listener)
      throws TrialException {
    return run(TrialLifecycle.scripted(plan, script, listener), listener);
  }

  private static TrialResult run(TrialLifecycle trial, TrialListener listener)
      throws TrialException {
    TrialResult result = trial.run();
    listener.judged(result);
    return result;
  }
}
