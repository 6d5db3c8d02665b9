package org.example.till;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** One line asks and one line answers, on a connection of their own. */
public final class Lines {
  private static final int MILLIS = 5_000;

  /** What a server does with a line. */
  interface Answering {
    String answer(String line) throws IOException, InterruptedException;
  }

  private Lines() {}

  /** Asks the server at host:port. */
  public static String ask(String address, String line) throws IOException {
    String[] parts = address.split(":", 2);
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(parts[0], Integer.parseInt(parts[1])), MILLIS);
      socket.setSoTimeout(MILLIS);
      write(socket, line);
      return read(socket);
    }
  }

  static void serve(InetSocketAddress address, Answering server)
      throws IOException, InterruptedException {
    try (ServerSocket listener = new ServerSocket()) {
      listener.setReuseAddress(true);
      listener.bind(address);
      System.out.println("open for business");
      while (true) {
        try (Socket socket = listener.accept()) {
          socket.setSoTimeout(MILLIS);
          write(socket, server.answer(read(socket)));
        } catch (IOException e) {
          System.out.println("lost a client: " + e);
        }
      }
    }
  }

  private static void write(Socket socket, String line) throws IOException {
    socket.getOutputStream().write((line + "\n").getBytes(UTF_8));
  }

  private static String read(Socket socket) throws IOException {
    String line =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
    if (line == null) {
      throw new EOFException();
    }
    return line;
  }
}
