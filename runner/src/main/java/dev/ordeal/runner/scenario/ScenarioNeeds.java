package dev.ordeal.runner.scenario;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.TimedSchedule;
import dev.ordeal.runner.FittingWorkloads;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.walk.InjectionText;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.workload.settings.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What a scenario asks of the world. Of a shrunk one, this tells failures apart that look alike.
 */
public record ScenarioNeeds(NavigableSet<Need> all) {
  static final int FEW_NODES = 3;
  private static final Need MANY_NODES = new Need(Kind.NODES, "more than " + FEW_NODES + " nodes");
  private static final Need KILL = new Need(Kind.FAULT, "kill");
  private static final Need POWER = new Need(Kind.FAULT, "power");

  /** The sorts of need. */
  public enum Kind {
    FAULT,
    EVENT,
    SETTING,
    NODES,
    /** A service that gets a fault, in a stack that ordinary tests judge. */
    SERVICE
  }

  /** One of them, such as the fault {@code kill}. */
  public record Need(Kind kind, String words) implements Comparable<Need> {
    @Override
    public int compareTo(Need other) {
      return kind == other.kind ? words.compareTo(other.words) : kind.compareTo(other.kind);
    }
  }

  /**
   * Returns all that a scenario uses.
   *
   * @param drawn its settings that a search draws, as {@code name=value}
   */
  public static ScenarioNeeds of(Scenario scenario, List<String> drawn) {
    NavigableSet<Need> all = new TreeSet<>();
    for (WalkStep step : scenario.steps()) {
      fault(step).ifPresent(all::add);
      if (step instanceof WalkStep.AtEvent trap) {
        all.add(event(trap));
      }
    }
    scenario.injections().forEach(each -> fault(each).ifPresent(all::add));
    drawn.forEach(each -> all.add(setting(each)));
    if (Judge.of(scenario.plan().target()) == Judge.TESTS) {
      ServiceFault.hitBy(scenario.plan().target(), scenario.steps())
          .forEach(service -> all.add(new Need(Kind.SERVICE, "service " + service)));
    }
    if (hasManyNodes(scenario)) {
      all.add(MANY_NODES);
    }
    return new ScenarioNeeds(all);
  }

  private static Optional<Need> fault(WalkStep step) {
    if (step instanceof WalkStep.Move) {
      return Optional.of(new Need(Kind.FAULT, "a new address"));
    }
    if (step instanceof WalkStep.Recreate) {
      return Optional.of(new Need(Kind.FAULT, "a new container"));
    }
    if (step instanceof WalkStep.BreakCall) {
      return Optional.of(new Need(Kind.FAULT, "a broken call"));
    }
    if (step instanceof WalkStep.Overlap) {
      return Optional.of(new Need(Kind.FAULT, "overlapping requests"));
    }
    if (step instanceof WalkStep.InterruptStart) {
      return Optional.of(new Need(Kind.FAULT, "a kill at the first start"));
    }
    if (step.hitsNoNode()) {
      return Optional.of(new Need(Kind.FAULT, StepText.of(step)));
    }
    if (step instanceof WalkStep.OfPods pods) {
      return Optional.of(new Need(Kind.FAULT, pods.kind().word()));
    }
    if (step instanceof WalkStep.FailDns) {
      return Optional.of(new Need(Kind.FAULT, "failing look-ups"));
    }
    Optional<String> fault =
        step.action() instanceof WalkStep.Reset
            ? Optional.of("reset")
            : step instanceof WalkStep.PauseClients ? Optional.of("pause-clients") : step.fault();
    return fault.map(name -> new Need(Kind.FAULT, name));
  }

  private static Optional<Need> fault(TimedSchedule.Entry entry) {
    return entry instanceof TimedSchedule.Begin begin
        ? Optional.of(new Need(Kind.FAULT, InjectionText.fault(begin.injection())))
        : Optional.empty();
  }

  private static Need event(WalkStep.AtEvent trap) {
    return new Need(
        Kind.EVENT, "a fault at " + trap.kind().action().name().toLowerCase(Locale.ROOT));
  }

  /** Which number was drawn is mostly chance. */
  private static Need setting(String drawn) {
    return new Need(Kind.SETTING, drawn.replaceFirst("=\\d.*", ""));
  }

  private static boolean hasManyNodes(Scenario scenario) {
    return scenario.plan().nodes() > FEW_NODES && !scenario.hasFixedSize();
  }

  /** Returns whether it has all of the others. A power failure is a kill too. */
  public boolean includes(ScenarioNeeds others) {
    return others.all.stream()
        .allMatch(each -> all.contains(each) || (each.equals(KILL) && all.contains(POWER)));
  }

  /** Returns each way to need one thing less; settings come before faults. */
  public List<ScenarioNeeds> fewer() {
    List<ScenarioNeeds> fewer = new ArrayList<>();
    for (Need need : all) {
      if (need.kind == Kind.SERVICE) {
        continue;
      }
      NavigableSet<Need> rest = new TreeSet<>(all);
      rest.remove(need);
      if (need.equals(POWER)) {
        rest.add(KILL);
      }
      fewer.add(0, new ScenarioNeeds(rest));
    }
    return fewer;
  }

  /**
   * Takes everything else out of a scenario.
   *
   * @param usual the target without drawn settings
   * @throws IllegalArgumentException if what is left is no possible trial
   */
  public Scenario restrict(Scenario scenario, List<String> drawn, Target usual) {
    Map<String, Object> world = new LinkedHashMap<>(scenario.plan().environment().settings());
    Map<String, Object> undone = new LinkedHashMap<>();
    Scenario rest = scenario;
    for (String each : drawn) {
      String name = each.split("=", 2)[0];
      if (all.contains(setting(each))) {
        continue;
      }
      Optional<Setting<?>> ofData =
          SimplerData.used(rest).stream().filter(data -> data.name().equals(name)).findFirst();
      if (ofData.isPresent()) {
        rest = SimplerData.without(rest, ofData.get());
      } else if (name.equals("workload") && !rest.hasTimedOperations()) {
        rest = rest.with(rest.plan().change().workload(FittingWorkloads.usual(usual)).plan());
      } else if (world.remove(name) == null && usual.settings().find(name).isPresent()) {
        undone.put(name, usual.settings().toJson().get(name));
      }
    }
    Scenario plain =
        rest.with(
            rest.plan()
                .with(scenario.plan().target().with(undone))
                .with(new SimEnvironment().with(world)));
    return plain.form().restricted(this);
  }

  /** Returns whether an entry begins one of the needed faults. */
  boolean hasFaultOf(TimedSchedule.Entry entry) {
    return fault(entry).filter(all::contains).isPresent();
  }

  boolean hasTooManyNodes(Scenario scenario) {
    return hasManyNodes(scenario) && !all.contains(MANY_NODES);
  }

  /** Drops or weakens the steps that need anything else. */
  List<WalkStep> stepsWithin(List<WalkStep> steps) {
    return steps.stream()
        .map(this::milder)
        .filter(step -> fault(step).map(all::contains).orElse(true))
        .toList();
  }

  private WalkStep milder(WalkStep step) {
    if (step instanceof WalkStep.AtEvent trap) {
      WalkStep.Out then = (WalkStep.Out) milder(trap.then());
      return all.contains(event(trap))
          ? new WalkStep.AtEvent(trap.node(), trap.kind(), trap.count(), then)
          : then;
    }
    return step instanceof WalkStep.Out out
            && out.way() == WalkStep.Way.POWER
            && !all.contains(POWER)
        ? new WalkStep.Out(WalkStep.Way.KILL, out.nodes())
        : step;
  }

  public String words() {
    return all.isEmpty()
        ? "no fault"
        : all.stream().map(Need::words).collect(Collectors.joining(", "));
  }
}
