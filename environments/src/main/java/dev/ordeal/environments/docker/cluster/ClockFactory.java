package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Volume;
import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.NodeClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives each node a time of day of its own, for trials with faults that set it wrong. A volume with
 * the clocks is mounted in the containers of all nodes, and in one that changes them.
 */
record ClockFactory(Machines machines, ClusterPlan plan, Labels labels, Images images) {
  /** Where the clocks are in each container. */
  static final String DIRECTORY = "/clocks";

  private static final String PROGRAM = "ordeal-clocks";
  private static final Duration LIMIT = Duration.ofSeconds(20);

  /**
   * Creates the clocks of all nodes.
   *
   * @throws EnvironmentException if the image cannot be built or the engine refuses
   */
  Map<String, NodeClock> create() throws EnvironmentException {
    String image = images.ofClocks();
    Map<String, NodeClock> clocks = new LinkedHashMap<>();
    for (Map.Entry<Engine, List<String>> machine : machines.byEngine().entrySet()) {
      DockerClient client = machine.getKey().client();
      try {
        String container = hold(client, image);
        NodeClock.Script script = arguments -> run(client, container, arguments);
        script.run(NodeClock.creation(machine.getValue()));
        machine.getValue().forEach(node -> clocks.put(node, new NodeClock(node, script)));
      } catch (DockerException | Exec.ExecFailure e) {
        throw new EnvironmentException(
            machine.getKey().named("cannot create the nodes' clocks: " + EngineError.of(e)), e);
      }
    }
    return clocks;
  }

  /** Returns the volume with the clocks of a cluster, to mount in the containers of its nodes. */
  static Bind volume(ClusterPlan plan) {
    return new Bind(plan.cluster() + "-clocks", new Volume(DIRECTORY));
  }

  private String hold(DockerClient client, String image) {
    Bind volume = volume(plan);
    client.createVolumeCmd().withName(volume.getPath()).withLabels(labels.ofTrial()).exec();
    String container =
        ImageCommands.createContainer(client, image)
            .withName(plan.cluster() + "-clocks")
            .withLabels(labels.ofRole(Labels.CLOCKS))
            .withEntrypoint("sleep", "infinity")
            .withHostConfig(HostConfig.newHostConfig().withNetworkMode("none").withBinds(volume))
            .exec()
            .getId();
    client.startContainerCmd(container).exec();
    return container;
  }

  private static List<String> run(DockerClient client, String container, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(PROGRAM));
    command.addAll(arguments);
    return new Exec(client).run(container, LIMIT, command);
  }
}
