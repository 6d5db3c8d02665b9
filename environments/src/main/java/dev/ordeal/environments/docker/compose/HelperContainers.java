package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.VolumeOptions;
import com.github.dockerjava.api.model.VolumesFrom;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.docker.cluster.BuildProxies;
import dev.ordeal.environments.docker.cluster.Engine;
import dev.ordeal.environments.docker.cluster.ImageCommands;
import dev.ordeal.environments.docker.cluster.Images;
import dev.ordeal.environments.docker.cluster.Labels;
import dev.ordeal.environments.docker.cluster.Machines;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Starts helper containers with Ordeal's network tools beside borrowed containers, so that the
 * borrowed images need no tools. The helper image is built on first use.
 */
final class HelperContainers {
  /** Older engines derive a MAC address from the IP address, so that peers would still know it. */
  private static final String UNKNOWN_MAC = "02:00:00:00:00:01";

  /** The command of a helper that only waits. */
  static final List<String> IDLE = List.of("sleep", "infinity");

  private final DockerClient client;
  private final Labels labels;
  private final Images images;
  private String image;
  private volatile boolean areOccupiersSilent;

  HelperContainers(Engine engine, Labels labels, LaunchProgress progress) {
    this.client = engine.client();
    this.labels = labels;
    this.images =
        new Images(
            new Machines(List.of(engine), List.of("any")),
            BuildProxies.ofThisUser(),
            Runnable::run,
            progress);
  }

  /** Returns the image; builds it if it does not exist. */
  synchronized String image() throws EnvironmentException {
    if (image == null) {
      try {
        image = images.ofNetwork();
      } catch (EnvironmentException e) {
        throw new EnvironmentException(
            e.getMessage()
                + "; 'docker save ordeal/network' on a machine that can build it, and 'docker load' here, bring it over",
            e);
      }
    }
    return image;
  }

  /** Starts a command in the network namespace of a running container; returns the helper's id. */
  String inside(String container, String node, List<String> command) {
    return start(
        HostConfig.newHostConfig()
            .withNetworkMode("container:" + container)
            .withCapAdd(Capability.NET_ADMIN, Capability.NET_RAW),
        node,
        command);
  }

  /**
   * Starts an idle container in the engine's own network; returns its id. It belongs to a project
   * and not to the trial, since it must outlast the project's containers.
   */
  String guarding(OwnProject project, String bridges) {
    Mount markers =
        new Mount().withType(MountType.BIND).withSource(EgressGuard.MARKERS).withTarget("/markers");
    return start(
        HostConfig.newHostConfig()
            .withNetworkMode("host")
            .withMounts(List.of(markers))
            .withSecurityOpts(List.of("label=disable"))
            .withCapAdd(Capability.NET_ADMIN, Capability.NET_RAW),
        "any",
        IDLE,
        creation ->
            creation.withLabels(
                Map.of(OwnProject.GUARD, project.name(), EgressGuard.BRIDGES, bridges)));
  }

  /** Starts an idle container with an address of its own in a network; returns its id. */
  String in(String network) {
    return start(HostConfig.newHostConfig().withNetworkMode(network), "any", IDLE);
  }

  /** Starts a container that only occupies the next free address of a network; returns its id. */
  String occupy(String network, String node) {
    return areOccupiersSilent
        ? occupySilently(network, node)
        : start(HostConfig.newHostConfig().withNetworkMode(network), node, IDLE);
  }

  /**
   * A reset would tell the peers of a vanished service that it is gone. Otherwise an occupier
   * should take their packets, which would else wait for the next container there.
   */
  void silenceOccupiers() {
    areOccupiersSilent = true;
  }

  private String occupySilently(String network, String node) {
    HostConfig config =
        HostConfig.newHostConfig()
            .withNetworkMode(network)
            .withCapAdd(Capability.NET_ADMIN)
            .withSysctls(Map.of("net.ipv4.conf.all.arp_ignore", "8"));
    boolean isBridge =
        "bridge".equals(client.inspectNetworkCmd().withNetworkId(network).exec().getDriver());
    return start(
        config,
        node,
        List.of("sh", "-c", "ip link set eth0 down; exec sleep infinity"),
        creation -> isBridge ? creation.withMacAddress(UNKNOWN_MAC) : creation);
  }

  /** Starts an idle container that sees, and can kill, the processes of another; returns its id. */
  String besideProcessesOf(String container) {
    return start(
        HostConfig.newHostConfig()
            .withNetworkMode("none")
            .withPidMode("container:" + container)
            .withCapAdd(Capability.SYS_PTRACE),
        "any",
        IDLE);
  }

  /** Starts an idle container that has these mounts and no network; returns its id. */
  String mounting(List<Mount> mounts) {
    return start(
        HostConfig.newHostConfig()
            .withNetworkMode("none")
            .withMounts(mounts)
            .withSecurityOpts(List.of("label=disable")),
        "any",
        IDLE);
  }

  /** Creates a container that never runs, and only keeps the volumes of another; returns its id. */
  String holdingVolumesOf(String container) throws EnvironmentException {
    return creation(
            HostConfig.newHostConfig()
                .withNetworkMode("none")
                .withVolumesFrom(new VolumesFrom(container)),
            "any",
            List.of("true"))
        .exec()
        .getId();
  }

  /**
   * Creates a container that never runs, and only keeps these volumes in use; returns its id. Since
   * it names each, its removal deletes none, not even an anonymous one.
   */
  String holding(List<String> volumes) throws EnvironmentException {
    List<Mount> mounts =
        volumes.stream()
            .map(name ->
                new Mount()
                    .withType(MountType.VOLUME)
                    .withSource(name)
                    .withTarget("/held/" + name)
                    .withReadOnly(true)
                    .withVolumeOptions(new VolumeOptions().withNoCopy(true)))
            .toList();
    return creation(
            HostConfig.newHostConfig().withNetworkMode("none").withMounts(mounts),
            "any",
            List.of("true"))
        .exec()
        .getId();
  }

  private CreateContainerCmd creation(HostConfig config, String node, List<String> command)
      throws EnvironmentException {
    return ImageCommands.createContainer(client, image())
        .withLabels(labels.of(node, Labels.NETWORK))
        .withEntrypoint(command)
        .withHostConfig(config);
  }

  private String start(HostConfig config, String node, List<String> command) {
    return start(config, node, command, UnaryOperator.identity());
  }

  private String start(
      HostConfig config,
      String node,
      List<String> command,
      UnaryOperator<CreateContainerCmd> change) {
    try {
      String helper = change.apply(creation(config, node, command)).exec().getId();
      try {
        client.startContainerCmd(helper).exec();
      } catch (RuntimeException e) {
        remove(helper);
        throw e;
      }
      return helper;
    } catch (EnvironmentException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  void remove(String helper) {
    client.removeContainerCmd(helper).withForce(true).exec();
  }
}
