package dev.ordeal.runner;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.NodeFiles;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Asks a trial to show more of its nodes than usual. Until it stops, the trial runs exactly as it
 * would without inspection. This record holds only text and numbers, since it is sent to another
 * JVM.
 *
 * @param untilNanos when the trial stops, with all faults in force; the nodes' data files are kept
 *     then
 * @param folder where a trial without a run directory leaves a folder for each node; may be empty
 */
public record Inspection(long untilNanos, String folder) {
  /** No inspection, as in an ordinary trial. */
  public static final Inspection NONE = new Inspection(Long.MAX_VALUE, "");

  /** Keeps the data files at the end of a trial, which comes long before this stop. */
  public static final Inspection WITH_DATA = NONE.until(Long.MAX_VALUE / 2);

  /** Returns a copy that stops the trial {@code nanos} after its clients began. */
  public Inspection until(long nanos) {
    return new Inspection(nanos, folder);
  }

  /** Returns a copy that keeps the nodes' logs and files in the folder {@code nodes}. */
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
