package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.command.InspectContainerResponse;
import dev.ordeal.environments.Containers;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.cluster.DockerCleanup;
import dev.ordeal.environments.docker.cluster.EngineEndpoint;
import dev.ordeal.environments.docker.cluster.Parallel;
import dev.ordeal.environments.local.HostProcess;
import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.Stack;
import dev.ordeal.harness.target.IdleProgram;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.simulator.Architecture;
import dev.ordeal.targetapi.installed.UserCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import org.testcontainers.containers.ContainerState;
import tools.jackson.databind.node.ObjectNode;

/** The containers of a Compose project that was started to run its test commands. */
final class CommandContainers implements AutoCloseable {
  private final OwnProject project;
  private final HelperContainers helpers;
  private final SdkFolders folders;
  private final Object replacing = new Object();
  private final Optional<TestSuite> suite;
  private final Map<String, String> nextImages;
  private final List<String> jobs;
  private volatile Optional<ContainerReplacer> replacer = Optional.empty();
  private Optional<HostCommands> host = Optional.empty();
  private Optional<String> holder = Optional.empty();

  /** Compose hands these to an idle container by their names, so they are not deleted with it. */
  private List<String> handedOn = List.of();

  private final ExecutorService workers = Parallel.workers();

  CommandContainers(OwnProject project, HelperContainers helpers, Optional<ServicesTarget> stack)
      throws EnvironmentException {
    this.suite = stack.flatMap(ServicesTarget::suite);
    this.nextImages = stack.map(ServicesTarget::nextImages).orElse(Map.of());
    this.jobs = stack.map(ServicesTarget::jobs).orElse(List.of());
    this.project = project;
    this.helpers = helpers;
    try {
      HostProcess.removeLeftovers();
      this.folders = new SdkFolders();
    } catch (IOException e) {
      throw noFolder(e);
    }
  }

  private static EnvironmentException noFolder(IOException e) {
    return new EnvironmentException("cannot create the files that the tests need: " + e, e);
  }

  /**
   * Lets every service write its SDK output to this machine, and keeps ordinary tests from starting
   * by themselves.
   */
  void prepare(ComposeFiles file, ComposeConfig config, EngineEndpoint engine)
      throws EnvironmentException {
    replacer =
        Optional.of(new ContainerReplacer(file, config, project, engine, helpers, nextImages));

    for (Map.Entry<String, ObjectNode> each : config.services().entrySet()) {
      ObjectNode service = each.getValue();
      suite.ifPresent(tests -> tests.makeIdle(each.getKey(), service));
      try {
        service
            .withArrayProperty("volumes")
            .add(folders.add(each.getKey()) + ":" + Containers.SDK_FOLDER + ":z");
        if (suite.flatMap(TestSuite::ownService).equals(Optional.of(each.getKey()))) {
          service
              .withArrayProperty("volumes")
              .add(idleProgram() + ":" + IdleProgram.PATH + ":ro,z");
        }
      } catch (IOException e) {
        throw noFolder(e);
      }
      Containers.sdkVariables(Containers.SDK_FOLDER)
          .forEach(service.withObjectProperty("environment")::put);
    }
  }

  /** Returns how a trial addresses a container. Unlike its id, its name outlasts a replacement. */
  static String nameOf(InspectContainerResponse container) {
    return container.getName().substring(1);
  }

  CompletionStage<List<String>> replace(String container) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            synchronized (replacing) {
              return replacer.orElseThrow().replace(container);
            }
          } catch (EnvironmentException e) {
            throw new CompletionException(e);
          }
        },
        workers);
  }

  /**
   * Returns how to start a container that is new, if the engine alone would leave it incomplete.
   */
  Optional<Runnable> firstStart(String container) {
    synchronized (replacing) {
      return replacer.flatMap(each -> each.firstStart(container));
    }
  }

  /** Returns what Compose has said against new containers that did start, since the last call. */
  List<String> complaints() {
    synchronized (replacing) {
      return replacer.map(ContainerReplacer::complaints).orElse(List.of());
    }
  }

  /** Returns the services as Compose has got them. */
  Stack stack() {
    return replacer.orElseThrow().stack();
  }

  List<String> jobs() {
    return jobs;
  }

  void start(List<String> services) throws EnvironmentException {
    replacer.orElseThrow().start(services);
  }

  void leaveIdle(List<String> services) {
    try {
      handedOn = replacer.orElseThrow().anonymousVolumes(services);
      replacer.orElseThrow().replaceByIdle(services, Files.readAllBytes(idleProgram()));
    } catch (IOException | EnvironmentException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  /** Waits for a replacement, so that no container is created while the project is removed. */
  void stopReplacing() {
    synchronized (replacing) {
      replacer = Optional.empty();
    }
  }

  Optional<TestSuite> suite() {
    return suite;
  }

  Optional<HostCommands> host() {
    return host;
  }

  /** Keeps the user's volumes in use while tests run, since Docker deletes no such volume. */
  void protect(List<String> volumes) throws EnvironmentException {
    if (!volumes.isEmpty()) {
      holder = Optional.of(helpers.holding(volumes));
    }
  }

  /**
   * Gives the services their ports and container names again, for commands on this machine.
   *
   * @param written the stack before it was set apart from the user's
   */
  void openToHost(
      ComposeFiles file,
      ComposeConfig config,
      Stack written,
      UsersCopy users,
      EngineEndpoint engine,
      StackCopies copies,
      HostPorts ports)
      throws EnvironmentException {
    Map<String, String> names = new TreeMap<>();
    for (ComposeService service : written.services()) {
      ports.publish(service, config.services().get(service.name()));
      service
          .text("container_name")
          .filter(name -> !users.hasName(name))
          .ifPresent(name -> names.put(service.name(), name));
    }
    List<String> withheld = new ArrayList<>(names.values());
    if (copies.allowsNames(withheld)) {
      names.forEach((service, name) -> config.services().get(service).put("container_name", name));
      withheld.clear();
    }
    try {
      host = Optional.of(new HostCommands(file, config, project, users, engine, ports, withheld));
    } catch (IOException e) {
      throw noFolder(e);
    }
  }

  /** The idle program lies in the cache, since the temporary folder may not allow programs. */
  private Path idleProgram() throws IOException {
    String engine = project.client().versionCmd().exec().getArch();
    Architecture processor =
        Architecture.named(engine)
            .orElseThrow(
                () -> new IOException("a service of tests needs amd64 or arm64, not " + engine));
    Path file = Files.createDirectories(UserCache.folder("idle")).resolve(engine).toAbsolutePath();
    if (!Files.isRegularFile(file)) {
      Path draft =
          Files.write(
              Files.createTempFile(file.getParent(), engine, ".draft"), IdleProgram.of(processor));
      Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rwxr-xr-x"));
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }
    return file;
  }

  /** Returns all containers, once they are created. */
  List<CommandContainer> find(List<Loan> nodes) {
    return ProjectContainers.created(project.client(), project.name(), List.of()).stream()
        .map(ContainerState::getContainerInfo)
        .map(info ->
            new CommandContainer(
                project.client(),
                nameOf(info),
                info.getConfig().getLabels().get(ProjectContainers.SERVICE),
                nodes.stream()
                    .filter(loan -> loan.container().equals(nameOf(info)))
                    .map(Loan::node)
                    .findFirst(),
                folders,
                helpers,
                workers))
        .toList();
  }

  @Override
  public void close() {
    workers.shutdownNow();
    folders.close();
    holder.ifPresent(id -> DockerCleanup.attempt(id, () -> helpers.remove(id)));
    // The engine refuses this for a volume that one of the user's containers has too.
    handedOn.forEach(
        name -> DockerCleanup.attempt(name, () -> project.client().removeVolumeCmd(name).exec()));
    host.ifPresent(HostCommands::close);
  }
}
