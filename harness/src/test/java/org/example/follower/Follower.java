package org.example.follower;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.TimeUnit;

/**
 * Answers each line with itself, as long as n1 answers its heartbeats. It keeps one connection to
 * n1 for ever, and needs 100 s to catch up after a silence.
 */
@SuppressWarnings("AddressSelection") // A simulated host has one address.
public final class Follower {
  static final int PORT = 7000;

  private static volatile long heard = System.nanoTime();

  private Follower() {}

  /** Serves until it is killed. */
  public static void main(String[] arguments) throws IOException {
    try (ServerSocket server = new ServerSocket(PORT)) {
      new Thread(Follower::follow).start();
      while (true) {
        Socket client = server.accept();
        new Thread(() -> echo(client)).start();
      }
    }
  }

  private static boolean isBehind() {
    return System.nanoTime() - heard > TimeUnit.SECONDS.toNanos(5);
  }

  private static void follow() {
    try {
      Thread.sleep(1_000);
      Socket leader = new Socket("n1", PORT);
      do {
        Thread.sleep(isBehind() ? 100_000 : 1_000);
        heard = System.nanoTime();
        leader.getOutputStream().write('\n');
      } while (leader.getInputStream().read() >= 0);
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void echo(Socket client) {
    try (client) {
      BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
      for (String line = in.readLine(); line != null && !isBehind(); line = in.readLine()) {
        client.getOutputStream().write((line + "\n").getBytes(UTF_8));
      }
    } catch (IOException e) {
      System.out.println("a client is gone: " + e);
    }
  }
}
