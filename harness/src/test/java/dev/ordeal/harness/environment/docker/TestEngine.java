package dev.ordeal.harness.environment.docker;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.testing.Needs;

/** Lets a test through where a container engine answers, and asks that where nodes are. */
public final class TestEngine {
  private TestEngine() {}

  /** Returns the engine; skips the test if there is none. */
  public static DockerClient engine() {
    return Needs.tool(EnvironmentException.class, DockerEngine::find);
  }

  /** Returns where a node of a cluster is in the cluster's own network. */
  static String address(DockerClient engine, String cluster, String node) {
    return engine
        .inspectContainerCmd(cluster + "-" + node + "-net")
        .exec()
        .getNetworkSettings()
        .getNetworks()
        .get(cluster)
        .getIpAddress();
  }
}
