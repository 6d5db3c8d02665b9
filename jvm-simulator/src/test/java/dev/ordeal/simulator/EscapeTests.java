package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Ways into the real network and to other files, which the simulation closes. */
class EscapeTests {
  @Test
  void a_host_is_reachable_unless_it_is_cut_off() throws Exception {
    assertThat(
            Script.run(
                "host n1",
                "start n2 Sockets reach n1",
                "wait 2000",
                "cut n1 n2",
                "start n2 Sockets reach n1",
                "wait 2000"))
        .containsSubsequence("n2: true", "n2: false");
  }

  @Test
  void unix_domain_sockets_are_refused() throws Exception {
    assertThat(Script.run("start n1 Sockets unix", "wait 100"))
        .contains("problem: n1: the program uses a Unix domain socket")
        .doesNotContain("n1: opened");
    assertThat(Script.run("start n1 Sockets unix-server", "wait 100"))
        .contains("problem: n1: the program uses a Unix domain socket")
        .doesNotContain("n1: opened");
  }

  @Test
  void a_channel_may_name_its_protocol_family() throws Exception {
    assertThat(Script.run("start n1 Sockets family", "wait 100"))
        .containsExactly("n1 ended with 0");
  }

  @Test
  void native_network_libraries_are_hidden() throws Exception {
    String name = "netty_transport_native_epoll_x86_64 would leave the simulated network";
    String file = "/nowhere/libnetty_transport_native_epoll_x86_64.so";
    assertThat(Script.run("start n1 Transport", "wait 100"))
        .containsExactly(
            "n1 ended with 0",
            "n1: " + name,
            "n1: " + file + " would leave the simulated network",
            "n1: " + name,
            "n1: " + file + " would leave the simulated network");
  }
}
