package dev.ordeal.junit.world;

import dev.ordeal.harness.target.Target;
import dev.ordeal.runner.registry.Unlisted;
import dev.ordeal.workload.Generators;
import dev.ordeal.workload.Workload;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** The workload of a simulation test: no operations, and the test's own verdict. */
public final class TestWorkload implements Unlisted {
  static final String NAME = "test";

  @Override
  public Workload draw(long seed) {
    return new Workload(
        NAME, Set.of(), Generators.each(List.of()), Generators.each(List.of()), new TestOutcome());
  }

  @Override
  public Target target() {
    return TestTarget.of(
        new TestMethod("CLASS", "METHOD", new TreeMap<>()), TestClassPath.ofReplay());
  }
}
