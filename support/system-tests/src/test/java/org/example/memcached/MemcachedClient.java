package org.example.memcached;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.JsonRegisterClient;
import dev.ordeal.harness.target.TextConnection;
import java.io.IOException;

/**
 * Stores texts in memcached. Each answer to {@code gets} has a version, which {@code cas} takes.
 */
final class MemcachedClient extends JsonRegisterClient<TextConnection> {
  private final HostPort node;

  MemcachedClient(HostPort node) {
    this.node = node;
  }

  @Override
  protected TextConnection connect() throws IOException {
    return new TextConnection(node);
  }

  @Override
  protected String read(TextConnection connection, String key) throws IOException {
    if (connection.ask("get " + key).equals("END")) {
      return null;
    }
    String text = connection.line();
    connection.line(); // END
    return text;
  }

  @Override
  protected void write(TextConnection connection, String key, String text) throws IOException {
    store(connection, "set " + key + " 0 0 " + text.length(), text);
  }

  @Override
  protected boolean compareAndSet(
      TextConnection connection, String key, String expected, String text) throws IOException {
    if (expected == null) {
      return store(connection, "add " + key + " 0 0 " + text.length(), text);
    }
    String head = connection.ask("gets " + key); // VALUE key flags length version
    if (head.equals("END")) {
      return false;
    }
    String present = connection.line();
    connection.line(); // END
    String version = head.split(" ", -1)[4];
    return present.equals(expected)
        && store(connection, "cas " + key + " 0 0 " + text.length() + " " + version, text);
  }

  /** Returns whether the text was stored, and not refused. */
  private static boolean store(TextConnection connection, String command, String text)
      throws IOException {
    String answer = connection.ask(command + "\r\n" + text);
    return switch (answer) {
      case "STORED" -> true;
      case "NOT_STORED", "EXISTS", "NOT_FOUND" -> false;
      default -> throw new IOException(answer);
    };
  }
}
