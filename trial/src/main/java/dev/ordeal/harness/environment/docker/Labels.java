package dev.ordeal.harness.environment.docker;

import dev.ordeal.harness.environment.HarnessId;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The labels on every container, volume and network of a trial. They are the only way to find them
 * again.
 */
record Labels(String trial, HarnessId harness) {
  /** The trial's cluster. */
  static final String TRIAL = "dev.ordeal.trial";

  /** The harness that created it: see {@link HarnessId}. */
  static final String HARNESS = "dev.ordeal.harness";

  /** The node that it belongs to. */
  static final String NODE = "dev.ordeal.node";

  /**
   * Its role: {@link #PROCESS} or {@link #NETWORK} of a node, or {@link #DISKS} or {@link #CLOCKS}
   * of all nodes.
   */
  static final String ROLE = "dev.ordeal.role";

  /** The purpose of an image. Images belong to no trial and are kept. */
  static final String IMAGE = "dev.ordeal.image";

  static final String PROCESS = "process";
  static final String NETWORK = "network";
  static final String DISKS = "disks";
  static final String CLOCKS = "clocks";

  /** Returns the labels of the trial's network. */
  Map<String, String> ofTrial() {
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put(TRIAL, trial);
    labels.put(HARNESS, harness.toString());
    return labels;
  }

  /** Returns the labels of the container that holds the disks of all nodes. */
  Map<String, String> ofDisks() {
    Map<String, String> labels = ofTrial();
    labels.put(ROLE, DISKS);
    return labels;
  }

  /** Returns the labels of the container that sets the clocks of all nodes. */
  Map<String, String> ofClocks() {
    Map<String, String> labels = ofTrial();
    labels.put(ROLE, CLOCKS);
    return labels;
  }

  /** Returns the labels of a node's container. */
  Map<String, String> of(String node, String role) {
    Map<String, String> labels = ofTrial();
    labels.put(NODE, node);
    labels.put(ROLE, role);
    return labels;
  }
}
