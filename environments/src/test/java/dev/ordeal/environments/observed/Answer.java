package dev.ordeal.environments.observed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.target.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * What a program of a node answered to one line.
 *
 * @param kind whether it answered at all
 * @param text the answer, or what happened instead
 */
record Answer(Kind kind, String text) {
  /** Short, as silence has to be waited for. */
  static final int PATIENCE_MILLIS = 1_000;

  enum Kind {
    GIVEN,
    /** Nothing listens on the port. */
    REFUSED,
    /** No answer in time, or the connection ended without one. */
    NONE
  }

  /** Asks one line over a connection of its own. */
  static Answer to(String line, HostPort at) {
    return to(line, at, PATIENCE_MILLIS);
  }

  static Answer to(String line, HostPort at, int millis) {
    try (Socket socket = new Socket()) {
      socket.setSoTimeout(millis);
      socket.connect(new InetSocketAddress(at.host(), at.port()), millis);
      socket.getOutputStream().write((line + "\n").getBytes(UTF_8));
      String text = new String(socket.getInputStream().readAllBytes(), UTF_8).strip();
      return text.isEmpty() ? new Answer(Kind.NONE, "closed") : new Answer(Kind.GIVEN, text);
    } catch (ConnectException e) {
      return new Answer(Kind.REFUSED, "refused");
    } catch (IOException e) {
      return new Answer(Kind.NONE, e.getMessage());
    }
  }

  boolean isGiven() {
    return kind == Kind.GIVEN;
  }

  boolean isRefused() {
    return kind == Kind.REFUSED;
  }
}
