package dev.ordeal.node.server;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A TCP proxy that gives its connections to some servers in turn, without those that refuse them.
 * It can hold back bytes in both directions, but still accepts connections then.
 */
final class TcpProxy implements Closeable {

  private final ServerSocket listener;
  private final List<InetSocketAddress> targets;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private int next;
  private boolean holding;

  TcpProxy(InetSocketAddress at, InetSocketAddress... targets) throws IOException {
    this.listener = new ServerSocket(at.getPort(), 50, at.getAddress());
    this.targets = List.of(targets);
    NodeThreads.start("proxy", this::accept);
  }

  synchronized void hold() {
    holding = true;
  }

  synchronized void release() {
    holding = false;
    notifyAll();
  }

  private synchronized void pass() throws InterruptedException {
    while (holding) {
      wait();
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private void accept() {
    try {
      while (true) {
        Socket near = listener.accept();
        Socket far = connect();
        sockets.add(near);
        sockets.add(far);
        NodeThreads.start("proxy-there", () -> pump(near, far));
        NodeThreads.start("proxy-back", () -> pump(far, near));
      }
    } catch (IOException e) {
      // The proxy was closed, or the target is down.
    }
  }

  /** Connects to the next server that accepts the connection; fails if none does. */
  private Socket connect() throws IOException {
    for (int tries = 1; ; tries++) {
      InetSocketAddress target = targets.get(next);
      next = (next + 1) % targets.size();
      try {
        return new Socket(target.getAddress(), target.getPort());
      } catch (ConnectException e) {
        if (tries == targets.size()) {
          throw e;
        }
      }
    }
  }

  private void pump(Socket from, Socket to) {
    byte[] buffer = new byte[8192];
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      int read = in.read(buffer);
      while (read >= 0) {
        pass();
        out.write(buffer, 0, read);
        read = in.read(buffer);
      }
      pass();
    } catch (IOException | InterruptedException e) {
      // One side has closed its connection; try-with-resources closes the other.
    }
  }
}
