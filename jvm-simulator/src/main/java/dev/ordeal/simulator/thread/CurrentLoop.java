package dev.ordeal.simulator.thread;

/** The loop of the running simulation, where rewritten code finds it. A JVM has one at a time. */
public final class CurrentLoop {
  private static volatile ThreadLoop loop;

  private CurrentLoop() {}

  /** Returns the running loop; null if there is none. */
  public static ThreadLoop get() {
    return loop;
  }

  /** Returns the running loop if the calling thread belongs to it, and null otherwise. */
  public static ThreadLoop inside() {
    ThreadLoop running = loop;
    if (running == null || !running.isInside()) {
      return null;
    }
    return running.current() != null && running.current().isForJvm() ? null : running;
  }

  /** Returns whether the calling thread sees the files of a {@link Sandbox}. */
  public static boolean isInSandbox() {
    ThreadLoop running = inside();
    return running != null && running.current() != null && running.current().sandbox().isPresent();
  }

  /** Lets the calling thread work for the whole JVM, as if it were not simulated. */
  public static void beginForJvm() {
    nestForJvm(1);
  }

  /** Undoes {@link #beginForJvm}; calls may be nested. */
  public static void endForJvm() {
    nestForJvm(-1);
  }

  private static void nestForJvm(int levels) {
    ThreadLoop running = loop;
    if (running != null && running.current() != null && running.isInside()) {
      running.current().nestForJvm(levels);
    }
  }

  /**
   * Makes this the running loop, or none with null.
   *
   * @throws IllegalStateException if another one runs
   */
  public static synchronized void set(ThreadLoop newLoop) {
    if (newLoop != null && loop != null) {
      throw new IllegalStateException("a JVM runs one simulation at a time: close the other first");
    }
    loop = newLoop;
  }
}
