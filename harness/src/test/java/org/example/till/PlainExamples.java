package org.example.till;

import static dev.ordeal.harness.target.Server.program;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.world.Service;
import dev.ordeal.harness.world.World;
import io.quarkus.test.junit.StandInExtension;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.example.Stock;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Tests that must not pass in silence. Another test runs them, with the variable TILL_MODE. */
public class PlainExamples {
  static class CallsItself implements InvocationInterceptor {
    @Override
    public void interceptTestMethod(
        Invocation<Void> usual, ReflectiveInvocationContext<Method> call, ExtensionContext test)
        throws Throwable {
      usual.skip();
      call.getExecutable().invoke(test.getRequiredTestInstance());
    }
  }

  @Nested
  @ExtendWith(CallsItself.class)
  class Intercepted {
    @SimulationTest(seeds = 1)
    void is_taken_over() {}
  }

  @Nested
  @ExtendWith(StandInExtension.class)
  class OfQuarkus {
    @SimulationTest
    void needs_quarkus() {}
  }

  @Nested
  @TestMethodOrder(MethodOrderer.MethodName.class)
  class Ordered {
    private static final List<String> USERS = new ArrayList<>();

    @Test
    void creates() {
      USERS.add("a");
    }

    @SimulationTest(seeds = 1)
    void deletes() {
      USERS.remove("b");
      assertEquals(List.of(), USERS);
    }
  }

  @Nested
  class Sharing {
    private static int calls;

    @Test
    void calls() {
      calls++;
    }

    @SimulationTest(seeds = 1)
    void is_the_first() {
      assertEquals(0, calls);
    }
  }

  @SimulationTest(seeds = 1)
  void trips_an_assert(World world) {
    assert world == null : "the build has turned this off";
    Stock.take(-1);
  }

  @SimulationTest(seeds = 1)
  @Timeout(600)
  void is_too_slow() throws InterruptedException {
    Thread.sleep(601_000);
  }

  @SimulationTest(seeds = 1)
  @Timeout(600)
  void is_slow_in_a_world(World world) throws InterruptedException {
    Thread.sleep(601_000);
  }

  @SimulationTest(seeds = 1)
  void needs_a_variable(World world) {
    assumeTrue(System.getenv("TILL_MODE") != null);
  }

  @SimulationTest(seeds = 1)
  void copies_the_variables(World world) {
    assertNull(System.getenv("TILL_UNSET"));
    assertNull(Map.copyOf(System.getenv()).get("TILL_MODE"));
  }

  @SimulationTest(seeds = 4)
  void cuts_unused_links(World world) throws Exception {
    Service ledgers = world.start("ledger", 2, program(Ledger.class, "0.0.0.0", "7000").port(7000));
    world.faults("cut,delay,loss");
    Lines.ask(ledgers.node(1).address(), "add a");
  }

  @SimulationTest(seeds = 4)
  void cuts_used_links(World world) throws Exception {
    Service ledger = world.start("ledger", program(Ledger.class, "0.0.0.0", "7000").port(7000));
    Service till =
        world.start("till", program(Till.class, "0.0.0.0", "80", ledger.address()).port(80));
    world.faults("cut,delay");
    world.eventually(Duration.ofMinutes(10), () -> Lines.ask(till.address(), "once a"));
  }
}
