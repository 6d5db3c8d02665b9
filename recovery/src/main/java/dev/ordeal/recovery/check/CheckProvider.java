package dev.ordeal.recovery.check;

import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.runner.owntests.OwnTests;
import dev.ordeal.workload.settings.Settings;

/** Hands the runner a {@link CheckedTrial}. It is listed in {@code META-INF/services}. */
public final class CheckProvider implements OwnTests.Check {
  @Override
  public OwnTests of(TestSuite suite, Settings settings) {
    return new CheckedTrial(suite, settings);
  }
}
