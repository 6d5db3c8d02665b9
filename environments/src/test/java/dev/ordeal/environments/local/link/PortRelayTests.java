package dev.ordeal.environments.local.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PortRelayTests {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private PortRelay relay;
  private PortRelay.Port port;
  private ServerSocket server;

  @BeforeEach
  void hold_a_port() throws IOException {
    relay = new PortRelay();
    port = relay.hold(List.of(), /* isUdp= */ false).orElseThrow();
    server = new ServerSocket(0, 9, LOOPBACK);
  }

  @AfterEach
  void close() throws IOException {
    relay.close();
    server.close();
  }

  private void lead(PortRelay.Port from, SocketAddress to, boolean isCut) throws IOException {
    relay.lead(Map.of(from, new PortRelay.Route((InetSocketAddress) to, isCut, 0)));
  }

  private Socket connect() throws IOException {
    return new Socket(LOOPBACK, port.number());
  }

  @Test
  void a_port_without_a_server_refuses_connections_and_stays_held() throws IOException {
    assertThatThrownBy(this::connect).isInstanceOf(ConnectException.class);
    assertThatThrownBy(() -> new ServerSocket(port.number(), 9, LOOPBACK))
        .isInstanceOf(BindException.class);
    assertThatThrownBy(() -> new ServerSocket(port.number())).isInstanceOf(BindException.class);
    try (PortRelay other = new PortRelay()) {
      assertThat(other.hold(List.of(port.number()), /* isUdp= */ false)).isEmpty();
    }
  }

  @Test
  void a_port_can_be_held_again_at_once_after_its_server_has_closed_a_connection()
      throws IOException {
    try (Socket client = new Socket(LOOPBACK, server.getLocalPort())) {
      server.accept().close();
      assertThat(client.getInputStream().read()).isNegative();
    }
    server.close();

    assertThat(relay.hold(List.of(port.number(), server.getLocalPort()), /* isUdp= */ false))
        .contains(new PortRelay.Port(server.getLocalPort(), false));
  }

  @Test
  void many_bytes_pass_unchanged_and_an_answer_follows_the_end_of_the_request() throws Exception {
    lead(port, server.getLocalSocketAddress(), false);
    byte[] sent = new byte[8 << 20];
    new SplittableRandom(1).nextBytes(sent);

    try (Socket client = connect();
        Socket served = server.accept()) {
      CompletableFuture<Void> sending =
          CompletableFuture.runAsync(
              () -> {
                try {
                  client.getOutputStream().write(sent);
                  client.shutdownOutput();
                } catch (IOException e) {
                  throw new UncheckedIOException(e);
                }
              },
              Thread::startVirtualThread);
      assertThat(served.getInputStream().readAllBytes()).isEqualTo(sent);
      sending.get();
      assertThat(relay.hasClients()).isFalse();
      served.getOutputStream().write(7);
      assertThat(client.getInputStream().read()).isEqualTo(7);
    }
  }

  @Test
  void a_cut_holds_data_back_and_a_dropped_connection_is_reset() throws IOException {
    lead(port, server.getLocalSocketAddress(), true);
    try (Socket client = connect();
        Socket served = server.accept()) {
      client.getOutputStream().write(7);
      served.setSoTimeout(100);
      assertThatThrownBy(served.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);

      lead(port, server.getLocalSocketAddress(), false);
      served.setSoTimeout(0);
      assertThat(served.getInputStream().read()).isEqualTo(7);
      assertThat(relay.hasClients()).isTrue();

      relay.dropConnections();
      assertThatThrownBy(client.getInputStream()::read).isInstanceOf(SocketException.class);
    }
  }

  @Test
  void datagrams_reach_the_present_server_and_are_answered() throws IOException {
    PortRelay.Port udp = relay.hold(List.of(), /* isUdp= */ true).orElseThrow();
    try (DatagramSocket client = new DatagramSocket()) {
      client.connect(LOOPBACK, udp.number());
      for (String name : List.of("first", "second")) {
        try (DatagramSocket copy = new DatagramSocket(0, LOOPBACK)) {
          lead(udp, copy.getLocalSocketAddress(), false);
          client.send(new DatagramPacket(name.getBytes(UTF_8), name.length()));
          DatagramPacket packet = new DatagramPacket(new byte[16], 16);
          copy.receive(packet);
          copy.send(packet);
          DatagramPacket answer = new DatagramPacket(new byte[16], 16);
          client.receive(answer);

          assertThat(new String(answer.getData(), 0, answer.getLength(), UTF_8)).isEqualTo(name);
        }
      }
    }
  }

  @Test
  void it_knows_whether_this_user_may_hold_a_low_port() throws IOException {
    try (PortRelay other = new PortRelay()) {
      assertThat(other.hold(List.of(1019, 1020, 1021), /* isUdp= */ false).isPresent())
          .isEqualTo(PortRelay.mayHold(1021));
    }
  }
}
