package dev.ordeal.testing;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Prints the share and time of each test for {@code .ci/nightly}, which sets {@code ordeal.shares}.
 */
public final class NightlyTimes implements TestExecutionListener {
  private final Map<TestIdentifier, Long> startNanos = new ConcurrentHashMap<>();

  /** JUnit creates it. */
  public NightlyTimes() {}

  @Override
  public void executionStarted(TestIdentifier test) {
    startNanos.put(test, System.nanoTime());
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    long seconds = Math.round((System.nanoTime() - startNanos.remove(test)) / 1e9);
    Integer shares = Integer.getInteger("ordeal.shares");
    if (shares != null) {
      String which = test.getLegacyReportingName().replaceFirst(".*\\)", "");
      NightlyShare.of(test.getUniqueIdObject(), shares)
          .ifPresent(
              share ->
                  System.out.printf(
                      "%nnightly: share %s, %s s, %s: %s%s%n",
                      share.number(), seconds, result.getStatus(), SkipLog.name(test), which));
    }
  }
}
