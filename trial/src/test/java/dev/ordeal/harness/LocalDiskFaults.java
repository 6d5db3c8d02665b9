package dev.ordeal.harness;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;

/** Says whether this machine can inject disk faults into local processes. */
public final class LocalDiskFaults {
  private LocalDiskFaults() {}

  /** Skips a test where it cannot. */
  public static void assumePossible() {
    assumeTrue(
        System.getProperty("user.name").equals("root")
            && Files.exists(Path.of("/dev/loop-control")),
        "disk faults of local processes need root and loop devices");
  }
}
