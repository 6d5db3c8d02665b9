package dev.ordeal.target.hazelcast;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Forwards connections to a port, and can break them while a request is under way. */
final class BreakableLink implements AutoCloseable {
  private final ServerSocket front = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private volatile boolean breaking;

  BreakableLink(int port) throws IOException {
    daemon(() -> {
      while (true) {
        Socket client = front.accept();
        Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
        breaking = false;
        daemon(() -> forward(client, server, true));
        daemon(() -> forward(server, client, false));
      }
    });
  }

  int port() {
    return front.getLocalPort();
  }

  /** Breaks the connection as soon as it has forwarded the next request, before any answer. */
  void breakAtNextRequest() {
    breaking = true;
  }

  private void forward(Socket from, Socket to, boolean requests) throws IOException {
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      byte[] buffer = new byte[8192];
      for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
        boolean last = breaking;
        if (last && !requests) {
          return;
        }
        out.write(buffer, 0, length);
        if (last) {
          return;
        }
      }
    }
  }

  private interface Task {
    void run() throws IOException;
  }

  private static void daemon(Task task) {
    Thread thread =
        new Thread(() -> {
          try {
            task.run();
          } catch (IOException e) {
            // The connection or the test is over.
          }
        });
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    front.close();
  }
}
