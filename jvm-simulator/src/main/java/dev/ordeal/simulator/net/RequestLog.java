package dev.ordeal.simulator.net;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The beginnings of what a client has sent on one connection. A request is all that it writes
 * between two answers.
 */
public final class RequestLog {
  private static final int BYTES_MAX = 2048;
  private static final int REQUESTS_MAX = 1000;

  private final String client;
  private final String server;
  private final Deque<ByteArrayOutputStream> requests = new ArrayDeque<>();
  private boolean isAnswered = true;

  RequestLog(String client, String server) {
    this.client = client;
    this.server = server;
  }

  void writing(byte[] data, int from, int length) {
    if (isAnswered) {
      isAnswered = false;
      if (requests.size() == REQUESTS_MAX) {
        ByteArrayOutputStream first = requests.removeFirst();
        requests.removeFirst();
        requests.addFirst(first);
      }
      requests.add(new ByteArrayOutputStream());
    }
    requests.getLast().write(data, from, Math.min(length, BYTES_MAX - requests.getLast().size()));
  }

  void answered() {
    isAnswered = true;
  }

  /** Returns whether anything has reached the client since it last wrote. */
  public boolean isAnswered() {
    return isAnswered;
  }

  /** Returns the name of the host that has connected. */
  public String client() {
    return client;
  }

  /** Returns the name of the other host. */
  public String server() {
    return server;
  }

  /** Returns the first request, which shows the protocol, and then the latest ones. */
  public List<byte[]> requests() {
    return requests.stream().map(ByteArrayOutputStream::toByteArray).toList();
  }
}
