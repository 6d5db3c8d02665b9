package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.command.InspectContainerResponse;
import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.Containers;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.InterruptedStart;
import dev.ordeal.environments.RequestSender;
import dev.ordeal.environments.TimedLog;
import dev.ordeal.environments.docker.cluster.ContainerDeployment;
import dev.ordeal.environments.docker.cluster.DockerEngine;
import dev.ordeal.environments.docker.cluster.EngineError;
import dev.ordeal.environments.docker.cluster.ExitWatcher;
import dev.ordeal.environments.docker.cluster.LogBeginning;
import dev.ordeal.environments.docker.cluster.Machines;
import dev.ordeal.environments.docker.cluster.NodeContainer;
import dev.ordeal.environments.docker.cluster.NodeLogs;
import dev.ordeal.environments.docker.cluster.NodeNetwork;
import dev.ordeal.environments.docker.cluster.Parallel;
import dev.ordeal.environments.egress.Destination;
import dev.ordeal.environments.egress.Egress;
import dev.ordeal.environments.real.RealCluster;
import dev.ordeal.harness.target.CheckedTarget;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** A trial's view of containers that Ordeal did not create. */
final class BorrowedDeployment extends ContainerDeployment implements Containers {
  private static final Runtime.Version API_OF_DOCKER_25 = Runtime.Version.parse("1.44");

  private final Map<String, NodeContainer> processes;
  private final BorrowedContainers borrowed;
  private final List<CommandContainer> containers;
  private final Optional<CommandContainers> commands;
  private final Optional<EgressGuard> guard;

  /** The output of the earlier containers of each name. */
  private final Map<String, String> replacedLogs = new HashMap<>();

  private final Map<String, LogBeginning> beginnings = new HashMap<>();

  private volatile Optional<DockerCallTaps> taps = Optional.empty();

  private final Set<String> senders = ConcurrentHashMap.newKeySet();
  private final List<Runnable> closers = new CopyOnWriteArrayList<>();

  /** When the collected logs begin. Containers older than the trial may have months of logs. */
  private final Instant logsSince;

  /**
   * The beginning of every key of this trial. Containers and the folders that they mount may hold
   * data of earlier trials, which would look like wrong answers under the same keys.
   */
  private final String prefix = "ordeal" + UUID.randomUUID().toString().substring(0, 8);

  BorrowedDeployment(
      Target target,
      Map<String, ClientView> views,
      Map<String, NodeContainer> processes,
      BorrowedContainers borrowed,
      List<CommandContainer> containers,
      Optional<CommandContainers> commands,
      Optional<EgressGuard> guard,
      RealCluster cluster) {
    super(
        target,
        views,
        cluster,
        new ExitWatcher(
            new Machines(List.of(borrowed.engine()), cluster.nodes()),
            processes,
            borrowed::started,
            containers.stream().map(CommandContainer::id).toList()));
    this.containers = containers;
    this.commands = commands;
    this.guard = guard;
    this.processes = processes;
    this.borrowed = borrowed;
    this.logsSince = borrowed.areOlder() ? Instant.now() : Instant.EPOCH;
    if (!borrowed.areOlder()) {
      processes.forEach((node, process) ->
          beginnings.put(node, new LogBeginning(borrowed.engine().client(), process.container())));
    }
  }

  /** Puts the prefix before the key of every operation. */
  private record PrefixedClient(Client client, String prefix)
      implements Client, CheckedTarget.Witness {
    @Override
    public String lastExchange() {
      return client instanceof CheckedTarget.Witness witness ? witness.lastExchange() : "";
    }

    @Override
    public CompletionStage<Completion> invoke(Operation operation) {
      String key = operation.key() == null ? prefix : prefix + "-" + operation.key();
      return client.invoke(new Operation(operation.f(), key, operation.value()));
    }

    @Override
    public void close() {
      client.close();
    }
  }

  @Override
  public List<Container> containers() {
    return List.copyOf(containers);
  }

  @Override
  public List<Containers.Status> statuses() {
    return containers.stream().map(each -> each.status(exits.crashes(each.id()))).toList();
  }

  @Override
  public List<String> caveats(boolean isLong) {
    List<String> caveats = new ArrayList<>(commands.orElseThrow().complaints());
    if (containers.stream().anyMatch(CommandContainer::hasOnlyInternalNetworks)
        && Runtime.Version.parse(borrowed.engine().client().versionCmd().exec().getApiVersion())
                .compareTo(API_OF_DOCKER_25)
            < 0) {
      caveats.add(
          "Before Docker 25, a DNS query from an internal network can hang unless a running container has that name. Newer engines and the simulator can have other results.");
    }
    return caveats;
  }

  @Override
  public List<String> caveatsOfFailure() {
    return commands.orElseThrow().complaints();
  }

  @Override
  public Containers.Execution runOnHost(List<String> command) {
    return commands.flatMap(CommandContainers::host).orElseThrow().run(command);
  }

  @Override
  public void hinderHost(String node, boolean isCut, long delayNanos) {
    commands
        .flatMap(CommandContainers::host)
        .ifPresent(host -> host.hinder(processes.get(node).container(), isCut, delayNanos));
  }

  @Override
  public CallTaps taps(Optional<String> tests) {
    if (taps.isEmpty()) {
      taps =
          Optional.of(
              new DockerCallTaps(
                  containers.stream()
                      .filter(each -> !tests.equals(Optional.of(each.service())))
                      .toList(),
                  List.of(),
                  senders));
    }
    return taps.get();
  }

  @Override
  public RequestSender sender(Set<String> services) throws EnvironmentException {
    DockerRequestSender sender =
        new DockerRequestSender(
            containers.stream().filter(each -> services.contains(each.service())).toList());
    closers.add(sender::close);
    sender.open(senders::add);
    return sender;
  }

  @Override
  public List<Unhealthy> unhealthy() {
    return containers.stream().flatMap(each -> each.unhealthy().stream()).toList();
  }

  /** The check of ordinary tests names the refusals itself, and only where they may matter. */
  @Override
  public List<String> warnings() {
    return egress()
        .filter(any -> commands.flatMap(CommandContainers::suite).isEmpty())
        .map(Egress::refusals)
        .filter(refused -> !refused.isEmpty())
        .map(refused ->
            "Ordeal has refused the connections from %s; to allow them, add %s"
                .formatted(
                    Destination.words(refused),
                    Destination.shareOption(egress().orElseThrow().policy().shared(), refused)))
        .stream()
        .toList();
  }

  @Override
  public Optional<Egress> egress() {
    return guard.map(EgressGuard::egress);
  }

  @Override
  public InterruptedStart interruptStart(String service, int call) {
    DockerInterruptedStart start =
        new DockerInterruptedStart(
            new DockerInterruptedStart.Aim(service, call),
            commands.orElseThrow(),
            containers,
            each ->
                each.node().map(processes::get).ifPresentOrElse(NodeContainer::kill, each::kill),
            loop()::now);
    closers.add(start::close);
    return start;
  }

  @Override
  public void killForGood(String service) {
    for (CommandContainer each : containers) {
      if (each.service().equals(service)) {
        each.node().map(processes::get).ifPresent(NodeContainer::expectExit);
        each.stop();
      }
    }
  }

  @Override
  public void leaveIdle(List<String> services) {
    containers.stream()
        .filter(each -> services.contains(each.service()))
        .forEach(each -> replacedLogs.put(each.id(), timedLog(each.id())));
    commands.orElseThrow().leaveIdle(services);
  }

  @Override
  public Optional<String> interference(boolean isStarting) {
    Optional<HostCommands> host = commands.flatMap(CommandContainers::host);
    return host.flatMap(HostCommands::refusal)
        .or(() ->
            containers.stream()
                .filter(each -> host.isPresent() && isStarting && each.present().isEmpty())
                .findFirst()
                .map(each -> HostCommands.removal(each.service())));
  }

  @Override
  public CompletionStage<List<String>> recreate(String node) {
    String container = processes.get(node).container();
    replacedLogs.put(container, timedLog(container));
    return commands.orElseThrow().replace(container);
  }

  private Optional<String> idOf(String container) {
    return CommandContainer.named(borrowed.engine().client(), container)
        .map(InspectContainerResponse::getId);
  }

  private String timedLog(String container) {
    String earlier = replacedLogs.getOrDefault(container, "");
    try {
      return earlier
          + idOf(container).map(new NodeLogs(borrowed.engine().client())::timedTail).orElse("");
    } catch (RuntimeException e) {
      borrowed.note("the log of a container cannot be read: " + EngineError.of(e));
      return earlier;
    }
  }

  @Override
  public CompletionStage<Evidence> silentKill(String node) {
    borrowed.silence(node);
    return cluster.kill(Set.of(node));
  }

  @Override
  public List<LogEntry> log(String service) {
    Instant zero = Instant.now().minusNanos(loop().now());
    return containers.stream()
        .filter(each -> each.service().equals(service))
        .flatMap(each -> TimedLog.entries(timedLog(each.id()), zero))
        .toList();
  }

  @Override
  public List<NetworkView> traffic(List<String> formerAddresses) {
    List<String> counted =
        Stream.concat(
                formerAddresses.stream(),
                containers.stream().flatMap(each -> each.addresses().stream()))
            .distinct()
            .toList();
    return Parallel.each(containers.get(0).workers(), containers, each -> each.traffic(counted))
        .values()
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }

  @Override
  public String move(String node) {
    return borrowed.move(node);
  }

  @Override
  public int resetConnections(String node) {
    return borrowed.inNetwork(node, NodeNetwork.PROGRAM, "reset").size();
  }

  @Override
  public void dropLookUps(String node, boolean drops) {
    borrowed.inNetwork(node, NodeNetwork.PROGRAM, "dns", drops ? "drop" : "pass");
  }

  @Override
  public long droppedLookUps(String node) {
    return borrowed.inNetwork(node, NodeNetwork.PROGRAM, "dns", "count").stream()
        .mapToLong(Long::parseLong)
        .sum();
  }

  @Override
  public List<String> access() {
    return borrowed.loans().stream()
        .map(loan ->
            "%s: container %s; %s"
                .formatted(loan.node(), loan.name(), views.get(loan.node()).ports()))
        .toList();
  }

  @Override
  public List<String> notes() {
    return borrowed.notes();
  }

  @Override
  public boolean isBroken() {
    return failure().isPresent();
  }

  @Override
  public Optional<String> failure() {
    return borrowed.failure().or(() -> guard.flatMap(EgressGuard::failure));
  }

  @Override
  public Client client(int process, String node) {
    return new PrefixedClient(target.client(process, views.get(node)), prefix);
  }

  @Override
  public void collectLogs(Path directory) throws IOException {
    try {
      borrowed.engine().requireAnswer(DockerEngine.PATIENCE);
    } catch (EnvironmentException e) {
      throw new IOException("cannot read their output: " + e.getMessage(), e);
    }
    for (NodeContainer process : processes.values()) {
      if (replacedLogs.containsKey(process.container())) {
        Files.writeString(
            Files.createDirectories(directory.resolve(process.node())).resolve(NODE_LOG),
            replacedLogs.get(process.container()));
      }
      // Only a name can lead to another container, and only a trial's own project uses names.
      if (commands.isEmpty() || idOf(process.container()).isPresent()) {
        new NodeLogs(borrowed.engine().client(), logsSince)
            .copy(process.container(), List.of(), directory.resolve(process.node()));
      }
    }
    for (Map.Entry<String, LogBeginning> each : beginnings.entrySet()) {
      each.getValue().addTo(directory.resolve(each.getKey()));
    }
  }

  @Override
  public void close() throws EnvironmentException {
    taps.ifPresent(DockerCallTaps::close);
    closers.forEach(Runnable::run);
    guard.ifPresent(EgressGuard::close);
    exits.close();
    cluster.close();
    try {
      commands.flatMap(CommandContainers::host).ifPresent(HostCommands::kill);
      commands.ifPresent(CommandContainers::stopReplacing);
      borrowed.close();
    } finally {
      commands.ifPresent(CommandContainers::close);
    }
  }
}
