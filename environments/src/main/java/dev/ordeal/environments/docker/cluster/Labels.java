package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.HarnessId;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The labels on every container, volume and network of a trial. They are the only way to find them
 * again.
 */
public record Labels(String trial, HarnessId harness) {
  /** The trial's cluster. */
  public static final String TRIAL = "dev.ordeal.trial";

  /** The harness that created it: see {@link HarnessId}. */
  public static final String HARNESS = "dev.ordeal.harness";

  /** The node that it belongs to. */
  public static final String NODE = "dev.ordeal.node";

  /**
   * Its role: {@link #PROCESS} or {@link #NETWORK} of a node, or {@link #DISKS} or {@link #CLOCKS}
   * of all nodes.
   */
  public static final String ROLE = "dev.ordeal.role";

  /** The purpose of an image. Images belong to no trial and are kept. */
  static final String IMAGE = "dev.ordeal.image";

  static final String PROCESS = "process";
  public static final String NETWORK = "network";
  static final String DISKS = "disks";
  static final String CLOCKS = "clocks";

  /** Returns the labels of the trial's network. */
  public Map<String, String> ofTrial() {
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put(TRIAL, trial);
    labels.put(HARNESS, harness.toString());
    return labels;
  }

  /** Returns the labels of a container that serves all nodes. */
  Map<String, String> ofRole(String role) {
    Map<String, String> labels = ofTrial();
    labels.put(ROLE, role);
    return labels;
  }

  /** Returns the labels of a node's container. */
  public Map<String, String> of(String node, String role) {
    Map<String, String> labels = ofRole(role);
    labels.put(NODE, node);
    return labels;
  }
}
