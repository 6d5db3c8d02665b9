package dev.ordeal.runner;

import static dev.ordeal.history.text.Json.JSON;

import dev.ordeal.environments.Deployment;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Target;
import dev.ordeal.report.RunDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes down where the nodes of a trial serve their metrics, so that Prometheus can find them. */
final class MetricsTargets {

  private MetricsTargets() {}

  /** Writes {@code prometheus.json}; does nothing if the nodes serve no metrics. */
  static void write(RunDirectory run, Target target, Deployment deployment) throws IOException {
    Optional<String> port = target.metricsPort();
    if (port.isEmpty()) {
      return;
    }
    List<Object> nodes = new ArrayList<>();
    for (Map.Entry<String, HostPort> node : deployment.addresses(port.get()).entrySet()) {
      Map<String, Object> one = new LinkedHashMap<>();
      one.put("targets", List.of(node.getValue().toString()));
      Map<String, String> labels = new LinkedHashMap<>();
      labels.put("trial", run.trialName());
      labels.put("run", run.path().getFileName().toString());
      labels.put("node", node.getKey());
      one.put("labels", labels);
      nodes.add(one);
    }
    if (!nodes.isEmpty()) {
      run.write(run.metricsTargets(), JSON.writeValueAsString(nodes) + "\n");
    }
  }
}
