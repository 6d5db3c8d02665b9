package dev.ordeal.harness.target;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.targetapi.request.SentRequests;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;

/** A connection to a server that takes commands and answers in lines, as many stores do. */
public final class TextConnection implements AutoCloseable {
  private static final int CONNECT_MILLIS = 1_000;
  private static final int ANSWER_MILLIS = 2_000;

  private final Socket socket = new Socket();
  private final BufferedReader in;

  /**
   * Connects.
   *
   * @throws IOException if that fails or takes longer than a second
   */
  public TextConnection(HostPort server) throws IOException {
    try {
      socket.connect(new InetSocketAddress(server.host(), server.port()), CONNECT_MILLIS);
      socket.setSoTimeout(ANSWER_MILLIS);
      socket.setTcpNoDelay(true);
      in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /**
   * Sends a command, which a line break (CR LF) ends, and returns the first line of the answer.
   *
   * @throws IOException if the connection ends, or no answer comes within two seconds
   */
  public String ask(String command) throws IOException {
    SentRequests.addToOperation();
    socket.getOutputStream().write((command + "\r\n").getBytes(UTF_8));
    return line();
  }

  /**
   * Returns the next line of the answer.
   *
   * @throws IOException as {@link #ask}
   */
  public String line() throws IOException {
    String line = in.readLine();
    if (line == null) {
      throw new EOFException("the server closed the connection");
    }
    return line;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
