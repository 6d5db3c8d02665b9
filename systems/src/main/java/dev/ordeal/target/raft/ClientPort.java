package dev.ordeal.target.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The port of a node for clients: each line that arrives is a request, which gets a line as answer.
 * Runs in the processes of nodes, so it uses nothing but the JDK.
 */
public final class ClientPort {
  private static final int BACKLOG = 128;

  private final Function<String, CompletionStage<String>> node;

  /**
   * Creates a port that is not open yet.
   *
   * @param node answers each request
   */
  public ClientPort(Function<String, CompletionStage<String>> node) {
    this.node = node;
  }

  /** Accepts connections until the process ends. */
  public void serve(InetSocketAddress address) throws IOException {
    try (ServerSocket server = new ServerSocket()) {
      server.setReuseAddress(true);
      server.bind(address, BACKLOG);
      while (true) {
        Socket socket = server.accept();
        Thread thread =
            new Thread(() -> serve(socket), "client " + socket.getRemoteSocketAddress());
        thread.setDaemon(true);
        thread.start();
      }
    }
  }

  private void serve(Socket socket) {
    try (socket;
        BufferedReader in = WholeLines.of(socket.getInputStream())) {
      socket.setTcpNoDelay(true);
      OutputStream out = socket.getOutputStream();
      while (true) {
        node.apply(in.readLine()).thenAccept(answer -> send(out, answer));
      }
    } catch (IOException e) {
      // The client is gone, and nobody waits for an answer.
    }
  }

  private static void send(OutputStream out, String answer) {
    try {
      out.write((answer + "\n").getBytes(UTF_8));
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException("the client is gone", e);
    }
  }
}
