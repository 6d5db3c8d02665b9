package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Links between hosts, and from a host to itself, after faults. */
class LinkTests {
  @Test
  void a_link_that_is_healed_twice_carries_again() throws Exception {
    List<String> seen =
        Script.run(
            "start n1 Echo net",
            "wait 100",
            "start n2 Sockets ask n1",
            "wait 500",
            "cut n2 n1",
            "wait 2000",
            "heal n2 n1",
            "heal n2 n1",
            "wait 4000");
    assertThat(seen).containsSubsequence("n2: connected", "n2: Connect timed out", "n2: connected");
  }

  @Test
  void a_storm_of_connections_is_slowed_until_it_pauses() throws Exception {
    assertThat(Script.run("start n1 Disk list", "start n2 Sockets storm n1", "wait 30000"))
        .containsSubsequence("n2: 0 ms each", "n2: 20 ms each", "n2: 0 ms each");
  }

  /** Netty begins to read from a channel when this changes. */
  @Test
  void a_channel_is_not_connected_before_the_program_has_finished_that() throws Exception {
    assertThat(Script.run("start n1 Sockets finish", "wait 1000"))
        .containsSubsequence(
            "n1: connected false, pending true, can connect true, can write false",
            "n1: connected true, pending false, can connect false, can write true");
  }

  @Test
  void a_server_may_write_to_a_client_that_has_left_already() throws Exception {
    assertThat(
            Script.run(
                "start n1 Sockets greet", "wait 100", "start n2 Sockets hasty n1", "wait 1000"))
        .contains("n2 ended with 0");
  }

  @Test
  void a_host_that_lost_its_power_resets_old_connections() throws Exception {
    assertThat(
            Script.run(
                "start n1 Echo net",
                "wait 100",
                "start n2 Sockets half n1",
                "wait 100",
                "power-off n1",
                "start n1 Echo net",
                "wait 5000"))
        .contains("n2: Connection reset");
  }

  @Test
  void a_host_reaches_itself_after_a_power_failure() throws Exception {
    List<String> seen =
        Script.run(
            "start n1 Sockets self",
            "wait 100",
            "power-off n1",
            "start n1 Sockets self",
            "wait 100");
    assertThat(seen).filteredOn("n1: talks to itself"::equals).hasSize(2);
  }
}
