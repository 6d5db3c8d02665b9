package dev.ordeal.runner.scenario;

import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.nemesis.Heal;
import dev.ordeal.nemesis.TimedSchedule;
import dev.ordeal.workload.TimedOperation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Removes a node from a scenario: from the cluster, from a fault, or from those not healed. */
final class SmallerCluster {
  private SmallerCluster() {}

  /** Returns the scenario without the last node; its clients move to the other nodes. */
  static Scenario withoutLastNode(Scenario scenario) {
    int nodes = scenario.plan().nodes();
    String last = scenario.plan().nodeNames().get(nodes - 1);
    int fewer = nodes - 1;
    List<TimedOperation> operations = new ArrayList<>();
    int clients = scenario.plan().clients();
    for (TimedOperation each : scenario.operations()) {
      int node = each.thread() % nodes % fewer;
      int thread = node + fewer * (each.thread() / nodes);
      clients = Math.max(clients, thread + 1);
      operations.add(new TimedOperation(each.atNanos(), thread, each.operation()));
    }
    List<TimedSchedule.Entry> injections = new ArrayList<>();
    Set<Integer> gone = new LinkedHashSet<>();
    for (TimedSchedule.Entry each : scenario.injections()) {
      if (each instanceof TimedSchedule.Begin begin) {
        Optional<FaultInjection> left = without(scenario, begin.injection(), last);
        if (left.isEmpty()) {
          gone.add(begin.number());
        } else {
          injections.add(new TimedSchedule.Begin(begin.atNanos(), begin.number(), left.get()));
        }
      } else if (!gone.contains(each.number())) {
        injections.add(each);
      }
    }
    return scenario
        .with(
            scenario
                .plan()
                .change()
                .nodes(fewer)
                .clients(clients)
                .heal(healed(scenario.plan().heal(), last))
                .plan())
        .with(operations, injections);
  }

  /** Returns the scenario with another node healed at the end. */
  static Scenario withHealed(Scenario scenario, String node) {
    return scenario.with(
        scenario.plan().change().heal(healed(scenario.plan().heal(), node)).plan());
  }

  private static Heal healed(Heal heal, String node) {
    Map<String, Heal.Fate> lost = new LinkedHashMap<>(heal.lost());
    lost.remove(node);
    return new Heal(heal.isDrawn(), lost);
  }

  /** Returns the scenario with a node removed from a fault, unless it is the only victim. */
  static Scenario withoutVictim(Scenario scenario, int number, String node) {
    List<TimedSchedule.Entry> injections = new ArrayList<>(scenario.injections());
    injections.replaceAll(each ->
        each instanceof TimedSchedule.Begin begin && begin.number() == number
            ? without(scenario, begin.injection(), node)
                .<TimedSchedule.Entry>map(
                    what -> new TimedSchedule.Begin(begin.atNanos(), number, what))
                .orElse(each)
            : each);
    return scenario.with(scenario.operations(), injections);
  }

  private static Optional<FaultInjection> without(
      Scenario scenario, FaultInjection injection, String node) {
    Map<String, Object> details = new LinkedHashMap<>();
    injection.details().forEach((name, value) -> details.put(name, without(value, node)));
    boolean empty =
        details.values().stream()
            .anyMatch(each ->
                (each instanceof List<?> list && list.isEmpty())
                    || (each instanceof Map<?, ?> map && map.isEmpty()));
    return empty
        ? Optional.empty()
        : Optional.of(scenario.faults().repeat(injection.family(), injection.what(), details));
  }

  private static Object without(Object value, String node) {
    if (value instanceof List<?> list) {
      return list.stream().filter(each -> !each.equals(node)).toList();
    }
    if (value instanceof Map<?, ?> map) {
      Map<Object, Object> left = new LinkedHashMap<>();
      map.forEach((name, each) -> {
        Object rest = without(each, node);
        if (!name.equals(node) && !(rest instanceof List<?> list && list.isEmpty())) {
          left.put(name, rest);
        }
      });
      return left;
    }
    return value;
  }
}
