package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.HealthState;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.exception.NotModifiedException;
import dev.ordeal.environments.Containers;
import dev.ordeal.environments.docker.cluster.EngineError;
import dev.ordeal.environments.docker.cluster.NodeLogs;
import dev.ordeal.environments.docker.cluster.NodeNetwork;
import dev.ordeal.harness.target.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.slf4j.LoggerFactory;

/** A container in which test commands can run. It needs no shell or other tools. */
record CommandContainer(
    DockerClient client,
    String id,
    String service,
    Optional<String> node,
    SdkFolders folders,
    HelperContainers helpers,
    Executor workers)
    implements Containers.Container {
  private static final int EXECUTABLE = 0111;

  @Override
  public List<String> executables(String folder) {
    List<String> found = new ArrayList<>();
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(client.copyArchiveFromContainerCmd(id, folder + "/").exec())) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        String[] names = entry.getName().split("/", -1);
        if (names.length == 3 && !entry.isDirectory() && (entry.getMode() & EXECUTABLE) != 0) {
          found.add(names[1] + "/" + names[2]);
        }
      }
      return found;
    } catch (NotFoundException noFolder) {
      return List.of();
    } catch (IOException e) {
      throw new IllegalStateException("cannot list %s of %s: %s".formatted(folder, service, e), e);
    }
  }

  @Override
  public boolean hasFile(String path) {
    try (InputStream archive = client.copyArchiveFromContainerCmd(id, path).exec()) {
      return archive.read() >= 0;
    } catch (NotFoundException noFile) {
      return false;
    } catch (IOException e) {
      throw new IllegalStateException("cannot read %s of %s: %s".formatted(path, service, e), e);
    }
  }

  @Override
  public boolean listens(int port) {
    // From inside, since the host may have no route to containers.
    return loan().inNetworkIfRunning(helpers, "ss", "-Hltn", "sport = :" + port).stream()
        .anyMatch(line -> !line.matches(".*( 127\\.|:127\\.|\\[::1]).*"));
  }

  @Override
  public Containers.Execution run(List<String> command) {
    return new CommandExecution(this, command);
  }

  /** The replicas of a service share its folder, so the first that is asked gets all lines. */
  @Override
  public List<String> newSdkLines() {
    try {
      return folders.newLines(service);
    } catch (IOException e) {
      throw new IllegalStateException(
          "cannot read the SDK output of %s: %s".formatted(service, e), e);
    }
  }

  Containers.Status status(List<String> crashes) {
    InspectContainerResponse.ContainerState state =
        present()
            .orElseThrow(
                () -> new IllegalStateException("the container of " + service + " is gone"))
            .getState();
    Containers.Life life =
        Boolean.TRUE.equals(state.getRestarting())
            ? Containers.Life.RESTARTING
            : Boolean.TRUE.equals(state.getRunning())
                ? Containers.Life.RUNNING
                : Containers.Life.STOPPED;
    // It may have ended before its events were watched.
    List<String> known =
        crashes.isEmpty() && life != Containers.Life.RUNNING && state.getExitCodeLong() != 0
            ? List.of(
                "exit code " + state.getExitCodeLong() + ": " + new NodeLogs(client).cause(id))
            : crashes;
    long upNanos =
        life == Containers.Life.RUNNING
            ? Duration.between(Instant.parse(state.getStartedAt()), Instant.now()).toNanos()
            : 0;
    return new Containers.Status(
        service,
        life,
        Math.max(0, upNanos),
        state.getExitCodeLong().intValue(),
        known,
        life == Containers.Life.RUNNING && isHealthy(state.getHealth()));
  }

  Optional<Containers.Unhealthy> unhealthy() {
    return present()
        .map(InspectContainerResponse::getState)
        .filter(state -> Boolean.TRUE.equals(state.getRunning()))
        .map(InspectContainerResponse.ContainerState::getHealth)
        .map(HealthState::getStatus)
        .filter(List.of("starting", "unhealthy")::contains)
        .map(status -> new Containers.Unhealthy(service, status.equals("starting")));
  }

  private static boolean isHealthy(HealthState health) {
    return health != null
        && "healthy".equals(health.getStatus())
        && Objects.requireNonNullElse(health.getFailingStreak(), 0) == 0;
  }

  /** Returns nothing while it is being replaced, or if that has failed. */
  Optional<InspectContainerResponse> present() {
    return named(client, id);
  }

  /**
   * Returns the container with just this name or id. If there is none, the engine takes a name such
   * as "db" for the beginning of another container's id.
   */
  static Optional<InspectContainerResponse> named(DockerClient client, String id) {
    try {
      return Optional.of(client.inspectContainerCmd(id).exec())
          .filter(found -> id.equals(CommandContainers.nameOf(found)) || id.equals(found.getId()));
    } catch (NotFoundException removed) {
      return Optional.empty();
    }
  }

  private Loan loan() {
    return new Loan(client, service, id, Map.of(), false);
  }

  boolean hasOnlyInternalNetworks() {
    Set<String> networks = Loan.addresses(loan().inspect()).keySet();
    return !networks.isEmpty()
        && networks.stream()
            .allMatch(name ->
                Boolean.TRUE.equals(
                    client.inspectNetworkCmd().withNetworkId(name).exec().getInternal()));
  }

  List<String> addresses() {
    return List.copyOf(Loan.addresses(loan().inspect()).values());
  }

  /** Returns nothing for a container without addresses, which may be in this machine's network. */
  Optional<Containers.NetworkView> traffic(List<String> counted) {
    if (addresses().isEmpty()) {
      return Optional.empty();
    }
    List<Containers.Socket> sockets = new ArrayList<>();
    Map<String, Long> attempts = new TreeMap<>();
    try {
      for (String line :
          loan()
              .inNetwork(
                  helpers,
                  Stream.concat(Stream.of(NodeNetwork.PROGRAM, "traffic"), counted.stream())
                      .toArray(String[]::new))) {
        String[] words = line.split(" ", -1);
        if (words[0].equals("socket")) {
          sockets.add(
              new Containers.Socket(
                  new HostPort(words[1], Integer.parseInt(words[2])),
                  new HostPort(words[3], Integer.parseInt(words[4]))));
        } else if (words[0].equals("tried")) {
          attempts.put(words[1], Long.valueOf(words[2]));
        }
      }
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(CommandContainer.class)
          .warn("cannot see the network of {}: {}", service, EngineError.of(e));
      return Optional.empty();
    }
    return Optional.of(new Containers.NetworkView(service, addresses(), sockets, attempts));
  }

  /** Kills it without the stop signal. The engine answers once it has ended. */
  void kill() {
    try {
      client.killContainerCmd(id).exec();
    } catch (ConflictException endedAlready) {
      // A job may end without waiting for the reply to its last call.
    }
  }

  void stop() {
    try {
      present().ifPresent(found -> client.stopContainerCmd(found.getId()).withTimeout(0).exec());
    } catch (NotModifiedException stoppedAlready) {
      // As a job is.
    }
  }
}
