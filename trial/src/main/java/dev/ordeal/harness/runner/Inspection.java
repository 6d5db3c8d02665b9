package dev.ordeal.harness.runner;

import dev.ordeal.harness.environment.Deployment;
import dev.ordeal.harness.environment.NodeFiles;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Asks a trial to show more of its nodes than usual. Until it stops, it takes the same course as
 * without. It holds only text and numbers, since it goes to another JVM.
 *
 * @param untilNanos when it stops, with all faults in force; the nodes' data files are kept then
 * @param folder where a trial without a run directory leaves a folder for each node; may be empty
 */
public record Inspection(long untilNanos, String folder) {
  /** That of an ordinary trial. */
  public static final Inspection NONE = new Inspection(Long.MAX_VALUE, "");

  /** Returns one that stops a trial so long after its clients began. */
  public Inspection until(long nanos) {
    return new Inspection(nanos, folder);
  }

  /** Returns one that keeps the logs and files of the nodes there. */
  public Inspection into(Path nodes) {
    return new Inspection(untilNanos, nodes.toAbsolutePath().toString());
  }

  boolean stops() {
    return untilNanos != NONE.untilNanos;
  }

  /** Copies each node's logs and configuration, and its data if the trial was stopped. */
  void collect(Deployment deployment, Path nodes) throws IOException {
    deployment.collectLogs(nodes);
    if (deployment instanceof NodeFiles files) {
      files.collectFiles(nodes, stops());
    }
  }
}
