package dev.ordeal.target.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.target.HostPort;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** A connection to a node, which answers each line with a line. Blocks its caller. */
public final class NodeConnection implements AutoCloseable {
  private static final int CONNECT_MILLIS = 1_000;

  private final Socket socket = new Socket();
  private final BufferedReader in;
  private NodeConnection leader;

  /** Connects; fails after a second. */
  public NodeConnection(HostPort node) throws IOException {
    try {
      socket.connect(new InetSocketAddress(node.host(), node.port()), CONNECT_MILLIS);
      socket.setTcpNoDelay(true);
      in = WholeLines.of(socket.getInputStream());
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Sends a request and waits for the answer, until the connection is closed. */
  public String ask(String request) throws IOException {
    socket.getOutputStream().write((request + "\n").getBytes(UTF_8));
    return in.readLine();
  }

  /** Connects to the leader as well; closing this connection closes that one too. */
  synchronized NodeConnection toLeader(HostPort node) throws IOException {
    if (leader != null) {
      leader.close();
    }
    leader = new NodeConnection(node);
    return leader;
  }

  /** Closes the connection; a thread that uses it gets an exception. */
  @Override
  public void close() throws IOException {
    socket.close();
    synchronized (this) {
      if (leader != null) {
        leader.close();
      }
    }
  }
}
