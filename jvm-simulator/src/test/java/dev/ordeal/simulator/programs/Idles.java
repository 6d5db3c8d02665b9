package dev.ordeal.simulator.programs;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Passes a second in a loop. */
public final class Idles {
  private static final long SECOND = 1_000_000_000;

  private Idles() {}

  /** Prints the number of turns, and the length of the longest in microseconds. */
  @SuppressWarnings("ThreadPriorityCheck") // It is one of the ways to poll.
  public static void main(String[] arguments) throws InterruptedException, IOException {
    Semaphore work = new Semaphore(0);
    Thread worker = new Thread(() -> work.acquireUninterruptibly(Integer.MAX_VALUE));
    worker.setDaemon(true);
    worker.start();
    InetAddress here = InetAddress.getLoopbackAddress();
    ServerSocket server = new ServerSocket(0, 1, here);
    Socket from = new Socket(here, server.getLocalPort());
    Socket to = server.accept();
    long turns = 0;
    long longest = 0;
    for (long last = System.nanoTime(); last < SECOND; turns++) {
      switch (arguments[0]) {
        case "sleep" -> Thread.sleep(1);
        case "long-sleep" -> Thread.sleep(20);
        case "park" -> LockSupport.parkNanos(1_000);
        case "yield" -> Thread.yield();
        case "work" -> {
          work.release();
          Thread.sleep(1);
        }
        case "repeat" -> send(from, to, 1);
        case "talk" -> send(from, to, 1 + (int) (turns % 7));
        default -> {}
      }
      long now = System.nanoTime();
      longest = Math.max(longest, now - last);
      last = now;
    }
    System.out.println(turns + " " + TimeUnit.NANOSECONDS.toMicros(longest));
  }

  private static void send(Socket from, Socket to, int bytes)
      throws IOException, InterruptedException {
    from.getOutputStream().write(new byte[bytes]);
    to.getInputStream().readNBytes(bytes);
    Thread.sleep(1);
  }
}
