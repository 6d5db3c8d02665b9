package dev.ordeal.environments;

import java.util.concurrent.ThreadFactory;

/** Starts and pauses real threads. The threads that it makes do not keep the JVM alive. */
public final class Threads {
  private Threads() {}

  public static ThreadFactory daemons(String name) {
    return work -> {
      Thread thread = new Thread(work, name);
      thread.setDaemon(true);
      return thread;
    };
  }

  public static void startDaemon(String name, Runnable work) {
    daemons(name).newThread(work).start();
  }

  /** Sleeps, and returns false if the thread is interrupted. The thread then stays interrupted. */
  public static boolean sleep(long millis) {
    try {
      Thread.sleep(millis);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
