package dev.ordeal.runner.scenario;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.nemesis.TimedSchedule;
import dev.ordeal.runner.TrialScript;
import dev.ordeal.workload.TimedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** A scenario whose operations and faults all have a time. */
record TimedForm(Scenario scenario) implements ScenarioForm {
  @Override
  public TrialScript script() {
    return TrialScript.scripted(
        scenario.plan(), scenario.operations(), TimedSchedule.of(scenario.injections()));
  }

  @Override
  public Scenario renamed(List<String> names) {
    TrialPlan plan = scenario.plan();
    if (scenario.hasRoles() || !plan.heal().lost().isEmpty()) {
      return scenario;
    }
    NodeMapping mapping = new NodeMapping(plan.nodeNames(), names);
    int clients = plan.clients();
    List<TimedOperation> operations = new ArrayList<>();
    for (TimedOperation each : scenario.operations()) {
      int thread = mapping.thread(each.thread());
      clients = Math.max(clients, thread + 1);
      operations.add(new TimedOperation(each.atNanos(), thread, each.operation()));
    }
    List<TimedSchedule.Entry> injections = new ArrayList<>(scenario.injections());
    injections.replaceAll(entry ->
        entry instanceof TimedSchedule.Begin begin
            ? new TimedSchedule.Begin(
                begin.atNanos(),
                begin.number(),
                mapping.fault(begin.injection(), scenario.faults()))
            : entry);
    return scenario.with(plan.change().clients(clients).plan()).with(operations, injections);
  }

  @Override
  public Scenario retimed(SplittableRandom random) {
    long limit = scenario.plan().timeLimit().toNanos();
    SortedSet<Long> times = new TreeSet<>(EarlierTimes.times(scenario));
    times.add(limit);
    Map<Long, Long> moved = new HashMap<>(Map.of(0L, 0L));
    long before = 0;
    for (long time : times) {
      moved.put(time, moved.get(before) + ScenarioForm.varied(time - before, random));
      before = time;
    }
    return EarlierTimes.moved(scenario, moved::get)
        .with(scenario.plan().change().timeLimit(Duration.ofNanos(moved.get(limit))).plan());
  }

  @Override
  public List<Scenario.Shorter> withoutEachLine() {
    List<Scenario> shorter = new ArrayList<>();
    for (int i = 0; i < scenario.operations().size(); i++) {
      shorter.add(
          scenario.with(ScenarioForm.without(scenario.operations(), i), scenario.injections()));
    }
    List<Integer> faults = FewerEvents.injections(scenario);
    for (int i = 0; i < faults.size(); i++) {
      shorter.add(FewerEvents.withInjections(scenario, ScenarioForm.without(faults, i)));
    }
    List<String> lines = timedLines(scenario);
    List<Scenario.Shorter> all = new ArrayList<>();
    for (Scenario rest : shorter) {
      List<String> missing = new ArrayList<>(lines);
      timedLines(rest).forEach(missing::remove);
      all.add(new Scenario.Shorter(missing.get(0), rest));
    }
    all.sort(Comparator.comparingInt(rest -> lines.indexOf(rest.removed())));
    return all;
  }

  private static List<String> timedLines(Scenario scenario) {
    return ScenarioText.of(scenario, List.of())
        .lines()
        .filter(line -> line.startsWith("at "))
        .toList();
  }

  @Override
  public Scenario restricted(ScenarioNeeds needs) {
    Scenario fewer =
        FewerEvents.withInjections(
            scenario,
            scenario.injections().stream()
                .filter(needs::hasFaultOf)
                .map(TimedSchedule.Entry::number)
                .toList());
    while (needs.hasTooManyNodes(fewer)) {
      fewer = SmallerCluster.withoutLastNode(fewer);
    }
    return fewer;
  }

  @Override
  public void shrink(Shrinker shrinker, CandidateRunner runner) {
    new TimedPasses(shrinker, runner).run();
  }
}
