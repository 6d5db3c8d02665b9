package dev.ordeal.harness.junit;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Ends a test early on a machine that cannot simulate: as failed, or as skipped if the team has
 * chosen so.
 */
final class MachineCheck {
  private static final String SKIP = "ordeal.skipIfUnsupported";

  private MachineCheck() {}

  static void run(ExtensionContext test) {
    try {
      WorkerHost.choose();
    } catch (EnvironmentException e) {
      if (test.getConfigurationParameter(SKIP)
          .map(String::strip)
          .filter(Boolean::parseBoolean)
          .isEmpty()) {
        throw new ExtensionConfigurationException(
            e.getMessage() + ". To skip such tests here, set " + SKIP + "=true.");
      }
      // Build tools do not show why a test was skipped.
      System.out.println(test.getDisplayName() + ": Skipped: " + e.getMessage());
      throw new TestAbortedException(e.getMessage());
    }
  }
}
