package dev.ordeal.harness.serve;

import static dev.ordeal.history.text.Json.JSON;

import dev.ordeal.history.text.Json;
import dev.ordeal.report.FaultWindow;
import dev.ordeal.report.RecordedHistory;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunState;
import dev.ordeal.report.RunSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** Tells Prometheus about the trials that are running now: their nodes, and the faults in force. */
final class PrometheusPages {

  private PrometheusPages() {}

  /** Returns the addresses of all nodes, in the format of Prometheus' HTTP service discovery. */
  static Response nodes(List<RunSummary> runs) throws IOException {
    ArrayNode all = JSON.createArrayNode();
    for (RunDirectory run : running(runs)) {
      if (Files.exists(run.metricsTargets())) {
        JsonNode nodes = Json.checked(() -> JSON.readTree(run.metricsTargets().toFile()));
        nodes.forEach(all::add);
      }
    }
    return Response.json(all.toString());
  }

  /** Returns a metric for each fault in force, in the text format of Prometheus. */
  static Response faults(List<RunSummary> runs) throws IOException {
    StringBuilder text = new StringBuilder();
    text.append("# HELP ordeal_fault 1 while the fault is in force.\n# TYPE ordeal_fault gauge\n");
    for (RunDirectory run : running(runs)) {
      if (!Files.exists(run.history())) {
        continue;
      }
      for (FaultWindow fault : RecordedHistory.read(run.history(), event -> {}).faults()) {
        if (!fault.healed()) {
          text.append(
              "ordeal_fault{trial=\"%s\",run=\"%s\",fault=\"%s\",what=\"%s\",number=\"%d\"} 1\n"
                  .formatted(
                      label(run.trialName()),
                      label(run.path().getFileName().toString()),
                      label(fault.fault()),
                      label(fault.what()),
                      fault.number()));
        }
      }
    }
    return Response.bytes(200, "text/plain; version=0.0.4; charset=utf-8", text.toString());
  }

  private static List<RunDirectory> running(List<RunSummary> runs) {
    return runs.stream()
        .filter(run -> run.state() == RunState.RUNNING)
        .map(RunSummary::run)
        .toList();
  }

  private static String label(String text) {
    return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }
}
