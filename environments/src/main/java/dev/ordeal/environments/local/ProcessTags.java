package dev.ordeal.environments.local;

import dev.ordeal.environments.HarnessId;
import java.util.Map;
import java.util.Optional;

/** Tags the process of each node with environment variables, which its children inherit. */
final class ProcessTags {
  static final String TRIAL = "ORDEAL_TRIAL";
  static final String NODE = "ORDEAL_NODE";
  static final String HARNESS = "ORDEAL_HARNESS";

  private ProcessTags() {}

  /** Returns the harness that started a process, from the process's environment variables. */
  static Optional<HarnessId> harness(Map<String, String> environment) {
    return Optional.ofNullable(environment.get(HARNESS)).flatMap(HarnessId::parse);
  }

  /** Returns the environment variables for a node's process. */
  static Map<String, String> variables(HarnessId harness, String cluster, String node) {
    return Map.of(TRIAL, cluster, NODE, node, HARNESS, harness.toString());
  }
}
