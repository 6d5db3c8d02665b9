package dev.ordeal.targetapi.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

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
  private final InputStream in;
  private final long deadline;
  private boolean isOpenEnded;

  private SingleRequest(Socket socket, long deadline) throws IOException {
    this.socket = socket;
    this.in = new BufferedInputStream(socket.getInputStream());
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
    } catch (NumberFormatException e) {
      throw new IOException("the answer is not HTTP: " + e.getMessage(), e);
    }
    if (mayBeCut) {
      // A kill ends the connection just as the end of the body does, so the server must still live.
      try (Socket socket = new Socket()) {
        begin(socket, host, port, PING, connect, deadline).line();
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
    int status;
    Map<String, String> headers = new HashMap<>();
    do {
      status = Integer.parseInt(line().replaceFirst("HTTP/1\\.. (\\d+).*", "$1"));
      headers.clear();
      for (String line = line(); !line.isEmpty(); line = line()) {
        String[] header = line.split(":", 2);
        headers.put(header[0].toLowerCase(Locale.ROOT), header[header.length - 1].strip());
      }
    } while (status / 100 == 1); // An interim answer has no body, and the final one follows.
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    if (headers.getOrDefault("transfer-encoding", "").equalsIgnoreCase("chunked")) {
      for (int size = chunkSize(); size > 0; size = chunkSize()) {
        copy(size, body);
        line();
      }
    } else if (headers.containsKey("content-length")) {
      copy(Integer.parseInt(headers.get("content-length")), body);
    } else if (status != NO_CONTENT) {
      isOpenEnded = true;
      for (int next = read(); next >= 0; next = read()) {
        body.write(next);
      }
    }
    return new Answer(status, headers, body.toString(UTF_8));
  }

  private int chunkSize() throws IOException {
    return Integer.parseInt(line().split(";", 2)[0], 16);
  }

  private void copy(int bytes, ByteArrayOutputStream to) throws IOException {
    for (int i = 0; i < bytes; i++) {
      to.write(expect());
    }
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = expect(); next != '\n'; next = expect()) {
      line.append((char) next);
    }
    return line.toString().strip();
  }

  private int expect() throws IOException {
    int next = read();
    if (next < 0) {
      throw new EOFException("the connection ended before the answer did");
    }
    return next;
  }

  private int read() throws IOException {
    long millis = (deadline - System.nanoTime()) / 1_000_000;
    if (millis <= 0) {
      throw new IOException("the answer did not end in time");
    }
    socket.setSoTimeout((int) millis);
    return in.read();
  }
}
