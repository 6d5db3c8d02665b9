package dev.ordeal.environments.docker.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.cluster.DockerEngine;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Lets a test through where a container engine answers, and asks that where nodes are. */
public final class TestEngine {
  private TestEngine() {}

  /** Returns the engine; skips the test if there is none. */
  public static DockerClient engine() {
    return Needs.tool(Prerequisite.DOCKER, EnvironmentException.class, DockerEngine::find).client();
  }

  /** Starts a Compose file as its user would. */
  static void up(Path file, OwnProject project) throws Exception {
    List<String> command = new ArrayList<>(new ComposeFiles(List.of(file)).command(project.name()));
    command.addAll(List.of("up", "--detach", "--build"));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(DockerEngine.find().endpoint().orElseThrow().variables());
    Process compose = builder.start();
    List<String> output = compose.inputReader(UTF_8).lines().toList();
    assertThat(compose.waitFor()).as("%s", output).isZero();
  }

  /** Returns where a node of a cluster is in the cluster's own network. */
  public static String address(DockerClient engine, String cluster, String node) {
    return engine
        .inspectContainerCmd(cluster + "-" + node + "-net")
        .exec()
        .getNetworkSettings()
        .getNetworks()
        .get(cluster)
        .getIpAddress();
  }
}
