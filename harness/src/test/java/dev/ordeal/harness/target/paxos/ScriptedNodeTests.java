package dev.ordeal.harness.target.paxos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.target.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class ScriptedNodeTests {
  @Test
  void a_closed_node_refuses_new_connections_and_has_ended_the_old_ones() throws IOException {
    // The test repeats because close() races with the accepting thread.
    for (int i = 0; i < 200; i++) {
      ScriptedNode node = new ScriptedNode();
      node.answer = "!";
      HostPort address = node.address();
      try (Socket old = new Socket(address.host(), address.port())) {
        old.setSoTimeout(60_000);
        old.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(UTF_8));
        assertThat(old.getInputStream().read()).isEqualTo('!');

        node.close();

        assertThatThrownBy(() -> new Socket(address.host(), address.port()).close())
            .isInstanceOf(ConnectException.class);
        assertThat(old.getInputStream().read()).isEqualTo(-1);
      }
    }
  }
}
