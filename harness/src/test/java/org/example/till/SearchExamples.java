package org.example.till;

import static dev.ordeal.harness.target.Server.program;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.SearchableTarget;
import dev.ordeal.harness.target.Server;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.Variation;
import dev.ordeal.harness.world.Service;
import dev.ordeal.harness.world.World;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;

/** Simulation tests that need one ability of the search each. Another test runs them. */
public class SearchExamples {
  private static final Server LEDGER = program(Ledger.class, "0.0.0.0", "7000").port(7000);

  /** A ledger with two settings, of which the port matters. */
  record Tunable(Settings settings) implements SearchableTarget {
    static final Setting<Integer> PORT = new Setting<>("port", ValueType.whole(1, 9999), 7000, "");
    static final Setting<Boolean> IDLE = new Setting<>("idle", ValueType.flag(), false, "");

    @Override
    public String name() {
      return "tunable";
    }

    @Override
    public String description() {
      return "A ledger";
    }

    @Override
    public List<Port> ports() {
      return List.of();
    }

    @Override
    public Target with(Settings chosen) {
      return new Tunable(chosen);
    }

    @Override
    public List<Variation<?>> variations() {
      return List.of(new Variation<>(PORT, List.of(7001)), new Variation<>(IDLE, List.of(true)));
    }

    @Override
    public Launch launch(NodeView view) {
      return program(Ledger.class, "0.0.0.0", "" + settings.get(PORT)).launch(view);
    }
  }

  /** Migrates once, under a lock that only its holder releases. */
  public static final class Migrating {
    private Migrating() {}

    public static void main(String[] ledger) throws Exception {
      while (Lines.ask(ledger[0], "list").equals("locked")) {
        Thread.sleep(10_000);
      }
      Lines.ask(ledger[0], "once locked");
      Lines.ask(ledger[0], "once released");
      Ledger.main(new String[] {"0.0.0.0", "80"});
    }
  }

  @SimulationTest
  void needs_a_setting(World world) throws Exception {
    world.start("ledger", Server.like(new Tunable(Settings.of(Tunable.PORT, Tunable.IDLE))));
    Lines.ask("ledger:7000", "list");
  }

  @SimulationTest
  void migrates(World world) throws Exception {
    Service app =
        world.start(
            "app", program(Migrating.class, world.start("ledger", LEDGER).address()).port(80));
    world.faults("kill", app);
    Thread.sleep(1000);
    world.heal();
  }

  @SimulationTest
  void trusts_memory_and_clock(World world) throws Exception {
    Service ledger = world.start("ledger", LEDGER);
    Service till =
        world.start("till", program(Till.class, "0.0.0.0", "80", ledger.address()).port(80));
    Lines.ask(ledger.address(), "add a");
    world.faults(System.getProperty("faults"), ledger);
    for (int i = 0; i < 20; i++) {
      long asked = System.currentTimeMillis();
      assertTrue(Math.abs(Long.parseLong(Lines.ask(till.address(), "time")) - asked) < 100, "late");
      Thread.sleep(100);
    }
    world.heal();
    assertEquals("a", Lines.ask(ledger.address(), "list"));
  }

  /** Says in the ledger when it begins to shut down, and when it has. */
  public static final class Draining {
    private Draining() {}

    /** Takes the ledger's address and how many milliseconds its hook needs. */
    public static void main(String[] arguments) throws Exception {
      Runtime.getRuntime()
          .addShutdownHook(
              new Thread(
                  new FutureTask<>(() -> {
                    Lines.ask(arguments[0], "add draining");
                    Thread.sleep(Long.parseLong(arguments[1]));
                    return Lines.ask(arguments[0], "add drained");
                  })));
      Lines.ask(arguments[0], "add started");
      Ledger.main(new String[] {"0.0.0.0", "80"});
    }
  }

  @SimulationTest
  void drains(World world) throws Exception {
    Service ledger = world.start("ledger", LEDGER);
    world.faults(
        world.start("quick", program(Draining.class, ledger.address(), "5000").port(80)),
        world.start("slow", program(Draining.class, ledger.address(), "31000").port(80)));
    Thread.sleep(20_000);
    world.heal();
    assertEquals(
        "started started draining drained started draining started",
        Lines.ask(ledger.address(), "list"));
  }

  @SimulationTest(timeLimit = "2m")
  void reads_without_a_time_out(World world) throws Exception {
    Service ledger = world.start("ledger", LEDGER);
    try (Socket socket = new Socket(InetAddress.getAllByName("ledger")[0], 7000)) {
      world.faults(ledger);
      assertEquals(-1, socket.getInputStream().read());
    } catch (SocketException e) {
      System.out.println("the ledger is gone: " + e);
    }
  }

  /** A ledger with one more thread, which ends after a line. */
  public static final class Greeting {
    private Greeting() {}

    public static void main(String[] arguments) throws Exception {
      new Thread(
              new FutureTask<>(() -> {
                Thread.sleep(1000);
                return System.out.append("hello\n");
              }))
          .start();
      Ledger.main(new String[] {"0.0.0.0", "80"});
    }
  }

  @SimulationTest
  void greets(World world) throws Exception {
    world.faults(world.start("app", program(Greeting.class).port(80)));
    Thread.sleep(2000);
    world.heal();
  }

  @SimulationTest(budget = "1ms", seeds = 2, timeLimit = "1000h")
  void polls_for_ever_after_a_fault(World world) throws Exception {
    Service ledger = world.start("ledger", LEDGER);
    Lines.ask(ledger.address(), "add a");
    world.faults("kill", ledger);
    Thread.sleep(1000);
    world.heal();
    while (Lines.ask(ledger.address(), "list").isEmpty()) {
      Thread.sleep(1);
    }
  }

  /** Spins from its second start on. */
  public static final class Spinning {
    private static volatile boolean spins;

    private Spinning() {}

    public static void main(String[] ledger) throws Exception {
      spins = Lines.ask(ledger[0], "add started").contains(" ");
      while (spins) {
        Objects.requireNonNull(ledger);
      }
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  @SimulationTest(budget = "1h")
  void spins_after_a_restart(World world) throws Exception {
    Service ledger = world.start("ledger", LEDGER);
    world.faults("kill", world.start("app", program(Spinning.class, ledger.address())));
    long begun = System.currentTimeMillis();
    Thread.sleep(1000);
    world.heal();
    long outage = System.currentTimeMillis() - begun;
    Thread.sleep(70_000);
    assertTrue(outage < 2_000 || outage > 60_000, "short outage");
  }
}
