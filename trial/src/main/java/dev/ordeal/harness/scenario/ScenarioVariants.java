package dev.ordeal.harness.scenario;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.Role;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.nemesis.TimedSchedule;
import dev.ordeal.workload.TimedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The runs around a scenario: with other seeds, other timing, and the nodes in each other's parts.
 */
public final class ScenarioVariants {
  private static final Pattern NODE = Pattern.compile("\\bn\\d+\\b");

  private ScenarioVariants() {}

  /**
   * Returns a variant. Number 0 is the scenario itself, and all others have another seed. Half of
   * them have other timing, and half have the nodes permuted.
   */
  public static Scenario of(Scenario scenario, int number, long firstSeed) {
    Scenario varied = withSameTiming(scenario, number, firstSeed);
    return number % 4 < 2 ? varied : retimed(varied, new SplittableRandom(varied.plan().seed()));
  }

  /** Returns the variant without its change of timing. */
  public static Scenario withSameTiming(Scenario scenario, int number, long firstSeed) {
    if (number == 0) {
      return scenario;
    }
    SplittableRandom random = new SplittableRandom(firstSeed * 1_000_003 + number);
    Scenario seeded = seeded(scenario, random.nextInt(1, Integer.MAX_VALUE));
    return number % 2 == 1 ? seeded : permuted(seeded, number / 2);
  }

  public static Scenario seeded(Scenario scenario, long seed) {
    return scenario.with(scenario.plan().change().seed(seed).plan());
  }

  /** Rotates the nodes of each role, and reverses their order in every other round of rotations. */
  static Scenario permuted(Scenario scenario, int number) {
    TrialPlan plan = scenario.plan();
    List<String> nodes = plan.nodeNames();
    List<Role> named = TargetAbilities.of(plan.target()).roles();
    List<List<String>> roles =
        named.isEmpty() ? List.of(nodes) : named.stream().map(Role::nodeNames).toList();
    List<String> others = new ArrayList<>();
    for (List<String> role : roles) {
      List<String> permuted = new ArrayList<>(role);
      Collections.rotate(permuted, number);
      if (number / role.size() % 2 == 1) {
        Collections.reverse(permuted);
      }
      others.addAll(permuted);
    }
    if (scenario.steps().isEmpty()) {
      return TargetAbilities.of(plan.target()).has(RoleTarget.class)
              || !plan.heal().lost().isEmpty()
          ? scenario
          : timedOn(scenario, others);
    }
    return !scenario.operations().isEmpty()
            || scenario.steps().stream().anyMatch(WalkStep.Pinned.class::isInstance)
        ? scenario
        : scenario.withSteps(FewerSteps.on(scenario.steps(), nodes, others));
  }

  private static Scenario timedOn(Scenario scenario, List<String> others) {
    List<String> nodes = scenario.plan().nodeNames();
    int clients = scenario.plan().clients();
    List<TimedOperation> operations = new ArrayList<>();
    for (TimedOperation each : scenario.operations()) {
      int node = each.thread() % nodes.size();
      int thread = each.thread() - node + nodes.indexOf(others.get(node));
      clients = Math.max(clients, thread + 1);
      operations.add(new TimedOperation(each.atNanos(), thread, each.operation()));
    }
    UnaryOperator<String> rename =
        text ->
            NODE.matcher(text)
                .replaceAll(
                    name ->
                        nodes.contains(name.group())
                            ? others.get(nodes.indexOf(name.group()))
                            : name.group());
    List<TimedSchedule.Entry> injections = new ArrayList<>(scenario.injections());
    injections.replaceAll(
        each ->
            each instanceof TimedSchedule.Begin begin
                ? new TimedSchedule.Begin(
                    begin.atNanos(),
                    begin.number(),
                    scenario
                        .faults()
                        .repeat(
                            begin.injection().family(),
                            rename.apply(begin.injection().what()),
                            renamedMap(begin.injection().details(), rename)))
                : each);
    return scenario
        .with(scenario.plan().change().clients(clients).plan())
        .with(operations, injections);
  }

  private static Map<String, Object> renamedMap(Map<?, ?> details, UnaryOperator<String> rename) {
    Map<String, Object> renamed = new LinkedHashMap<>();
    details.forEach(
        (name, value) -> renamed.put(rename.apply(name.toString()), renamed(value, rename)));
    return renamed;
  }

  private static Object renamed(Object value, UnaryOperator<String> rename) {
    if (value instanceof List<?> list) {
      return list.stream().map(each -> renamed(each, rename)).toList();
    }
    if (value instanceof Map<?, ?> map) {
      return renamedMap(map, rename);
    }
    return value instanceof String text ? rename.apply(text) : value;
  }

  /** Stretches or shortens each wait, and each gap between two times. The order of lines stays. */
  private static Scenario retimed(Scenario scenario, SplittableRandom random) {
    if (!scenario.steps().isEmpty()) {
      return scenario.withSteps(
          scenario.steps().stream().map(step -> retimed(step, random)).toList());
    }
    long limit = scenario.plan().timeLimit().toNanos();
    SortedSet<Long> times = new TreeSet<>(List.of(limit));
    scenario.operations().forEach(each -> times.add(each.atNanos()));
    scenario.injections().forEach(each -> times.add(each.atNanos()));
    Map<Long, Long> moved = new HashMap<>(Map.of(0L, 0L));
    long before = 0;
    for (long time : times) {
      moved.put(time, moved.get(before) + varied(time - before, random));
      before = time;
    }
    return scenario
        .with(scenario.plan().change().timeLimit(Duration.ofNanos(moved.get(limit))).plan())
        .with(
            scenario.operations().stream()
                .map(
                    each ->
                        new TimedOperation(
                            moved.get(each.atNanos()), each.thread(), each.operation()))
                .toList(),
            scenario.injections().stream()
                .<TimedSchedule.Entry>map(
                    each ->
                        each instanceof TimedSchedule.Begin begin
                            ? new TimedSchedule.Begin(
                                moved.get(each.atNanos()), each.number(), begin.injection())
                            : new TimedSchedule.End(moved.get(each.atNanos()), each.number()))
                .toList());
  }

  private static WalkStep retimed(WalkStep step, SplittableRandom random) {
    if (step instanceof WalkStep.Slow slow) {
      return new WalkStep.Slow(slow.part(), slow.nodes(), varied(slow.nanos(), random));
    }
    if (step instanceof WalkStep.PauseClients pause) {
      return new WalkStep.PauseClients(varied(pause.nanos(), random));
    }
    return step instanceof WalkStep.Wait wait
        ? new WalkStep.Wait(varied(wait.nanos(), random))
        : step;
  }

  /** Changes a length by up to a quarter, in whole milliseconds. */
  private static long varied(long nanos, SplittableRandom random) {
    long most = nanos / 4_000_000;
    return nanos + 1_000_000 * random.nextLong(-most, most + 1);
  }
}
