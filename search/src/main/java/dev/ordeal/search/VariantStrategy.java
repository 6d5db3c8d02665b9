package dev.ordeal.search;

import dev.ordeal.environments.Liveness;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioVariants;
import dev.ordeal.search.explorer.SeedPath;
import dev.ordeal.search.explorer.Strategy;
import java.util.concurrent.atomic.AtomicInteger;

/** Searches around one scenario. The seed of a path is the number of its variant. */
final class VariantStrategy implements Strategy {
  private final Scenario scenario;
  private final long firstSeed;
  private final AtomicInteger next = new AtomicInteger();

  VariantStrategy(Scenario scenario, long firstSeed) {
    this.scenario = scenario;
    this.firstSeed = firstSeed;
  }

  Scenario variant(SeedPath path) {
    return ScenarioVariants.of(scenario, (int) path.seed(), firstSeed);
  }

  @Override
  public SeedPath next() {
    return SeedPath.of(next.getAndIncrement());
  }

  @Override
  public Choice trial(SeedPath path) {
    Scenario variant = variant(path);
    return new Choice(path, variant.plan(), simulator -> RunOutcome.Runner.of(variant, simulator));
  }

  @Override
  public void learn(SeedPath path, SimulatedTrial run) {}

  @Override
  public int states() {
    return 0;
  }

  /** A search writes onStall=doubt into scenarios itself, so that must excuse no stall. */
  @Override
  public boolean isFixed(String setting) {
    return !setting.equals(Liveness.ON_STALL.name());
  }
}
