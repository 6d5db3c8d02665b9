package dev.ordeal.environments;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.history.text.Resources;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Talks to {@code relay.pl}, which makes connections from inside the network of a stack.
 * Thread-safe.
 */
public final class RelayClient {
  public static final String PROGRAM = Resources.text(RelayClient.class, "relay.pl");

  private static final HexFormat HEX = HexFormat.of();

  /** Hears what happens to one connection. It must not block. */
  public interface Listener {
    default void opened() {}

    void received(byte[] bytes);

    /** Hears that the server has closed its end, or that the connection was refused or reset. */
    void ended(boolean isReset);
  }

  /** A connection. Bytes can be sent before it is open. */
  public final class Connection {
    private final String id;

    private Connection(String id) {
      this.id = id;
    }

    public void send(byte[] bytes) {
      input.accept("data " + id + " " + HEX.formatHex(bytes));
    }

    public void endOutput() {
      input.accept("shut " + id);
    }

    public void close() {
      listeners.remove(id);
      input.accept("close " + id);
    }
  }

  private final Consumer<String> input;
  private final Map<String, Listener> listeners = new ConcurrentHashMap<>();
  private final AtomicLong ids = new AtomicLong();

  /** Creates the client of a program that reads these lines. */
  public RelayClient(Consumer<String> input) {
    this.input = input;
  }

  public Connection connect(HostPort server, Listener listener) {
    String id = Long.toString(ids.incrementAndGet());
    listeners.put(id, listener);
    input.accept("open " + id + " " + server.host() + " " + server.port());
    return new Connection(id);
  }

  /** Sends a request on a new connection. */
  public RequestSender.Sent send(HostPort server, byte[] request, CallTaps.Observer observer) {
    Connection connection =
        connect(
            server,
            new Listener() {
              @Override
              public void opened() {
                observer.sent(new byte[0]);
              }

              @Override
              public void received(byte[] bytes) {
                observer.answered(bytes);
              }

              @Override
              public void ended(boolean isReset) {
                observer.closed(/* byCaller= */ false);
              }
            });
    connection.send(request);
    return connection::close;
  }

  /** Hears a line that the program has printed about a connection. */
  public void hear(String[] words) {
    Listener listener = listeners.get(words[1]);
    if (listener != null) {
      switch (words[0]) {
        case "open" -> listener.opened();
        case "data" -> listener.received(HEX.parseHex(words[2]));
        default -> listener.ended(words[0].equals("reset"));
      }
    }
  }
}
