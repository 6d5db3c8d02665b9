package org.example.till;

import static dev.ordeal.harness.target.Server.program;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ordeal.harness.target.Server;
import dev.ordeal.harness.world.Service;
import dev.ordeal.harness.world.World;
import java.util.Arrays;
import java.util.Hashtable;
import java.util.Map;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/** The bodies of simulation tests that notice kept classes, or do not end. */
public final class ShortcutExamples {
  private static final Server LEDGER = program(Ledger.class, "0.0.0.0", "7000").port(7000);

  /** The simulator calls the initialiser of a kept class; the JVM calls that of a new one. */
  private static final boolean IS_KEPT =
      Arrays.toString(new Throwable().getStackTrace()).contains("ClassState");

  /** Returns whether a fault has made the ledger forget its entry. */
  private static boolean forgets(World world) throws Exception {
    Service ledger = world.start("ledger", LEDGER);
    Lines.ask(ledger.address(), "add a");
    world.faults("kill", ledger);
    Thread.sleep(1000);
    world.heal();
    return Lines.ask(ledger.address(), "list").isEmpty();
  }

  void fails_with_new_classes(World world) throws Exception {
    forgets(world);
    assertTrue(IS_KEPT, "hidden");
  }

  void fails_with_new_classes_after_a_fault(World world) throws Exception {
    assertFalse(forgets(world) && !IS_KEPT, "hidden");
  }

  void fails_with_kept_classes(World world) throws Exception {
    forgets(world);
    assertFalse(IS_KEPT);
  }

  void fails_with_kept_classes_after_a_fault(World world) throws Exception {
    assertFalse(forgets(world) && IS_KEPT);
  }

  void logs_much(World world) {
    for (int i = 0; i < 20_000; i++) {
      System.out.println("retry " + i + " ".repeat(1000));
    }
    System.out.println("the end");
  }

  void loops(World world) throws InterruptedException {
    loop(true);
  }

  void loops_with_kept_classes(World world) throws InterruptedException {
    loop(IS_KEPT);
  }

  @SuppressWarnings("LoopConditionChecker")
  private static void loop(boolean retries) throws InterruptedException {
    while (retries) {
      System.out.println("retry" + " ".repeat(100));
      Thread.sleep(1);
    }
  }

  @SuppressWarnings({"JdkObsolete", "BanJNDI"}) // JNDI has the only DNS client of the JDK.
  void asks_the_name_server(World world) throws Exception {
    DirContext dns =
        new InitialDirContext(
            new Hashtable<>(
                Map.of(
                    Context.INITIAL_CONTEXT_FACTORY,
                    "com.sun.jndi.dns.DnsContextFactory",
                    Context.PROVIDER_URL,
                    "dns://127.0.0.11")));
    String[] address = {"A"};
    assertThrows(NameNotFoundException.class, () -> dns.getAttributes("ledger", address));
    world.start("ledger", LEDGER);
    assertEquals("10.0.0.2", dns.getAttributes("ledger", address).get("A").get());
    assertEquals(0, dns.getAttributes("ledger", new String[] {"AAAA"}).size());
  }
}
