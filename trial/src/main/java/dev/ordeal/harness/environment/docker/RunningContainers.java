package dev.ordeal.harness.environment.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.ContainerNetwork;
import dev.ordeal.harness.environment.ClusterPlan;
import dev.ordeal.harness.environment.Deployment;
import dev.ordeal.harness.environment.Environment;
import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.harness.environment.LaunchProgress;
import dev.ordeal.harness.environment.Leftover;
import dev.ordeal.harness.environment.real.NodeQuery;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Capability;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.testcontainers.containers.ContainerState;

/**
 * Containers that a test has started itself, for example with Testcontainers. A trial only adds
 * clients and faults, and leaves the containers running.
 *
 * <p>Clients connect to the containers' own addresses. A published port would change whenever a
 * killed container starts again.
 */
public final class RunningContainers implements Environment {
  private static final int CONNECT_MILLIS = 500;
  private static final int RETRY_MILLIS = 20;

  private final List<ContainerState> containers;

  /** Takes the containers in the order of the nodes n1, n2, …; they must be running. */
  public RunningContainers(List<? extends ContainerState> containers) {
    this.containers = List.copyOf(containers);
    if (containers.isEmpty()) {
      throw new IllegalArgumentException("a trial needs at least one container");
    }
  }

  @Override
  public String name() {
    return "containers";
  }

  @Override
  public OptionalInt nodes() {
    return OptionalInt.of(containers.size());
  }

  @Override
  public Set<Capability> capabilities() {
    return Borrower.CAPABILITIES;
  }

  @Override
  public void check(Target target) throws EnvironmentException {
    for (ContainerState container : containers) {
      if (!container.isRunning()) {
        throw new EnvironmentException(
            "a container is not running: start it before the trial, or annotate it with @Container");
      }
      for (Port port : ContainerFactory.clientPorts(target)) {
        HostPort address = new HostPort(address(container), port.number());
        if (!accepts(address, Duration.ofSeconds(5))) {
          throw new EnvironmentException(
              "cannot connect to %s, port %d of a container: the system must listen on all of its addresses, and these must be reachable from this machine, which they are not with a remote engine, rootless Docker or Docker Desktop"
                  .formatted(address, port.number()));
        }
      }
    }
  }

  @Override
  public Deployment launch(Target target, ClusterPlan plan) throws EnvironmentException {
    if (plan.nodes().size() != containers.size()) {
      throw new EnvironmentException(
          "the trial has %d nodes, but %d containers"
              .formatted(plan.nodes().size(), containers.size()));
    }
    check(target);
    return new Borrower(target, plan, LaunchProgress.NONE, "").borrow(containers, Optional.empty());
  }

  static NodeContainer process(Target target, ContainerState container, ClientView view) {
    DockerClient client = container.getDockerClient();
    Port port = ContainerFactory.clientPorts(target).get(0);
    HostPort address = view.address(port.name());
    return new NodeContainer(
        client,
        view.node(),
        (number, limit) ->
            // Clients cannot reach a container that has another address after its restart.
            address.host().equals(address(container)) && accepts(address, limit),
        container.getContainerId(),
        port.number(),
        limit -> NodeQuery.unready(limit, () -> target.ready(view)).join().isEmpty());
  }

  static String address(ContainerState container) {
    return container
        .getDockerClient()
        .inspectContainerCmd(container.getContainerId())
        .exec()
        .getNetworkSettings()
        .getNetworks()
        .values()
        .stream()
        .map(ContainerNetwork::getIpAddress)
        .filter(Objects::nonNull)
        .filter(address -> !address.isEmpty())
        .findFirst()
        .orElse("");
  }

  static boolean accepts(HostPort address, Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    do {
      try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
        return true;
      } catch (IOException notYet) {
        try {
          Thread.sleep(RETRY_MILLIS);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          return false;
        }
      }
    } while (System.nanoTime() < deadline);
    return false;
  }

  /** Returns nothing: the containers belong to the test. */
  @Override
  public List<Leftover> leftovers() {
    return List.of();
  }
}
