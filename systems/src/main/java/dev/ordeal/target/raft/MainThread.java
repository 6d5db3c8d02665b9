package dev.ordeal.target.raft;

/** The first thread of a node. Runs in the processes of nodes, so it uses nothing but the JDK. */
public final class MainThread {
  private MainThread() {}

  /**
   * Lets the process end if the calling thread fails. The library's threads would keep it alive,
   * and a node that cannot start would look like one that hangs.
   */
  public static void exitOnFailure() {
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (thread, problem) -> {
              thread.getThreadGroup().uncaughtException(thread, problem);
              System.exit(1);
            });
  }
}
