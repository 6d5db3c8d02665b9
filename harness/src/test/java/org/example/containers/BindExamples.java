package org.example.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.world.World;
import org.testcontainers.containers.BindMode;
import org.testcontainers.containers.GenericContainer;

/** A test that mounts a folder from outside its project, which another test runs. */
public class BindExamples {
  @SimulationTest(seeds = 1)
  void reads_the_folder(World world) throws Exception {
    try (GenericContainer<?> shell = new GenericContainer<>("debian:bookworm-slim")) {
      shell
          .withFileSystemBind(System.getProperty("bound"), "/bound", BindMode.READ_ONLY)
          .withCommand("sleep", "99")
          .start();
      assertEquals("from outside", shell.execInContainer("cat", "/bound/note").getStdout());
    }
  }
}
