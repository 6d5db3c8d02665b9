package dev.ordeal.harness.target;

import dev.ordeal.nemesis.ActionFault;
import java.util.List;

/** A target with tasks that an operator may run at any time, such as a snapshot. */
public interface MaintainedTarget extends Target {
  /** Returns the tasks. None may change what clients read. */
  List<Task> maintenance();

  /** What a task does. */
  @FunctionalInterface
  interface Work {
    /** Does it at the node of the view, and returns when it is done. Throws if it is refused. */
    void run(ClientView view) throws Exception;
  }

  /** A task with its name in scenarios, for clusters of at least {@code fewestNodes}. */
  record Task(String name, int fewestNodes, Work work) {
    /** Creates a task for any cluster. */
    public Task(String name, Work work) {
      this(name, 1, work);
    }

    /** Rejects a name that a scenario cannot have. */
    public Task {
      if (!name.matches("[a-z][a-z0-9-]*") || ActionFault.KINDS.contains(name)) {
        throw new IllegalArgumentException(
            "a task cannot be named '%s': use a-z, 0-9 and hyphens, and none of %s"
                .formatted(name, String.join(", ", ActionFault.KINDS)));
      }
    }
  }
}
