package dev.ordeal.harness.cli;

import dev.ordeal.environments.Threads;
import dev.ordeal.harness.OnViolation;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** Keeps the cluster of an invalid trial until somebody presses Enter or Ctrl-C. */
final class KeptCluster implements OnViolation {
  private final PrintWriter out;
  private final InputStream in;

  KeptCluster(PrintWriter out, InputStream in) {
    this.out = out;
    this.in = in;
  }

  @Override
  public void look(String reason, List<String> access) {
    ignoreEarlier();
    out.println();
    out.println("invalid: " + reason);
    out.println("The nodes are still running:");
    access.forEach(node -> out.println("  " + node));
    out.println("Press Enter to remove them.");
    out.flush();
    CountDownLatch enter = new CountDownLatch(1);
    Threads.startDaemon("ordeal-enter", () -> read(enter));
    try {
      enter.await();
    } catch (InterruptedException e) {
      // By Ctrl-C: the cluster is removed now, and this thread must be able to wait for that.
    }
  }

  /** People press Enter during a long trial, too. */
  private void ignoreEarlier() {
    try {
      in.skipNBytes(in.available());
    } catch (IOException e) {
      // As if standard input were closed.
    }
  }

  private void read(CountDownLatch enter) {
    try {
      int next = in.read();
      while (next >= 0 && next != '\n') {
        next = in.read();
      }
    } catch (IOException e) {
      // As if standard input were closed.
    }
    enter.countDown();
  }
}
