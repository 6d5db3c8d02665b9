package org.example.fragile;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Answers each line with itself, and counts its starts in a file that it overwrites carelessly.
 * From its third start on, it hangs.
 */
public final class FragileServer {
  private FragileServer() {}

  /** Takes a port, a folder and an address. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path file = Path.of(arguments[1], "starts");
    int starts = 1 + (Files.exists(file) ? count(file) : 0);
    Files.writeString(file, Integer.toString(starts));
    if (starts >= 3) {
      Thread.sleep(Long.MAX_VALUE);
    }
    try (ServerSocket server =
        new ServerSocket(Integer.parseInt(arguments[0]), 0, InetAddress.getByName(arguments[2]))) {
      while (true) {
        Socket client = server.accept();
        new Thread(() -> echo(client)).start();
      }
    }
  }

  private static int count(Path file) throws IOException {
    try {
      return Integer.parseInt(Files.readString(file));
    } catch (NumberFormatException e) {
      throw new IOException("cannot read " + file, e);
    }
  }

  private static void echo(Socket client) {
    try (client) {
      BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        client.getOutputStream().write((line + "\n").getBytes(UTF_8));
      }
    } catch (IOException e) {
      System.out.println("a client is gone: " + e);
    }
  }
}
