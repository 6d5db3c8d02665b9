package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.process.DiskAction;
import dev.ordeal.simulator.thread.CurrentLoop;
import java.io.IOException;

/** Lets a simulated thread use the JDK's real files and threads, without events or faults. */
public final class Unsimulated {
  /** Work that does not wait for the simulation. */
  public interface Work<T, E extends Exception> {
    T run() throws E;
  }

  private Unsimulated() {}

  public static <T, E extends Exception> T get(Work<T, E> work) throws E {
    CurrentLoop.beginForJvm();
    try {
      return work.run();
    } finally {
      CurrentLoop.endForJvm();
    }
  }

  static void run(DiskAction work) throws IOException {
    get(() -> {
      work.run();
      return null;
    });
  }
}
