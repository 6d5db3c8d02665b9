package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hosts in one JVM share the JDK, but not what it remembers. */
class SharedCacheTests {
  @Test
  @Tag("java")
  void a_simulation_does_not_change_the_next_one() throws Exception {
    assertThat(
            Script.run("start n1 Settings", "wait 100", "again", "start n1 Settings", "wait 100"))
        .filteredOn(line -> line.startsWith("n1: "))
        .containsExactly("n1: input -1", "n1: changed false", "n1: input -1", "n1: changed false");
  }

  @Test
  @Tag("java")
  void a_program_sees_neither_the_jvm_nor_what_ran_before() throws Exception {
    List<String> lines =
        Script.run(
            "start n1 Surroundings",
            "wait 1000",
            "start n2 Surroundings",
            "wait 1000",
            "again",
            "start n1 Surroundings",
            "wait 1000");
    assertThat(lines)
        .filteredOn(line -> line.contains(": "))
        .hasSize(21)
        .extracting(line -> line.substring("n1: ".length()))
        .containsOnly(
            "pool-1-thread-1",
            "ForkJoinPool-1-worker-1",
            "Timer-0",
            "[aardvark, aardvark, mole, numbat, zebra]",
            "[1, 1]",
            "[]",
            "finalized 0");
  }

  @Test
  @Tag("java")
  void hosts_share_neither_connections_nor_addresses() throws Exception {
    assertThat(
            Script.run(
                "start n1 Web serve",
                "wait 100",
                "start n2 Web ask n1",
                "wait 100",
                "start n3 Web ask n1",
                "wait 100",
                "again",
                "host n3",
                "start n1 Web serve",
                "wait 100",
                "start n2 Web ask n1",
                "wait 100"))
        .containsSubsequence("n1: asked by n2", "n1: asked by n3", "n1: asked by n2");
  }
}
