package dev.ordeal.environments;

import java.io.IOException;
import java.nio.file.Path;

/** Hears how a launch gets on while it takes minutes, as when images are built first. */
@FunctionalInterface
public interface LaunchProgress {
  /** Ignores everything. */
  LaunchProgress NONE = (step, detail) -> {};

  /**
   * Called for each new detail, from any thread; must not block.
   *
   * @param step the step at hand, such as {@code building image ordeal/paxos:1, step 2 of 5}
   * @param detail the latest news of that step, such as the last line that a build printed
   */
  void at(String step, String detail);

  /** Called if the launch has failed, while the logs of its nodes still exist. */
  default void failed(Logs logs) {}

  /** The logs of the nodes that a launch has started. */
  interface Logs {
    /** Copies them into a folder for each node, as {@link Deployment#collectLogs} does. */
    void copyTo(Path nodes) throws IOException;
  }
}
