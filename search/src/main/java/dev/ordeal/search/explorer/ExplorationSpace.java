package dev.ordeal.search.explorer;

import dev.ordeal.environments.RealStack;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.LaunchCheck;
import dev.ordeal.environments.simulated.jvm.Races;
import dev.ordeal.environments.simulated.jvm.StartDate;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.ActionVariation;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.MembershipTarget;
import dev.ordeal.harness.target.PartitionedTarget;
import dev.ordeal.harness.target.PlantedBug;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.target.Variation;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.nemesis.LinkFault;
import dev.ordeal.nemesis.PartitionFault;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.FittingWorkloads;
import dev.ordeal.runner.cells.RecoveryTrials;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.runner.plan.TrialCommand;
import dev.ordeal.runner.registry.UserClassPath;
import dev.ordeal.runner.walk.OfferedActions;
import dev.ordeal.runner.walk.WalkText;
import dev.ordeal.targetapi.file.FileLevel;
import dev.ordeal.targetapi.shell.Shell;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.WorkloadPlan;
import dev.ordeal.workload.settings.Nearest;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The space of trials that an exploration draws from.
 *
 * @param target the system under test; only its layout varies
 * @param workload the workload; only its load varies
 * @param known all faults by name
 * @param nemesis the faults as given on the command line
 * @param faults the faults to draw from, each as on the command line
 * @param nodes the size of every cluster; drawn if empty
 * @param world the settings of the simulated world that no trial draws
 * @param hasActions whether walks do more than read, write and break things
 */
public record ExplorationSpace(
    Target target,
    WorkloadPlan workload,
    Faults known,
    String nemesis,
    List<String> faults,
    OptionalInt nodes,
    Map<String, Object> world,
    boolean hasActions) {
  private static final String ALL = "all";

  /** The nemesis of a recovery table on Docker that has only its main faults. */
  public static final String MAIN = "main";

  /**
   * The nemesis of a search on Docker without that option: the telling faults, broken calls and
   * overlaps.
   */
  public static final String DEFAULT = "default";

  /** The word for broken calls in the nemesis of a search on Docker. */
  private static final String CALLS = "calls";

  /** The word for overlapping requests. If it stands alone, a race is a failure. */
  private static final String OVERLAPS = "overlaps";

  /** Faults that find most defects of whole programs, although {@code all} leaves them out. */
  private static final List<String> OF_PROGRAMS = List.of("restarts", "power", "disk:slow");

  /** Faults that programs for Maelstrom must tolerate, even if they keep everything in memory. */
  private static final List<String> OF_MESSAGE_PROGRAMS = List.of("partition", "pause", "delay");

  private static final String PLANT = "plant";
  private static final Setting<Boolean> ACTIONS =
      new Setting<>(
          "actions",
          ValueType.flag(),
          true,
          "Whether walks do more than read, write and break things");

  /** Copies the list. */
  public ExplorationSpace {
    faults = List.copyOf(faults);
    world = Collections.unmodifiableMap(new TreeMap<>(world));
  }

  /** Creates a space in which trials draw their nodes and their world. */
  public ExplorationSpace(
      Target target, WorkloadPlan workload, Faults known, String nemesis, List<String> faults) {
    this(target, workload, known, nemesis, faults, OptionalInt.empty(), Map.of(), true);
  }

  /** Returns whether a search on Docker also breaks the calls between services. */
  public boolean breaksCalls() {
    return faults.contains(CALLS) && !nemesis.equals(MAIN);
  }

  /** Returns whether it also makes the requests of the tests overlap. */
  public boolean overlapsRequests() {
    return faults.contains(OVERLAPS) && !nemesis.equals(MAIN);
  }

  /** Returns whether it does either, and so has work even without a cell. */
  public boolean watchesCalls() {
    return breaksCalls() || overlapsRequests();
  }

  /**
   * Returns the space with the given faults.
   *
   * @param nemesis {@code all}, {@code none}, or faults as for one trial
   * @throws IllegalArgumentException with one line that names an unknown fault, or one that the
   *     simulation cannot inject
   */
  public static ExplorationSpace of(
      Target target, WorkloadPlan workload, Faults known, String nemesis) {
    if (RealStack.hostOf(target).isPresent()) {
      boolean hasPods = RealStack.of(target).orElseThrow().hasPods();
      List<String> columns =
          Stream.of(
                  ServiceFault.of(hasPods)
                      .filter(each -> each != ServiceFault.DAY)
                      .map(ServiceFault::fault),
                  Stream.of(CALLS, OVERLAPS).filter(any -> !hasPods),
                  RecoveryTrials.actionsOf(target).stream().map(ActionFault::word))
              .flatMap(some -> some)
              .distinct()
              .toList();
      List<String> named =
          List.of(ALL, MAIN, DEFAULT).contains(nemesis)
              ? columns
              : List.of(nemesis.split(" *, *", -1));
      for (String fault : named) {
        if (!columns.contains(fault)) {
          throw new IllegalArgumentException(
              "--nemesis: " + Nearest.unknown("fault of a recovery table", fault, columns));
        }
      }
      return new ExplorationSpace(
          target,
          nemesis.equals(OVERLAPS)
              ? workload.with(workload.settings().with(CommandWorkload.STRICT, true))
              : workload,
          known,
          nemesis,
          named);
    }
    Optional<WalkText> walk = WalkText.parse(nemesis);
    if (walk.isPresent()) {
      boolean alone = !nemesis.contains(",");
      String faults = alone ? ALL : String.join(",", walk.get().faults());
      return new ExplorationSpace(
          target, workload, known, nemesis, of(target, workload, known, faults).faults());
    }
    boolean isAll = nemesis.strip().equals(ALL);
    if (isAll && target.messageProgram().isPresent()) {
      return new ExplorationSpace(target, workload, known, nemesis, OF_MESSAGE_PROGRAMS);
    }
    SimEnvironment simulation = new SimEnvironment();
    List<String> faults = new ArrayList<>();
    if (isAll && target.simulated().isEmpty()) {
      faults.addAll(OF_PROGRAMS);
    }
    if (isAll
        && target.changesMembers()
        && simulation.capabilities(target).contains(Capability.LEAVE)) {
      faults.add(TrialParameters.LEAVE);
    }
    if (isAll) {
      faults.addAll(neededBy(bugOf(target), target, known));
    }
    for (Fault fault : known.parse(nemesis, RoleTarget.aims(target))) {
      boolean possible =
          simulation.capabilities(target).containsAll(fault.needs())
              && !SimEnvironment.hidesDamage(target, fault);
      Optional<String> refusal =
          possible
              ? target.refusal(fault)
              : Optional.of(
                  "the simulation does not support the fault '%s'".formatted(fault.family()));
      if (refusal.isEmpty()) {
        // These two touch only UDP, which few Java programs use.
        if (!isAll
            || target.simulated().isPresent()
            || !List.of("duplicate", "reorder").contains(fault.family())) {
          faults.add(fault.family());
        }
      } else if (!isAll) {
        throw new IllegalArgumentException(refusal.get());
      }
    }
    if (isAll) {
      faults.removeIf(each -> !promises(target, known, each));
    }
    boolean listed = !isAll && !nemesis.strip().equals("none");
    return new ExplorationSpace(
        target,
        workload,
        known,
        nemesis,
        listed ? Arrays.stream(nemesis.split(",", -1)).map(String::strip).toList() : faults);
  }

  static boolean promises(Target target, Faults known, String fault) {
    return known.parse(fault, RoleTarget.aims(target)).stream()
        .allMatch(each -> TargetAbilities.of(target).unpromised(each).isEmpty());
  }

  private static List<Variation<?>> variations(Target target) {
    return TargetAbilities.of(target).variations();
  }

  private Stream<Setting<?>> variedSettings() {
    return Stream.concat(
            variations(target).stream(),
            ActionVariation.offeredBy(target, ActionVariation.Use.values()).stream())
        .map(Variation::setting);
  }

  /**
   * Returns the target with drawn values for some settings that the user did not set. Half of the
   * trials keep all defaults. A quarter keep each with a chance of one half. The rest give nearly
   * all settings their most extreme value, because some code runs only if several are set: a log is
   * purged only with snapshots and small segments. A value is not taken if the target would no
   * longer promise to survive one of the faults.
   */
  Target drawn(Target target, SplittableRandom random) {
    Target drawn = drawn(target, random, known, faults);
    return WorkloadDraw.leavesRoom(target, drawn, workload) ? drawn : target;
  }

  /** Does the same for a target outside any space, which these faults may hit. */
  public static Target drawn(
      Target target, SplittableRandom random, Faults known, List<String> faults) {
    if (variations(target).isEmpty() || random.nextBoolean()) {
      return target;
    }
    List<String> promised = faults.stream().filter(each -> promises(target, known, each)).toList();
    Target drawn = target;
    boolean extreme = random.nextBoolean();
    for (Variation<?> variation : variations(target)) {
      if (!target.settings().isGiven(variation.setting()) && random.nextInt(extreme ? 8 : 2) > 0) {
        Settings settings = drawn.settings();
        Target varied =
            drawn.with(extreme ? variation.extreme(settings) : variation.drawn(settings, random));
        if (promised.stream().allMatch(each -> promises(varied, known, each))) {
          drawn = varied;
        }
      }
    }
    return drawn;
  }

  /**
   * Returns the space with a setting of the target, the workload or the world changed. A name that
   * the target or workload has too needs {@code world.} before it.
   */
  public ExplorationSpace set(String name, String value) {
    boolean isTaken =
        target.settings().find(name).or(() -> workload.settings().find(name)).isPresent();
    if (!isTaken && List.of(ACTIONS.name(), WorldSettings.PREFIX + ACTIONS.name()).contains(name)) {
      boolean acts = Settings.of(ACTIONS).parse(ACTIONS.name(), value).get(ACTIONS);
      return new ExplorationSpace(target, workload, known, nemesis, faults, nodes, world, acts);
    }
    if (!isTaken && WorldSettings.has(name)) {
      return withWorld(WorldSettings.parse(name, value, target));
    }
    Trial trial = Trial.named("explore").target(target).on(new SimEnvironment());
    TrialPlan plan = trial.workload(workload).set(name, value).plan();
    List<String> promised = of(plan.target(), plan.workload(), known, nemesis).faults;
    return new ExplorationSpace(
        plan.target(), plan.workload(), known, nemesis, promised, nodes, world, hasActions);
  }

  /** Returns the space with a date on which its certificates are valid, unless it has a date. */
  public ExplorationSpace dated() {
    return withWorld(StartDate.setting(target, world));
  }

  /** Returns the same space for another form of its target. */
  public ExplorationSpace with(Target other) {
    return new ExplorationSpace(other, workload, known, nemesis, faults, nodes, world, hasActions);
  }

  ExplorationSpace withWorld(Map<String, Object> settings) {
    Map<String, Object> all = new TreeMap<>(world);
    all.putAll(settings);
    return new ExplorationSpace(target, workload, known, nemesis, faults, nodes, all, hasActions);
  }

  /**
   * Returns the space of clusters with this many nodes.
   *
   * @throws IllegalArgumentException with one line, if the target has no such cluster
   */
  public ExplorationSpace withNodes(int count) {
    TrialPlan plan =
        Trial.named("explore")
            .target(target)
            .on(new SimEnvironment())
            .workload(workload)
            .nemesis(isGeneral() || !namedActions().isEmpty() ? "none" : nemesis, known)
            .nodes(count)
            .clients(count)
            .plan();
    Optional<String> refusal = Trial.refusal(plan);
    if (refusal.isPresent()) {
      throw new IllegalArgumentException(refusal.get());
    }
    return new ExplorationSpace(
        target, workload, known, nemesis, faults, OptionalInt.of(count), world, hasActions);
  }

  /** Returns the size of a cluster for which this size was drawn. */
  int size(int drawn) {
    return target.nodeNames(nodes.orElse(target.replicates() ? drawn : 1)).size();
  }

  /**
   * Returns the settings that a trial has drawn and that differ from the default, as {@code
   * name=value}.
   */
  public List<String> drawnSettings(TrialPlan plan) {
    Map<String, Object> drawn = new LinkedHashMap<>(plan.environment().settings());
    drawn.keySet().removeIf(name -> world.containsKey(name) || !WorldSettings.isDrawn(name));
    drawn.computeIfPresent(Races.SWITCHES, (name, lines) -> ((List<?>) lines).size());
    Map<String, Object> ofTarget = plan.target().settings().changes();
    variedSettings()
        .filter(each -> !target.settings().isGiven(each) && ofTarget.containsKey(each.name()))
        .forEach(each -> drawn.put(each.name(), ofTarget.get(each.name())));
    if (!plan.workload().name().equals(workload.name()) && WorkloadDraw.isDrawn(plan.workload())) {
      drawn.put("workload", plan.workload().name());
    }
    if (WorkloadDraw.given(workload).isEmpty()) {
      drawn.putAll(WorkloadDraw.settings(plan.workload()));
    }
    OfferedActions.allowingMemberChanges(target).stream()
        .flatMap(allowing -> allowing.settings().changes().keySet().stream())
        .filter(
            name -> ofTarget.containsKey(name) && !target.settings().changes().containsKey(name))
        .forEach(name -> drawn.put(name, ofTarget.get(name)));
    return drawn.entrySet().stream().map(Object::toString).toList();
  }

  /** Returns whether the simulation runs whole programs, which have no random conditions. */
  boolean isOfPrograms() {
    return target.simulated().isEmpty();
  }

  /** Returns whether its nodes are Java programs. */
  public boolean isOfJavaPrograms() {
    return SimEnvironment.runsJavaPrograms(target);
  }

  /** Returns what judges its trials. */
  Judge judge() {
    return Judge.of(target);
  }

  boolean hasTestCommands() {
    return !judge().hasClients();
  }

  /** Returns whether its nodes speak over standard input and output. */
  boolean isOfMessagePrograms() {
    return target.messageProgram().isPresent();
  }

  /** Returns the faults that timed trials draw from. A single node has no links. */
  List<String> timedFaults() {
    return size(3) > 1 || !isGeneral()
        ? faults.stream().filter(each -> !isAction(each)).toList()
        : faults.stream()
            .filter(each ->
                known.parse(each, RoleTarget.aims(target)).stream()
                    .noneMatch(
                        fault -> fault instanceof PartitionFault || fault instanceof LinkFault))
            .toList();
  }

  /** Returns the faults that walks draw from; none if none of them takes a node out. */
  public List<String> walkFaults() {
    List<String> usable =
        WalkText.FAULTS.stream()
            .filter(each ->
                faults.contains(each) || faults.contains(each.split(":", -1)[0]) || isImplied(each))
            .filter(each -> size(3) > 1 || !List.of("partition", "delay").contains(each))
            .toList();
    Stream<String> named =
        timedFaults().stream().filter(each -> !isGeneral() && WalkText.isInjected(each));
    return usable.stream().anyMatch(WalkText.WAYS::contains)
        ? Stream.concat(usable.stream(), named).toList()
        : List.of();
  }

  /** Returns the actions that the nemesis names. */
  List<Fault> namedActions() {
    return faults.stream()
        .filter(this::isAction)
        .flatMap(each -> known.parse(each).stream())
        .toList();
  }

  private boolean isAction(String fault) {
    return known.parse(fault, RoleTarget.aims(target)).stream()
        .anyMatch(ActionFault.class::isInstance);
  }

  /** Returns why an upgrade or an action that is asked for is impossible, in one line. */
  public Optional<String> actionRefusal() {
    return WalkActionDraw.refusal(this);
  }

  boolean isGeneral() {
    return nemesis.strip().matches(ALL + "|" + WalkText.WALK + "(:\\w+)?");
  }

  /** Walks of Java programs also inject disk errors, which random schedules leave out. */
  private boolean isImplied(String fault) {
    return isGeneral()
        && isOfJavaPrograms()
        && fault.startsWith("disk:")
        // A test command in a node would fail with that node's disk.
        && !hasTestCommands()
        && promises(target, known, fault)
        // A node whose disk has failed is killed before it comes back.
        && (fault.equals("disk:slow") || promises(target, known, "kill"));
  }

  Optional<WalkText> namedWalk() {
    return WalkText.parse(nemesis);
  }

  /** Returns whether all trials are walks, as when the nemesis names the walk. */
  boolean onlyWalks() {
    return namedWalk().isPresent() || (isPlanned() && hasTestCommands());
  }

  /** Returns whether its trials are so dear that a {@link CoveragePlan} chooses them. */
  public boolean isPlanned() {
    return faults.stream().anyMatch(WalkText.WAYS::contains)
        && isOfJavaPrograms()
        && !walkFaults().isEmpty()
        && judge() != Judge.TESTS;
  }

  /** Returns whether some walks may have a single node in place of a cluster. */
  boolean mayRunAlone() {
    try {
      return size(3) > 1 && size(1) == 1 && !withNodes(1).walkFaults().isEmpty();
    } catch (IllegalArgumentException needsMoreNodes) {
      return false;
    }
  }

  /** Returns the faults that only some walks of a cluster of this size get. */
  List<String> otherWalkFaults(int size) {
    List<String> others = new ArrayList<>(List.of("clock"));
    if (LaunchCheck.isOfLinuxPrograms(target)) {
      others.add("pause:thread");
    }
    if (size > 2) {
      others.addAll(List.of("partition:bridge", "partition:mute", "delay:link", "loss"));
    }
    others.removeIf(
        each -> !faults.contains(each.split(":", -1)[0]) || !promises(target, known, each));
    if (size > 2) {
      others.addAll(TargetAbilities.of(target).promisedDamage());
    }
    return others;
  }

  /** Returns how fast things happen in its trials. */
  Pace pace() {
    if (isOfMessagePrograms()) {
      return Pace.MESSAGES;
    }
    return isOfPrograms() ? Pace.PROGRAMS : Pace.MODELS;
  }

  /** Returns the planted bug, if any. */
  Optional<String> bug() {
    return bugOf(target);
  }

  private static Optional<String> bugOf(Target target) {
    return Optional.ofNullable(target.settings().changes().get(PLANT)).map(Object::toString);
  }

  /**
   * Returns the faults that a planted bug needs, although {@code all} leaves them out because most
   * systems do not survive them.
   */
  private static List<String> neededBy(Optional<String> bug, Target target, Faults known) {
    return target.plants().stream()
        .filter(each -> bug.equals(Optional.of(each.id())))
        .flatMap(each -> known.parse(each.faults()).stream())
        .filter(fault -> !fault.isTolerable() && !fault.family().equals(TrialParameters.LEAVE))
        .map(Fault::family)
        .toList();
  }

  /** Returns the name in the run store for failures with this planted bug, or without one. */
  static String runs(Optional<String> bug) {
    return bug.map(each -> "explore-" + each).orElse("explore");
  }

  /**
   * Returns the name of the workload to explore with unless another one is chosen.
   *
   * @param bug the planted bug, or null
   */
  public static String usualWorkload(Target target, String bug) {
    return target.plants().stream()
        .filter(each -> each.id().equals(bug))
        .map(PlantedBug::workload)
        .findFirst()
        .orElseGet(() -> FittingWorkloads.usual(target).name());
  }

  /** Returns the command that replays a trial, without its seed. */
  public String replayCommand() {
    boolean isStack = judge() == Judge.TESTS;
    StringBuilder command =
        new StringBuilder(
            isStack ? Shell.ordeal("replay") : Shell.ordeal("replay", "--target", target.name()));
    bug().ifPresent(bug -> command.append(" --plant ").append(bug));
    boolean isUsual = usualWorkload(target, bug().orElse(null)).equals(RegisterWorkload.NAME);
    if (!isStack && (!isUsual || !workload.name().equals(RegisterWorkload.NAME))) {
      command.append(" --workload ").append(workload.name());
    }
    Map<String, Object> settings = new LinkedHashMap<>(target.settings().changes());
    // A default that the user has set is not drawn, so a seed means another trial without it.
    variedSettings()
        .filter(target.settings()::isGiven)
        .forEach(each -> settings.put(each.name(), target.settings().toJson().get(each.name())));
    if (TargetAbilities.of(target).has(MembershipTarget.class)
        && OfferedActions.allowingMemberChanges(target).isEmpty()) {
      // Such a default may be what keeps the members fixed.
      target.settings().declared().stream()
          .filter(target.settings()::isGiven)
          .forEach(each -> settings.put(each.name(), target.settings().toJson().get(each.name())));
    }
    settings.remove(PLANT);
    if (isStack) {
      ComposeTarget.asGiven(settings);
    }
    if (ComposeTarget.of(target).isPresent()) {
      ComposeTarget.RECORDED.forEach(settings::remove);
      for (String option : ComposeTarget.OPTIONS) {
        Optional.ofNullable(settings.remove(option))
            .ifPresent(
                value -> command.append(" --" + option + " " + Shell.quoted(value.toString())));
      }
    }
    settings.putAll(FileLevel.changes(target, workload.settings()));
    settings.putAll(WorkloadDraw.given(workload));

    world.forEach((name, value) -> settings.put(WorldSettings.PREFIX + name, value));
    Optional.ofNullable(settings.remove(WorldSettings.PREFIX + StartDate.SETTING))
        .ifPresent(date -> command.append(" --date ").append(date));
    if (!hasActions) {
      settings.put(WorldSettings.PREFIX + ACTIONS.name(), false);
    }
    nodes.ifPresent(count -> command.append(" --nodes ").append(count));
    Secrets.masked(settings)
        .forEach(
            (name, value) -> command.append(" --set " + TrialCommand.quoted(name + "=" + value)));
    if (!nemesis.equals(ALL)) {
      command.append(" --nemesis ").append(nemesis);
    }
    return command.append(UserClassPath.option()).toString();
  }

  /** Returns the target with this layout, if it has one. */
  Target target(int partitions, int replicas) {
    return TargetAbilities.of(target).has(PartitionedTarget.class)
        ? target.with(
            changed(
                target.settings(),
                Map.of(
                    PartitionedTarget.PARTITIONS,
                    partitions,
                    PartitionedTarget.REPLICAS,
                    replicas)))
        : target;
  }

  /** Returns the workload with this load; one without such settings stays unchanged. */
  WorkloadPlan workload(int keys, String values) {
    return workload(Map.of("keys", keys, "values", values));
  }

  /** Returns the workload with those of these settings that it has. */
  WorkloadPlan workload(Map<String, Object> values) {
    return workload.with(changed(workload.settings(), values));
  }

  /** Applies drawn values to the settings that exist and that the user did not choose. */
  private static Settings changed(Settings settings, Map<String, Object> values) {
    Map<String, Object> drawn = new LinkedHashMap<>(values);
    drawn.keySet().removeIf(name -> settings.find(name).isEmpty());
    drawn.keySet().removeAll(settings.changes().keySet());
    return settings.with(drawn);
  }
}
