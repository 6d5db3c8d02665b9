package dev.ordeal.targetapi.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * One HTTP request over a connection of its own. Both HTTP clients of the JDK send a GET again if
 * its connection ends without an answer, and neither can be told not to. Some updates of the newer
 * one also fail on the trailers of an answer.
 */
public final class SingleRequest {
  private static final int NO_CONTENT = 204;
  private static final Request PING = new Request("OPTIONS", "/", Map.of(), "");

  /**
   * A request.
   *
   * @param path with its query, in ASCII
   */
  public record Request(String method, String path, Map<String, String> headers, String body) {}

  /**
   * An answer.
   *
   * @param headers by their names in lower case
   */
  public record Answer(int status, Map<String, String> headers, String body) {
    /** Returns whether the status says that the request was executed. 202 says it is yet to be. */
    public boolean isDone() {
      return status == 200 || status == 201 || status == NO_CONTENT;
    }
  }

  private final Socket socket;
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private final long deadline;
  private boolean isOpenEnded;

  private SingleRequest(Socket socket, long deadline) {
    this.socket = socket;
    this.deadline = deadline;
  }

  /**
   * Sends it.
   *
   * @param limit for all of it, until the last byte of the answer
   * @throws ConnectException only if nothing was sent
   */
  public static Answer send(
      String host, int port, Request request, Duration connect, Duration limit) throws IOException {
    long deadline = System.nanoTime() + limit.toNanos();
    Answer answer;
    boolean mayBeCut;
    try (Socket socket = new Socket()) {
      SingleRequest sent = begin(socket, host, port, request, connect, deadline);
      answer = sent.answer();
      mayBeCut = sent.isOpenEnded;
    }
    if (mayBeCut) {
      // A kill ends the connection just as the end of the body does, so the server must still live.
      try (Socket socket = new Socket()) {
        if (!begin(socket, host, port, PING, connect, deadline).receive()) {
          throw endedEarly();
        }
      } catch (IOException e) {
        throw new IOException(
            "the answer has no length and may be cut off: the server then did not answer OPTIONS /",
            e);
      }
    }
    return answer;
  }

  private static SingleRequest begin(
      Socket socket, String host, int port, Request request, Duration connect, long deadline)
      throws IOException {
    try {
      socket.connect(new InetSocketAddress(host, port), (int) connect.toMillis());
    } catch (IOException e) {
      throw new ConnectException(e.toString());
    }
    socket.getOutputStream().write(bytes(host + ":" + port, request));
    return new SingleRequest(socket, deadline);
  }

  private static byte[] bytes(String server, Request request) {
    StringBuilder text = new StringBuilder();
    text.append(request.method()).append(' ').append(request.path()).append(" HTTP/1.1\r\n");
    if (request.headers().keySet().stream().noneMatch("Host"::equalsIgnoreCase)) {
      text.append("Host: ").append(server).append("\r\n");
    }
    request.headers().forEach((name, value) -> text.append(name + ": " + value + "\r\n"));
    if (!request.method().equals("GET") || !request.body().isEmpty()) {
      text.append("Content-Length: ").append(request.body().getBytes(UTF_8).length).append("\r\n");
    }
    return text.append("Connection: close\r\n\r\n")
        .append(request.body())
        .toString()
        .getBytes(UTF_8);
  }

  /** Sends a GET, as {@link #send} does. */
  public static Answer get(URI uri, Duration connect, Duration limit) throws IOException {
    return to(uri, "GET", Map.of(), "", connect, limit);
  }

  /** Sends any request to an address, in the same way. */
  public static Answer to(
      URI uri,
      String method,
      Map<String, String> headers,
      String body,
      Duration connect,
      Duration limit)
      throws IOException {
    URI ascii = URI.create(uri.toASCIIString());
    String path = ascii.getRawPath().isEmpty() ? "/" : ascii.getRawPath();
    String query = ascii.getRawQuery() == null ? "" : "?" + ascii.getRawQuery();
    Request request = new Request(method, path + query, headers, body);
    return send(uri.getHost(), uri.getPort(), request, connect, limit);
  }

  private Answer answer() throws IOException {
    Optional<HttpMessage> message = Optional.empty();
    while (message.filter(HttpMessage::isWhole).isEmpty() && receive()) {
      String text = received.toString(ISO_8859_1);
      message = HttpMessage.answer(text);
      String rest = HttpMessage.afterInterim(text);
      if (message.isEmpty() && rest.contains("\n") && !rest.startsWith("HTTP/1.")) {
        throw new IOException("the answer is not HTTP: " + rest.lines().findFirst().orElseThrow());
      }
    }
    HttpMessage all =
        message
            .filter(each -> each.framing() != HttpMessage.Framing.UNFINISHED)
            .orElseThrow(SingleRequest::endedEarly);
    isOpenEnded = !all.isWhole();
    return new Answer(
        all.status(), all.headers(), new String(all.body().getBytes(ISO_8859_1), UTF_8));
  }

  private static EOFException endedEarly() {
    return new EOFException("the connection ended before the answer did");
  }

  /** Takes what has arrived, and returns false at the end of the connection. */
  private boolean receive() throws IOException {
    long millis = (deadline - System.nanoTime()) / 1_000_000;
    if (millis <= 0) {
      throw new IOException("the answer did not end in time");
    }
    socket.setSoTimeout((int) millis);
    InputStream in = socket.getInputStream();
    int first = in.read();
    if (first >= 0) {
      received.write(first);
      received.writeBytes(in.readNBytes(in.available()));
    }
    return first >= 0;
  }
}
