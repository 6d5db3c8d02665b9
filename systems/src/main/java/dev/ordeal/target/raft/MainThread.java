package dev.ordeal.target.raft;

/** The first thread of a node. Runs in the processes of nodes, so it uses nothing but the JDK. */
public final class MainThread {
  private MainThread() {}

  /** What a node does until its process ends. */
  public interface Body {
    /** Starts the node and serves clients. */
    void run() throws Exception;
  }

  /**
   * Runs a node, and ends the process if that fails. The library's threads would keep it alive, and
   * a node that cannot start would look like one that hangs.
   */
  public static void run(Body node) {
    try {
      node.run();
    } catch (Exception | Error e) {
      e.printStackTrace(System.err);
      System.exit(1);
    }
  }
}
