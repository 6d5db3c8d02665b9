package org.example.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.world.World;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;

/** Tests of a container with a costly first boot, which another test runs. */
public class FirstBootExamples {
  /** Like PostgreSQL's image, it reports twice that it is ready, but only at its first boot. */
  private static final String ENTRY =
      """
      [ -e /starts ] || { dd if=/dev/zero of=/dev/null bs=1 count=5000; echo ready; }
      printf x >>/starts
      exec perl -e 'syswrite STDOUT, "ready\\n"; sleep'
      """;

  private final GenericContainer<?> server =
      new GenericContainer<>("debian:bookworm-slim")
          .withCopyToContainer(Transferable.of(ENTRY), "/entry")
          .withCommand("sh", "/entry")
          .waitingFor(Wait.forLogMessage("ready\n", 2));

  private int starts() throws Exception {
    server.start();
    return server.execInContainer("cat", "/starts").getStdout().length();
  }

  private int restartsByFaults(World world) throws Exception {
    int before = starts();
    world.faults("kill", world.service(server));
    Thread.sleep(30_000);
    world.heal();
    return starts() - before;
  }

  @SimulationTest(seeds = 3, budget = "10m")
  void needs_a_fresh_boot(World world) throws Exception {
    assertEquals(1, starts());
  }

  @SimulationTest(seeds = 5, budget = "10m")
  void fails_after_any_restart(World world) throws Exception {
    assertEquals(0, restartsByFaults(world), "restarts");
  }

  @SimulationTest(seeds = 5, budget = "10m")
  void fails_unless_the_disk_was_kept(World world) throws Exception {
    boolean wasKept = starts() > 1;
    assertTrue(restartsByFaults(world) == 0 || wasKept, "hidden by kept disks");
  }
}
