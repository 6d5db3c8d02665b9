package dev.ordeal.runner.scenario;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.TargetAbilities;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** The runs around a scenario: with other seeds, other timing, and the nodes permuted. */
public final class ScenarioVariants {

  private ScenarioVariants() {}

  /**
   * Returns a variant. Number 0 is the scenario itself, and all others have another seed. Half of
   * them have other timing, and half have the nodes permuted.
   */
  public static Scenario of(Scenario scenario, int number, long firstSeed) {
    Scenario varied = withSameTiming(scenario, number, firstSeed);
    return number % 4 < 2 ? varied : varied.retimed(new SplittableRandom(varied.plan().seed()));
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
    List<List<String>> named = TargetAbilities.of(plan.target()).nodesOfRoles();
    List<List<String>> roles = named.isEmpty() ? List.of(nodes) : named;
    List<String> others = new ArrayList<>(nodes);
    for (List<String> role : roles) {
      List<String> permuted = new ArrayList<>(role);
      Collections.rotate(permuted, number);
      if (number / role.size() % 2 == 1) {
        Collections.reverse(permuted);
      }
      role.forEach(node -> others.set(nodes.indexOf(node), permuted.get(role.indexOf(node))));
    }
    return scenario.withNodesRenamed(others);
  }
}
