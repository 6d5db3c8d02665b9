package dev.ordeal.target.hazelcast;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Probe;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.CompletionStage;

/** Asks a member about the CP subsystem, by its REST API. */
final class CpStatus {
  private static final int LIMIT_MILLIS = 1_000;
  private static final String OK = "HTTP/1.1 200";

  private final HostPort member;

  CpStatus(HostPort member) {
    this.member = member;
  }

  /** Asks for the members of the CP subsystem, which only a majority of them can answer. */
  CompletionStage<Boolean> serves() {
    return Probe.ask(() -> {
      String answer;
      try {
        answer = get("/hazelcast/rest/cp-subsystem/members");
      } catch (SocketTimeoutException e) {
        throw new IOException("the CP subsystem has not formed, or has no majority", e);
      }
      if (!answer.startsWith(OK)) {
        throw new IOException("the CP subsystem answers " + answer);
      }
      return true;
    });
  }

  /**
   * Returns the first line of the answer. The rest is not read, since the connection stays open.
   */
  private String get(String path) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(member.host(), member.port()), LIMIT_MILLIS);
      socket.setSoTimeout(LIMIT_MILLIS);
      String request = "GET " + path + " HTTP/1.1\r\nHost: " + member + "\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(US_ASCII));
      String line =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).readLine();
      if (line == null) {
        throw new IOException("it closed the connection");
      }
      return line;
    }
  }
}
