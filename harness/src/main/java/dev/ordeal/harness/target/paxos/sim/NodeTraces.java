package dev.ordeal.harness.target.paxos.sim;

import dev.ordeal.environments.Deployment;
import dev.ordeal.harness.target.DeletedData;
import dev.ordeal.harness.target.Violation;
import dev.ordeal.node.trace.TraceCheck;
import dev.ordeal.node.trace.TraceWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the invariants of real nodes against the traces in a trial's log directory. */
public final class NodeTraces {
  /** The name of the trace in each node's directory. */
  public static final String NAME = "trace.jsonl";

  private static final Logger LOG = LoggerFactory.getLogger(NodeTraces.class);

  private NodeTraces() {}

  /**
   * Checks the traces of all nodes; returns no violations if there are no traces.
   *
   * @param logs the directory with one directory for each node
   * @throws IOException if a trace cannot be read
   */
  public static List<Violation> examine(Path logs) throws IOException {
    Map<String, Path> traces = new TreeMap<>();
    Map<String, Integer> wipes = new TreeMap<>();
    if (Files.isDirectory(logs)) {
      try (DirectoryStream<Path> nodes = Files.newDirectoryStream(logs)) {
        for (Path node : nodes) {
          Path log = node.resolve(Deployment.NODE_LOG);
          // A node that has deleted its trace begins another one when it restarts.
          if (Files.exists(node.resolve(NAME)) && linesWith(TraceWriter.DELETED, log) == 0) {
            String name = node.getFileName().toString();
            traces.put(name, node.resolve(NAME));
            wipes.put(name, linesWith(DeletedData.line(name), log));
          }
        }
      }
    }
    if (traces.isEmpty()) {
      return List.of();
    }
    TraceCheck check = TraceCheck.of(traces, wipes);
    LOG.info(
        "checked the invariants {} against the traces of {}: {} broken",
        new TreeSet<>(check.watched()),
        traces.keySet(),
        check.violations().size());
    return check.violations().stream().map(SimulatedPaxos::violation).toList();
  }

  /** Counts the lines of a log that contain a text. A log that does not exist has none. */
  private static int linesWith(String text, Path log) throws IOException {
    if (!Files.exists(log)) {
      return 0;
    }
    try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
      return (int) lines.filter(each -> each.contains(text)).count();
    }
  }
}
