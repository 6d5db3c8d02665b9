package dev.ordeal.environments;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs the relay's program on this machine, against a server that has stopped reading. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the relay runs on Linux")
class RelayProgramTests {
  /** More than the server's buffer holds, and less than the relay can hand to its kernel. */
  private static final int REQUEST_BYTES = 16 << 10;

  private ServerSocket server;
  private Process relay;
  private Socket accepted;

  @BeforeEach
  void sendRequest() throws IOException {
    server = new ServerSocket();
    server.setReceiveBufferSize(1 << 10);
    server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    relay = new ProcessBuilder("perl", "-e", RelayClient.PROGRAM).start();
    open(1);
    accepted = server.accept();
    tell("data 1 " + "61".repeat(REQUEST_BYTES));
    assertThat(accepted.getInputStream().read()).isEqualTo('a');
  }

  @AfterEach
  void stop() throws IOException {
    relay.destroyForcibly();
    accepted.close();
    server.close();
  }

  private void tell(String line) throws IOException {
    Writer out = relay.outputWriter(ISO_8859_1);
    out.write(line + "\n");
    out.flush();
  }

  /** Returns once the relay has obeyed all earlier lines too. */
  private void open(int id) throws IOException {
    tell("open " + id + " 127.0.0.1 " + server.getLocalPort());
    BufferedReader in = relay.inputReader(ISO_8859_1);
    assertThat(in.lines().anyMatch(("open " + id)::equals)).isTrue();
  }

  @Test
  void a_request_that_is_given_up_does_not_arrive_later() throws IOException {
    tell("close 1");
    open(2);

    InputStream rest = accepted.getInputStream();
    assertThatThrownBy(rest::readAllBytes).isInstanceOf(SocketException.class);
  }

  @Test
  void a_request_whose_client_has_closed_its_output_arrives_whole() throws IOException {
    tell("shut 1");
    open(2);
    tell("close 1");
    open(3);

    assertThat(accepted.getInputStream().readAllBytes()).hasSize(REQUEST_BYTES - 1);
  }
}
