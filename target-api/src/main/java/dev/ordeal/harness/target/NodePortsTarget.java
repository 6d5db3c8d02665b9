package dev.ordeal.harness.target;

import java.util.Map;

/** A target whose first client port differs between containers that Ordeal did not create. */
public interface NodePortsTarget extends Target {
  /** Returns the ports that replace the usual one, by the name of a Compose service or a node. */
  Map<String, Integer> nodePorts();
}
