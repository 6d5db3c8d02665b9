package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Volume;
import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.EnvironmentException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Creates a disk for each node, for trials with faults that need it. The engine mounts a disk
 * whenever the node's container starts, so the harness needs no privileges on this machine.
 */
record DiskFactory(Machines machines, ClusterPlan plan, Labels labels, Images images) {
  /** The device numbers of loop devices, and of the device that creates them. */
  private static final List<String> DEVICES = List.of("b 7:* rwm", "c 10:237 rwm");

  /**
   * Creates the disks of all nodes.
   *
   * @throws EnvironmentException if the host of the engine cannot do that; the message says what it
   *     needs
   */
  Map<String, NodeDisk> create() throws EnvironmentException {
    String image = images.ofDisks();
    Map<String, NodeDisk> disks = new LinkedHashMap<>();
    for (Map.Entry<Engine, List<String>> machine : machines.byEngine().entrySet()) {
      disks.putAll(create(machine.getKey(), machine.getValue(), image));
    }
    return disks;
  }

  private Map<String, NodeDisk> create(Engine engine, List<String> nodes, String image)
      throws EnvironmentException {
    DockerClient client = engine.client();
    Map<String, NodeDisk> disks = new LinkedHashMap<>();
    String container = null;
    try {
      container = hold(client, nodes, image);
      for (String node : nodes) {
        String volume = plan.cluster() + "-" + node;
        NodeDisk disk = new NodeDisk(new Exec(client), container, node, volume);
        client
            .createVolumeCmd()
            .withName(volume)
            .withDriver("local")
            .withDriverOpts(Map.of("type", "ext4", "device", disk.device()))
            .withLabels(labels.ofTrial())
            .exec();
        disks.put(node, disk);
      }
      if (plan.slowsDisks()) {
        disks.get(nodes.get(0)).requireLimits();
      }
      return disks;
    } catch (DockerException | Exec.ExecFailure e) {
      String said = container == null ? "" : new NodeLogs(client).lastLine(container);
      throw new EnvironmentException(
          engine.named(
              "faults of disks, data and power need a Linux host with ext4 and loop devices, and an engine that runs as root: "
                  + (said.isBlank() ? EngineError.of(e) : said)),
          e);
    }
  }

  private String hold(DockerClient client, List<String> nodes, String image) {
    HostConfig config =
        HostConfig.newHostConfig()
            .withCapAdd(Capability.SYS_ADMIN)
            .withSecurityOpts(List.of("apparmor=unconfined", "label=disable"))
            .withDeviceCgroupRules(DEVICES)
            .withPidMode("host")
            .withCgroupnsMode("host")
            .withNetworkMode("none")
            .withBinds(new Bind("/dev", new Volume("/dev")));
    String container =
        ImageCommands.createContainer(client, image)
            .withName(plan.cluster() + "-disks")
            .withLabels(labels.ofRole(Labels.DISKS))
            .withEntrypoint("ordeal-disks", "hold")
            .withCmd(nodes)
            .withEnv("TRIAL=" + plan.cluster())
            .withVolumes(new Volume("/disks"))
            .withHostConfig(config)
            .exec()
            .getId();
    client.startContainerCmd(container).exec();
    return container;
  }
}
