package dev.ordeal.target;

import dev.ordeal.harness.target.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Gives a client the answers that a real server gives only in a narrow window of time. */
public final class MockServer implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

  /** What the server does with a connection. */
  public interface Conversation {
    void hold(Socket client) throws IOException;
  }

  /** Listens on loopback, and holds each conversation in a thread of its own. */
  public MockServer(Conversation conversation) throws IOException {
    acceptNext(conversation);
  }

  private void acceptNext(Conversation conversation) {
    Thread thread =
        new Thread(() -> {
          try (Socket client = listener.accept()) {
            acceptNext(conversation);
            conversation.hold(client);
          } catch (IOException e) {
            // The connection or the test is over.
          }
        });
    thread.setDaemon(true);
    thread.start();
  }

  public HostPort address() {
    return new HostPort("127.0.0.1", listener.getLocalPort());
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
