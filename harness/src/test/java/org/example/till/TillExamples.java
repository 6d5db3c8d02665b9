package org.example.till;

import static dev.ordeal.harness.target.Server.program;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.world.Service;
import dev.ordeal.harness.world.World;
import io.netty.resolver.HostsFileEntriesResolver;
import io.netty.resolver.ResolvedAddressTypes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.slf4j.LoggerFactory;

/** Simulation tests as users write them. Some must fail, so another test runs them. */
public class TillExamples {
  private Service ledger;
  private Service till;

  @BeforeEach
  void start(World world) {
    ledger = world.start("ledger", program(Ledger.class, "0.0.0.0", "7000").port(7000));
    till = world.start("till", 2, program(Till.class, "0.0.0.0", "80", ledger.address()).port(80));
  }

  private void charges(World world, String verb) throws Exception {
    world.faults(till);
    List<String> accepted = new ArrayList<>();
    for (int order = 0; order < 6; order++) {
      try {
        Lines.ask(till.node(1 + order % 2).address(), verb + " o" + order);
        accepted.add("o" + order);
      } catch (IOException unknown) {
        Thread.sleep(500);
      }
    }
    world.heal();
    List<String> charged = List.of(Lines.ask(ledger.address(), "list").split(" ", -1));
    assertTrue(charged.containsAll(accepted), "lost");
    assertEquals(Set.copyOf(charged).size(), charged.size(), "charged twice: " + charged);
  }

  @SimulationTest(seeds = 300)
  void retries_blindly(World world) throws Exception {
    charges(world, "add");
  }

  @SimulationTest(seeds = 20)
  void retries_with_care(World world) throws Exception {
    charges(world, "once");
  }

  @SimulationTest(budget = "1ms")
  void runs_out_of_time(World world) throws Exception {
    charges(world, "once");
  }

  @SimulationTest(seeds = 1)
  void steers_by_hand(World world) throws Exception {
    Service first = till.node(1);
    assertEquals("till1:80,till2:80", till.address());
    first.kill();
    assertThrows(ConnectException.class, () -> Lines.ask(first.address(), "list"));
    first.restart();
    assertEquals("open for business", first.awaitLog("business"));

    ledger.pause();
    assertThrows(SocketTimeoutException.class, () -> Lines.ask(ledger.address(), "list"));
    ledger.resume();

    first.cut();
    assertThrows(SocketTimeoutException.class, () -> Lines.ask(first.address(), "once a"));
    assertEquals("", Lines.ask(till.node(2).address(), "list"));
    first.rejoin();
    world.eventually(() -> assertEquals("a", Lines.ask(ledger.address(), "list")));

    world.hold(ledger, till);
    assertThrows(SocketTimeoutException.class, () -> Lines.ask(first.address(), "once b"));
    world.release(ledger, till);
    world.eventually(() -> assertEquals("a b", Lines.ask(first.address(), "list")));

    ledger.moveClock(Duration.ofHours(1));
    long ahead = Long.parseLong(Lines.ask(ledger.address(), "time")) - System.currentTimeMillis();
    assertEquals(60, Math.round(ahead / 60_000.0));

    ledger.powerOff();
    world.heal();
    assertEquals("", Lines.ask(ledger.address(), "list"));
  }

  @SimulationTest(seeds = 1)
  void logs(World world) throws Exception {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
    LoggerFactory.getLogger("till").info("counting");
    assertTrue(printed.toString(StandardCharsets.UTF_8).contains("counting"));
  }

  private static final class Refused extends RuntimeException {}

  @SimulationTest(seeds = 1)
  void retries_without_a_pause(World world) {
    retry(Refused::new);
    retry(() -> new IllegalStateException("closed"));
  }

  private static void retry(Supplier<RuntimeException> failure) {
    long end = System.currentTimeMillis() + 10_000;
    int tries = 0;
    while (System.currentTimeMillis() < end) {
      assertThrows(
          RuntimeException.class,
          () -> {
            throw failure.get();
          });
      assertTrue(++tries < 30_000, "too many tries");
    }
  }

  @SimulationTest(seeds = 1)
  void reads_the_hosts_file(World world) {
    assertEquals(
        "10.0.0.2",
        HostsFileEntriesResolver.DEFAULT
            .address("ledger", ResolvedAddressTypes.IPV4_ONLY)
            .getHostAddress());
  }

  /** Fails at its second start, while another thread lives on. */
  public static final class Lingering {
    private Lingering() {}

    public static void main(String[] ledger) throws Exception {
      new Thread(new Semaphore(0)::acquireUninterruptibly).start();
      if (Lines.ask(ledger[0], "add start").equals("start start")) {
        throw new IOException("not now");
      }
      Ledger.main(new String[] {"0.0.0.0", "80"});
    }
  }

  @SimulationTest(seeds = 1)
  void fails_to_start_once(World world) throws Exception {
    world.start("app", program(Lingering.class, ledger.address()).port(80)).kill();
    world.heal();
    assertEquals("start start start", Lines.ask(ledger.address(), "list"));
  }

  @SimulationTest(seeds = 3)
  void gives_faults_no_chance(World world) {
    ledger.pause();
    world.faults(ledger);
    world.heal();
  }

  @SimulationTest(seeds = 1)
  void starts_what_crashes(World world) {
    world.start("broken", program(Ledger.class, "0.0.0.0", "no port"));
  }

  @SimulationTest(seeds = 1)
  void starts_what_is_not_there(World world) {
    world.start("missing", program(ClassPath.maven("no-coordinates"), "Main"));
  }

  @SimulationTest(seeds = 1, timeLimit = "30s")
  void never_ends(World world) throws InterruptedException {
    Thread.sleep(Long.MAX_VALUE);
  }

  /** Its set-up is that of the class around it. */
  @Nested
  @Tag("inside")
  class Inside {
    private String name;

    @BeforeEach
    void name(TestInfo info) {
      name = info.getDisplayName() + " " + info.getTags();
    }

    @SimulationTest(seeds = 6)
    void assumes_an_answer(World world) throws Exception {
      world.faults(till);
      try {
        Lines.ask(till.node(1).address(), "once o1");
      } catch (IOException e) {
        Assumptions.abort("no answer");
      }
      world.heal();
    }

    @SimulationTest(seeds = 1)
    void assumes(World world) {
      Assumptions.assumeTrue(ledger == null, "no ledger for " + name);
    }
  }
}
