package dev.ordeal.runner.scenario;

import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.simulated.jvm.Races;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.nemesis.NemesisPlan;
import dev.ordeal.nemesis.TimedFault;
import dev.ordeal.nemesis.TimedSchedule;
import dev.ordeal.runner.Course;
import dev.ordeal.runner.SelfDriven;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialScript;
import dev.ordeal.runner.phases.LivenessFailure;
import dev.ordeal.runner.plan.NemesisText;
import dev.ordeal.runner.walk.StepReader;
import dev.ordeal.runner.walk.Walk;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkText;
import dev.ordeal.simulator.race.Switch;
import dev.ordeal.workload.TimedOperation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * A trial with a fixed script: it lists every operation of the clients and every fault with its
 * time, or the steps of a walk.
 *
 * @param plan all other options; the seed still determines random choices of the simulation, such
 *     as link delays
 * @param operations the operations in order of time
 * @param injections the beginnings and ends of faults in order of time; a fault without an end
 *     lasts until the time limit
 * @param steps the steps of a walk, which take the place of the injections
 * @param expected the kind of the expected failure; empty if none is expected
 * @param cause the cause of that failure; empty if any will do
 */
public record Scenario(
    TrialPlan plan,
    List<TimedOperation> operations,
    List<TimedSchedule.Entry> injections,
    List<WalkStep> steps,
    Optional<String> expected,
    Optional<String> cause) {
  /** Copies the lists. */
  public Scenario {
    operations = List.copyOf(operations);
    injections = List.copyOf(injections);
    steps = List.copyOf(steps);
  }

  /** Creates a scenario that expects no particular cause. */
  public Scenario(
      TrialPlan plan,
      List<TimedOperation> operations,
      List<TimedSchedule.Entry> injections,
      List<WalkStep> steps,
      Optional<String> expected) {
    this(plan, operations, injections, steps, expected, Optional.empty());
  }

  /** Creates a scenario without steps. */
  public Scenario(
      TrialPlan plan,
      List<TimedOperation> operations,
      List<TimedSchedule.Entry> injections,
      Optional<String> expected) {
    this(plan, operations, injections, List.of(), expected);
  }

  /** Returns the scenario that repeats a simulated walk event by event. */
  public static Scenario ofWalk(TrialPlan plan, Course course, Optional<String> expected) {
    StepReader reader =
        new StepReader(
            Optional.of(plan.nodeNames()), withBuiltIn(plan.nemesis().faults().stream()));
    List<WalkStep> steps = course.steps().stream().map(each -> reader.read(each.line())).toList();
    return new Scenario(plan, List.of(), List.of(), expected).withSteps(StepForm.atLeastOne(steps));
  }

  /** Returns its switches of threads, which its plan has as a setting of the world. */
  public List<Switch> switches() {
    return Races.of(plan.environment().settings()).switches();
  }

  /** Returns the same with just these switches. */
  public Scenario withSwitches(List<Switch> switches) {
    Races wanted = Races.replaying(switches);
    return wanted.equals(Races.of(plan.environment().settings()))
        ? this
        : with(plan.with(plan.environment().with(wanted.settings())));
  }

  /** Returns the failure that it expects. */
  public Optional<Failure> expectedFailure() {
    return expected.map(kind -> new Failure(kind, "", cause.orElse("")));
  }

  /**
   * Returns the same lines; if they expect a stall, they fail without waiting for a late recovery.
   */
  public Scenario failingAtStall() {
    return expected.filter(LivenessFailure::isStall).isPresent()
        ? with(plan.with(Liveness.onStall(plan.environment(), Liveness.OnStall.FAIL)))
        : this;
  }

  /** Returns the same lines, which expect this failure. */
  public Scenario expecting(Failure failure) {
    return new Scenario(
        plan,
        operations,
        injections,
        steps,
        Optional.of(failure.kind()),
        Optional.of(failure.cause()).filter(words -> !words.isEmpty()));
  }

  /** Returns the same with other steps, and with their faults as the plan's nemesis. */
  public Scenario withSteps(List<WalkStep> newSteps) {
    List<String> faults =
        newSteps.stream().flatMap(step -> step.fault().stream()).distinct().toList();
    Faults known =
        withBuiltIn(
            newSteps.stream()
                .flatMap(step ->
                    step.action() instanceof WalkStep.Inject any
                        ? Stream.of(any.family())
                        : Stream.empty()));
    List<String> named =
        faults.stream()
            .filter(each -> WalkText.FAULTS.contains(each) || WalkText.isInjected(each))
            .toList();
    WalkText.Kind kind = hasTimedOperations() ? WalkText.Kind.TIMED : WalkText.Kind.ROUNDS;
    NemesisPlan walk =
        NemesisPlan.random(
            WalkText.endless(kind, named).words(),
            faults.stream().flatMap(each -> known.parse(each).stream()).toList());
    return new Scenario(
        plan.change().nemesis(walk).plan(), operations, injections, newSteps, expected, cause);
  }

  /**
   * Returns the scenario that repeats a recorded trial. If the trial was simulated, the scenario
   * repeats it event by event.
   *
   * @param plan the plan of the recorded trial
   * @throws IllegalArgumentException if the history lacks details of a fault
   */
  public static Scenario of(TrialPlan plan, History history, Optional<String> expected) {
    TrialPlan decided = plan.change().heal(TrialScript.heal(plan)).plan();
    return new Scenario(
        decided,
        operationsOf(plan, history),
        injections(history, plan.timeLimit().toNanos(), new Faults(plan.nemesis().faults())),
        expected);
  }

  /** Returns the scenario that repeats any simulated trial event by event. */
  static Scenario of(TrialPlan plan, SimulatedTrial run) {
    Optional<WalkText> walk = NemesisText.walk(plan);
    if (walk.isEmpty()) {
      return of(withoutTimetable(plan), run.history(), Optional.empty());
    }
    Scenario steps = ofWalk(plan, run.course(), Optional.empty());
    return walk.get().kind() == WalkText.Kind.TIMED
        ? steps.with(operationsOf(plan, run.history()), List.of()).withSteps(steps.steps)
        : steps;
  }

  /** A scenario has its own times. Those of the plan would keep shrinking from shortening it. */
  private static TrialPlan withoutTimetable(TrialPlan plan) {
    List<String> names =
        plan.nemesis().timetable().stream().map(TimedFault::name).distinct().toList();
    return names.isEmpty()
        ? plan
        : plan.change()
            .nemesis(NemesisPlan.random(String.join(",", names), plan.nemesis().faults()))
            .plan();
  }

  private static List<TimedOperation> operationsOf(TrialPlan plan, History history) {
    if (!Judge.of(plan.target()).hasClients()) {
      return List.of(); // Beside timed faults, the seed draws the commands.
    }
    long healed = healed(history, plan.timeLimit().toNanos());
    return history.events().stream()
        .filter(event ->
            event.type() == EventType.INVOKE && !event.isNemesis() && event.time() < healed)
        .map(event ->
            new TimedOperation(event.time(), event.process() % plan.clients(), event.operation()))
        .toList();
  }

  private static Faults withBuiltIn(Stream<Fault> more) {
    Stream<Fault> builtIn =
        Faults.BUILT_IN.known().stream()
            .filter(each -> !WalkStep.Reset.isStepOf(each) && !(each instanceof ActionFault));
    return new Faults(
        Stream.concat(Stream.concat(builtIn, more), Stream.of(ActionFault.ALL)).toList());
  }

  /** Returns the time of the last heal, when the operations of the final phase begin. */
  private static long healed(History history, long limit) {
    return history.events().stream()
        .filter(Event::isNemesis)
        .mapToLong(Event::time)
        .reduce(limit, Math::max);
  }

  /**
   * Returns the faults of a recorded trial.
   *
   * @throws IllegalArgumentException if the history lacks details of a fault
   */
  public static List<TimedSchedule.Entry> injections(
      History history, long limitNanos, Faults faults) {
    List<TimedSchedule.Entry> injections = new ArrayList<>();
    for (Event event : history.events()) {
      if (event.type() != EventType.INVOKE || !event.isNemesis() || event.time() >= limitNanos) {
        continue;
      }
      Map<String, Object> value = value(event);
      int number = ((Long) value.get("strike")).intValue();
      String family = String.valueOf(value.get("fault"));
      if (event.operation().f().startsWith("start-")) {
        String what = String.valueOf(value.get("what"));
        injections.add(
            new TimedSchedule.Begin(event.time(), number, faults.repeat(family, what, value)));
      } else {
        injections.add(new TimedSchedule.End(event.time(), number));
      }
    }
    return injections;
  }

  private static Map<String, Object> value(Event event) {
    if (event.operation().value() instanceof Map<?, ?> json
        && json.get("strike") instanceof Long
        && json.get("fault") != null) {
      Map<String, Object> value = new LinkedHashMap<>();
      json.forEach((name, each) -> value.put(name.toString(), each));
      return value;
    }
    throw new IllegalArgumentException(
        "event %d lacks the number or the kind of its fault: %s"
            .formatted(event.index(), event.operation().value()));
  }

  /** Returns the kinds of fault in use, which can repeat an injection with other details. */
  Faults faults() {
    return new Faults(plan.nemesis().faults());
  }

  /** Returns the script for the runner. */
  public TrialScript script() {
    return form().script();
  }

  ScenarioForm form() {
    return isTimed() ? new TimedForm(this) : new StepForm(this);
  }

  /** Returns whether the nemesis' schedule injects its faults, and no walk or test. */
  boolean isTimed() {
    return steps.isEmpty() && !isOfTest();
  }

  /** Returns whether its target is a simulation test. */
  public boolean isOfTest() {
    return SelfDriven.of(plan).isPresent();
  }

  /** Returns whether it is a walk of a cluster. */
  public boolean isWalk() {
    return !isTimed() && !isOfTest();
  }

  /** Returns whether its clients have operations at fixed times, which steps cannot change. */
  boolean hasTimedOperations() {
    return !operations.isEmpty();
  }

  boolean hasRoles() {
    return !TargetAbilities.of(plan.target()).nodesOfRoles().isEmpty();
  }

  /** Returns whether its target decides the number of nodes, as roles and target files can. */
  boolean hasFixedSize() {
    return plan.target().nodeNames(1).size() > 1;
  }

  /** Returns the same lines with other names for the plan's nodes, if the lines allow that. */
  Scenario withNodesRenamed(List<String> names) {
    return form().renamed(names);
  }

  /** Stretches or shortens each wait, and each gap between two times. The order of lines stays. */
  Scenario retimed(SplittableRandom random) {
    return form().retimed(random);
  }

  /** A scenario from which one line was removed. */
  public record Shorter(String removed, Scenario rest) {}

  /** Returns the scenario without each of its lines, in their order. */
  public List<Shorter> withoutEachLine() {
    List<Shorter> all = new ArrayList<>();
    List<Switch> switches = switches();
    for (int i = 0; i < switches.size(); i++) {
      all.add(
          new Shorter(switches.get(i).toString(), withSwitches(ScenarioForm.without(switches, i))));
    }
    all.addAll(form().withoutEachLine());
    return all;
  }

  /** Orders what happens at one time as a text does that has each fault and its end on one line. */
  Scenario inLineOrder() {
    List<Integer> order =
        TimedSchedule.of(injections).entries().stream()
            .map(TimedSchedule.Entry::number)
            .distinct()
            .toList();
    return with(
        operations,
        TimedSchedule.of(
                injections.stream()
                    .sorted(Comparator.comparingInt(each -> order.indexOf(each.number())))
                    .toList())
            .entries());
  }

  /** Returns the number of its lines, on which a fault and its end stand together. */
  public int lines() {
    return length()
        + switches().size()
        - (int) injections.stream().filter(TimedSchedule.End.class::isInstance).count();
  }

  /** Returns how many operations and faults begin after the time limit. */
  public long late() {
    long limit = plan.timeLimit().toNanos();
    return operations.stream().filter(each -> each.atNanos() > limit).count()
        + injections.stream()
            .filter(each -> each instanceof TimedSchedule.Begin && each.atNanos() > limit)
            .count();
  }

  /** Returns the number of events. */
  public int length() {
    return operations.size() + injections.size() + steps.size();
  }

  /** Returns the same events with another plan. */
  public Scenario with(TrialPlan newPlan) {
    return new Scenario(newPlan, operations, injections, steps, expected, cause);
  }

  /** Returns the same plan with other events. */
  public Scenario with(
      List<TimedOperation> newOperations, List<TimedSchedule.Entry> newInjections) {
    return new Scenario(plan, newOperations, newInjections, steps, expected, cause);
  }

  boolean breaksCalls() {
    return steps().stream().anyMatch(WalkStep.AtCall.class::isInstance);
  }

  /** Returns whether its first step starts the stack. */
  public boolean interruptsStart() {
    return new Walk.Listed(steps(), true).interruptsStart();
  }
}
