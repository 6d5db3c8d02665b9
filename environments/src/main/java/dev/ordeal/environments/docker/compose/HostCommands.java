package dev.ordeal.environments.docker.compose;

import dev.ordeal.environments.Containers;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.docker.cluster.DockerConfig;
import dev.ordeal.environments.docker.cluster.EngineEndpoint;
import dev.ordeal.environments.local.HostProcess;
import dev.ordeal.history.text.Resources;
import dev.ordeal.targetapi.shell.Shell;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Runs the user's commands on this machine, so that their calls of Compose reach one trial's
 * project.
 */
final class HostCommands implements HostPorts.ReachableCopy, AutoCloseable {
  private static final String ADVICE =
      "Ordeal starts and stops the stack: give it only the command that runs the tests, and put other preparations into --set setup=COMMAND.";

  private final OwnProject project;
  private final WorkDirectory directory;
  private final Path folder;
  private final Map<String, String> variables = new TreeMap<>();
  private final HostPorts ports;
  private final Set<String> cut = ConcurrentHashMap.newKeySet();
  private final Map<String, Long> delayNanos = new ConcurrentHashMap<>();
  private final List<HostProcess> started = new CopyOnWriteArrayList<>();
  private final Closeable watch;
  private volatile boolean hasUsersProjectStarted;

  /**
   * Writes the configuration, which may hold passwords, into a folder that only this user can read.
   *
   * @param withheld the names of containers in the file that this copy does not have
   */
  HostCommands(
      ComposeFiles file,
      ComposeConfig config,
      OwnProject project,
      UsersCopy users,
      EngineEndpoint engine,
      HostPorts ports,
      List<String> withheld)
      throws IOException, EnvironmentException {
    this.ports = ports;
    this.project = project;
    // In the cache, since the temporary folder may not allow programs.
    directory = WorkDirectory.createInCache("tests");
    Set<PosixFilePermission> own = PosixFilePermissions.fromString("rwx------");
    folder =
        Files.createDirectory(
                directory.path().resolve("host"), PosixFilePermissions.asFileAttribute(own))
            .toAbsolutePath();
    for (String name : List.of("docker", "docker-compose")) {
      Files.writeString(folder.resolve(name), Resources.text(HostCommands.class, "compose.sh"));
      Files.setPosixFilePermissions(folder.resolve(name), own);
    }
    variables.putAll(engine.variables());
    variables.put(
        "COMPOSE_FILE",
        Files.writeString(folder.resolve("compose.json"), config.root().toString()).toString());
    variables.put("COMPOSE_PROJECT_NAME", project.name());
    Map<String, String> ofScript = new TreeMap<>(variables);
    ofScript.put("ORDEAL_FOLDER", file.folder().toString());
    ofScript.put("ORDEAL_COMPOSE", String.join(" ", ComposeFiles.program()));
    ofScript.put("ORDEAL_NAMES", String.join(" ", withheld));
    Files.write(folder.resolve("ports"), ports.lines());
    ofScript.put("PATH", System.getenv("PATH"));
    DockerConfig docker = DockerConfig.ofThisUser();
    ofScript.put(DockerConfig.FOLDER, docker.folder().toAbsolutePath().toString());
    Files.write(
        folder.resolve("variables"),
        ofScript.entrySet().stream()
            .map(each -> "export " + each.getKey() + "=" + Shell.quoted(each.getValue()))
            .toList());
    variables.put("PATH", folder + File.pathSeparator + System.getenv("PATH"));
    // This also reaches a docker that the tests call by its full path, or from a login shell.
    Path settings = folder.resolve("settings");
    docker.copyTo(settings, folder);
    variables.put(DockerConfig.FOLDER, settings.toString());
    watch =
        users.watch(() -> {
          hasUsersProjectStarted = true;
          kill();
        });
  }

  Containers.Execution run(List<String> command) {
    try {
      ports.leadTo(this);
      List<String> earlier = project.oneOffs();
      HostProcess process =
          new HostProcess(
              command,
              variables,
              folder.resolve(project.name() + "-run-" + started.size()),
              () -> project.removeOneOffsBut(earlier));
      started.add(process);
      return process;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String project() {
    return project.name();
  }

  @Override
  public boolean runsCommand() {
    return started.stream().anyMatch(HostProcess::isRunning);
  }

  @Override
  public Set<String> cut() {
    return cut;
  }

  @Override
  public Map<String, Long> delayNanos() {
    return delayNanos;
  }

  /** Sets what the connections from this machine to a container's published ports suffer. */
  void hinder(String container, boolean isCut, long nanos) {
    if (isCut) {
      cut.add(container);
    } else {
      cut.remove(container);
    }
    delayNanos.put(container, nanos);
    try {
      ports.follow(this);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Says so if a command has tried to start or stop a stack, or has used a withheld name. */
  Optional<String> refusal() {
    if (hasUsersProjectStarted) {
      return Optional.of(
          "Your own Compose project has got a container, so Ordeal has stopped the tests before they change more of your data. If they call Compose under sudo or env -i, let it keep PATH and DOCKER_CONFIG.");
    }
    return noted("refused")
        .map(verb -> "The tests call 'docker compose %s', but %s".formatted(verb, ADVICE))
        .or(() -> noted("named").map("The tests call docker with the name %s."::formatted));
  }

  private Optional<String> noted(String file) {
    try {
      return Optional.of(Files.readString(folder.resolve(file)).strip());
    } catch (IOException nothingNoted) {
      return Optional.empty();
    }
  }

  /** Describes a container that has vanished during the first runs of the tests. */
  static String removal(String service) {
    return "The container of %s was removed while the tests ran, perhaps by their own 'docker-compose down', but %s"
        .formatted(service, ADVICE);
  }

  /** Ends all commands, so that none creates a container while the project is removed. */
  void kill() {
    HostProcess.killAll(started);
  }

  @Override
  public void close() {
    try (watch) {
      directory.delete();
      ports.leave(this);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
