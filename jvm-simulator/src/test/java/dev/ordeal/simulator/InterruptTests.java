package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** How waits for the simulated network end. */
class InterruptTests {
  @Test
  void a_channel_accepts_only_until_the_time_out_of_its_socket() throws Exception {
    assertThat(Script.run("start n1 Sockets timeout", "wait 1000"))
        .anyMatch(line -> line.endsWith("java.net.SocketTimeoutException: Accept timed out"));
  }

  @Test
  void a_thread_that_was_interrupted_before_can_still_wait_and_exit() throws Exception {
    assertThat(Script.run("start n1 Sockets interrupted", "wait 1000"))
        .containsExactly("n1 ended with 3", "n1: true true");
  }

  @Test
  void an_interrupt_ends_waits_of_channels_and_virtual_threads_only() throws Exception {
    assertThat(Script.run("start n1 Sockets interrupt", "wait 1000")).contains("n1: 5 true");
    assertThat(Script.run("start n1 Sockets virtual", "wait 1000"))
        .contains("n1: Closed by interrupt");
    assertThat(Script.run("start n1 Sockets channels", "wait 1000"))
        .contains(
            "n1: java.nio.channels.ClosedByInterruptException, open: false",
            "n1: java.nio.channels.AsynchronousCloseException, open: false");
  }
}
