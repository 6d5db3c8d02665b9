package org.example.till;

import static dev.ordeal.harness.target.Server.program;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.world.Service;
import dev.ordeal.harness.world.World;
import java.io.IOException;
import java.net.ConnectException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;

/** Tests that let connection errors escape. Another test runs them. */
public class ExcuseExamples {
  private Service ledger;

  @BeforeEach
  void start(World world) {
    ledger = world.start("ledger", program(Ledger.class, "0.0.0.0", "7000").port(7000));
    world.excuseConnectionErrors();
  }

  private String ask(String line) throws IOException {
    return Lines.ask(ledger.address(), line);
  }

  /** The second parameter makes JUnit run it, while the others are called directly. */
  @SimulationTest(seeds = 4)
  void passes_errors_on(World world, TestInfo info) throws IOException {
    world.faults();
    assertEquals("a", ask("add a"));
  }

  @SimulationTest(seeds = 30)
  void adds_twice(World world) throws IOException {
    world.faults("reset");
    ask("list");
    try {
      ask("add a");
    } catch (IOException e) {
      ask("add a");
    }
    assertEquals("a", ask("list"));
  }

  /** Returns whether a kill has hit the ledger. */
  private boolean losesLedger(World world) throws IOException {
    ask("add a");
    world.faults("kill");
    try {
      ask("list");
      return ask("list").isEmpty();
    } catch (IOException e) {
      return true;
    }
  }

  @SimulationTest(seeds = 2)
  void never_survives(World world) throws IOException {
    if (losesLedger(world)) {
      throw new ConnectException("lost");
    }
  }

  @SimulationTest(seeds = 2, budget = "1ms")
  void fails_after_healing(World world) throws IOException {
    if (losesLedger(world)) {
      world.heal();
      throw new ConnectException("still lost");
    }
  }

  @SimulationTest(seeds = 2, budget = "1ms")
  void fails_long_after_the_fault(World world) throws Exception {
    if (losesLedger(world)) {
      Thread.sleep(180_000);
      throw new ConnectException("still lost");
    }
  }
}
