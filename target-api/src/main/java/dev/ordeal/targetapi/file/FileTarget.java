package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.CheckedTarget;
import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.DescribedTarget;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.ImageTarget;
import dev.ordeal.harness.target.InstalledTarget;
import dev.ordeal.harness.target.JoinedTarget;
import dev.ordeal.harness.target.JoiningTarget;
import dev.ordeal.harness.target.LargeValueTarget;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.MaintainedTarget;
import dev.ordeal.harness.target.MembershipTarget;
import dev.ordeal.harness.target.NodePortsTarget;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.PreparingTarget;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.PromisingTarget;
import dev.ordeal.harness.target.RefusedLogin;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Survives;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.target.TransactionalTarget;
import dev.ordeal.harness.target.UpgradableTarget;
import dev.ordeal.targetapi.yaml.FileException;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.settings.Settings;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The target that a target file describes.
 *
 * @param own the settings that the file declares
 * @param clients the target whose clients talk to the nodes
 * @param port replaces the first port of these clients
 * @param nodePorts replace that port for some containers, by the name of their service or node
 * @param node empty if only Compose can start the nodes
 */
record FileTarget(
    TargetFile.Source source,
    FileSettings own,
    TrialSetup setup,
    Target clients,
    Port port,
    Map<String, Integer> nodePorts,
    Optional<NodeStart> node,
    FileCluster cluster,
    FileActions actions,
    FilePromises promises,
    Optional<ReadyTest> readyTest,
    Duration startLimit)
    implements CheckedTarget,
        DescribedTarget,
        ImageTarget,
        JoiningTarget,
        LargeValueTarget,
        NodePortsTarget,
        PromisingTarget,
        TransactionalTarget,
        UpgradableTarget,
        MaintainedTarget,
        MembershipTarget {

  /** Returns the file that describes a target, or the clients of its Compose services. */
  static Optional<FileTarget> in(Target target) {
    return TargetAbilities.of(ServicesTarget.clientsOf(target)).find(FileTarget.class);
  }

  /** Returns the path as it was given, so that commands and stored trials find the file. */
  @Override
  public String name() {
    return source.path();
  }

  private Stream<AdminCall> calls() {
    return Stream.concat(actions.calls(), cluster.calls());
  }

  private Stream<ClientProgram> commands() {
    return calls().flatMap(call -> call.program().stream());
  }

  Optional<String> clientProgram() {
    return ownClients().flatMap(OwnClients::program);
  }

  boolean needsSetup() {
    return cluster.calls().findAny().isPresent() || clientProgram().isPresent();
  }

  @Override
  public Target forTrial() {
    return needsSetup() ? readAgain(settings()) : this;
  }

  private FileTarget readAgain(Settings chosen) {
    FileTarget read = TargetFile.of(source, FileSettings.given(chosen, own.values()));
    return read.withClients(read.clientsWith(chosen), read.cluster);
  }

  private Target clientsWith(Settings chosen) {
    return clients.with(FileSettings.given(chosen, clients.settings()));
  }

  @Override
  public Target withServices(Map<String, String> services) {
    return withClients(clients, cluster.withServices(services));
  }

  @Override
  public boolean hasStepsAfterStart() {
    return !cluster.afterStart().isEmpty();
  }

  @Override
  public void started(ClientView view) {
    setup.started(cluster.afterStart(), view, port, startLimit);
  }

  @Override
  public String description() {
    return "the system that " + name() + " describes";
  }

  @Override
  public List<Port> ports() {
    List<Port> ports = new ArrayList<>();
    clients.ports().stream()
        .filter(each -> each.role() == Port.Role.CLIENT)
        .forEach(each -> ports.add(each.name().equals(port.name()) ? port : each));
    calls()
        .flatMap(call -> call.ownPort().stream())
        .filter(each -> each.number() != port.number())
        .distinct()
        .forEach(ports::add);
    node.ifPresent(start -> ports.addAll(start.peerPorts()));
    return ports;
  }

  /** Nodes without peer ports would be separate systems. */
  @Override
  public boolean replicates() {
    return node.map(start -> !start.peerPorts().isEmpty()).orElse(true);
  }

  @Override
  public List<String> nodeNames(int nodes) {
    return DescribedTarget.super.nodeNames(cluster.size().orElse(nodes));
  }

  @Override
  public Set<NodeView.World> worlds() {
    if (node.isEmpty()) {
      return Set.of();
    }
    return namedImage().isPresent()
        ? Set.of(NodeView.World.values())
        : Set.of(NodeView.World.LOCAL);
  }

  @Override
  public Image image() {
    return namedImage()
        .flatMap(image -> node.map(start -> start.beside().addedTo(image)))
        .orElseThrow(() -> new IllegalStateException(name() + " names no image"));
  }

  /** With a built-in client, {@code --set image} overrides the file's image. */
  private Optional<Image> namedImage() {
    return ChosenImage.of(settings()).or(() -> node.flatMap(NodeStart::image));
  }

  /** With {@code --set programs}, the user has chosen installed ones. */
  @Override
  public Optional<NodeImage> nodeImage() {
    if (node.isEmpty() || settings().changes().containsKey(InstalledTarget.FOLDER.name())) {
      return Optional.empty();
    }
    NodeStart start = node.get();
    return start
        .imageName()
        .map(image ->
            new NodeImage(
                image,
                start.beside().folder(),
                start.beside().code(),
                actions.upgrade().orElse(start).needsImage()));
  }

  @Override
  public Launch launch(NodeView view) {
    Launch launch =
        node.orElseThrow(() -> new IllegalStateException(name() + " has no section 'node'"))
            .followedBy(
                view.joinsAt().isPresent() ? actions.members().orElseThrow().join() : List.of())
            .launch(view, port.name());
    return TargetAbilities.of(clients)
        .find(InstalledTarget.class)
        .map(installed -> installed.fromChosenFolder(view, launch))
        .orElse(launch);
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    if (readyTest.isEmpty()) {
      return clients.ready(view);
    }
    CompletionStage<Boolean> tested = readyTest.get().ask(view.address(port.name()));
    TargetAbilities ofClients = TargetAbilities.of(clients);
    if (ofClients.has(PreparingTarget.class)) {
      return tested.thenCompose(passed -> clients.ready(view));
    }
    return ofClients.has(JoinedTarget.class)
        ? tested.thenCompose(passed -> mayLogIn(view))
        : tested;
  }

  /** Asks the probe that the file replaces, and fails only if that is refused its login. */
  private CompletionStage<Boolean> mayLogIn(ClientView view) {
    return clients
        .ready(view)
        .thenApply(any -> true)
        .exceptionallyCompose(failure ->
            RefusedLogin.isIn(failure.toString())
                ? CompletableFuture.failedStage(failure)
                : CompletableFuture.completedStage(true))
        .toCompletableFuture()
        .completeOnTimeout(true, 2, TimeUnit.SECONDS);
  }

  @Override
  public Set<String> functions() {
    return clients.functions();
  }

  @Override
  public Optional<Survives> survivedLoss() {
    return promises.nodes();
  }

  @Override
  public Optional<List<String>> survivedFaults() {
    return promises.faults();
  }

  @Override
  public Optional<Boolean> oneLog() {
    return promises.oneLog();
  }

  @Override
  public Optional<String> promisedLevel() {
    return TargetAbilities.of(clients)
        .find(TransactionalTarget.class)
        .flatMap(TransactionalTarget::promisedLevel);
  }

  @Override
  public int valueBytes() {
    return LargeValueTarget.valueBytes(clients);
  }

  @Override
  public boolean storesAnyValue() {
    return clients.storesAnyValue();
  }

  @Override
  public Optional<String> refusal(String workload) {
    return clients.refusal(workload);
  }

  @Override
  public Client client(int process, ClientView view) {
    return process == FormingClient.PROCESS
        ? new FormingClient(this, view)
        : clients.client(process, view);
  }

  @Override
  public Client executing(String workload, Client client) {
    return clients.executing(workload, client);
  }

  @Override
  public CompletionStage<Map<String, String>> leaders(ClientView view) {
    return cluster
        .leader()
        .map(leader -> Probe.ask(() -> Map.of("0", leader.ask(view, port, setup.values()))))
        .orElseGet(() -> clients.leaders(view));
  }

  @Override
  public Settings settings() {
    return own.values().declared().isEmpty() ? clients.settings() : own.beside(clients.settings());
  }

  @Override
  public Target with(Settings chosen) {
    if (own.values().declared().isEmpty()) {
      return withClients(clients.with(chosen), cluster);
    }
    try {
      return FileSettings.given(chosen, own.values()).equals(own.values().given())
          ? withClients(clientsWith(chosen), cluster)
          : readAgain(chosen);
    } catch (FileException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  @Override
  public Target with(Map<String, Object> values) {
    Settings chosen;
    try {
      chosen = settings().with(values);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(TargetFile.atSettings(this, e.getMessage()), e);
    }
    return with(chosen);
  }

  private FileTarget withClients(Target others, FileCluster theirs) {
    return new FileTarget(
        source,
        own,
        setup,
        others,
        port,
        nodePorts,
        node,
        theirs,
        actions,
        promises,
        readyTest,
        startLimit);
  }

  private Optional<OwnClients> ownClients() {
    return TargetAbilities.of(clients).find(OwnClients.class);
  }

  @Override
  public Target joining() {
    return withClients(TargetAbilities.of(clients).joining(), cluster.formed());
  }

  @Override
  public Optional<String> whyNoNodeStarts() {
    return node.isPresent()
        ? node.get()
            .beside()
            .missing()
            .or(() -> actions.upgrade().flatMap(next -> next.beside().missing()))
            .or(() -> commands().flatMap(each -> each.refusal().stream()).findFirst())
        : Optional.of(
            name()
                + " does not say how nodes start: add the section 'node', or use test with --compose");
  }

  @Override
  public Optional<Target> borrowedClients() {
    return ownClients().isPresent() ? Optional.empty() : Optional.of(clients);
  }

  @Override
  public List<Path> clientLibraries() {
    return ownClients().map(each -> each.libraries().get()).orElse(List.of());
  }

  @Override
  public List<String> clientPrograms() {
    return Stream.concat(
            clientProgram().stream(), commands().map(each -> each.beside().words().get(0).scalar()))
        .toList();
  }

  @Override
  public Optional<Target> upgraded() {
    return actions
        .upgrade()
        .map(next ->
            new FileTarget(
                source,
                own,
                setup,
                clients,
                port,
                nodePorts,
                Optional.of(next),
                cluster,
                actions.afterUpgrade(),
                promises,
                readyTest,
                startLimit));
  }

  @Override
  public Optional<String> upgradeRefusal() {
    return upgradeTo()
        .map(any ->
            "upgrade-to does not change the command of " + name() + ": use its section 'upgrade'");
  }

  @Override
  public boolean rollsBack() {
    return actions.rollsBack();
  }

  @Override
  public List<Task> maintenance() {
    return actions.tasks().entrySet().stream()
        .map(task ->
            new Task(
                task.getKey(),
                view ->
                    task.getValue()
                        .run(view, port, setup.values().at(view.node()), AdminCall.ACTION_LIMIT)))
        .toList();
  }

  @Override
  public Optional<Target> allowingMemberChanges() {
    return actions.members().map(any -> this);
  }

  @Override
  public boolean startsBeforeJoining() {
    return actions.members().orElseThrow().startsFirst();
  }

  @Override
  public CompletionStage<Boolean> changeMembers(
      ClientView view, long number, List<String> members) {
    return Probe.ask(() -> {
      Map<String, Object> values = setup.values().at(view.node());
      values.putAll(Map.of("members", String.join(",", members), "change", number));
      actions.members().orElseThrow().change().run(view, port, values, AdminCall.ACTION_LIMIT);
      return true;
    });
  }

  @Override
  public Target loadedBy(ClassLoader classes, Optional<Target> borrowed)
      throws ReflectiveOperationException {
    Function<String, Target> builtIn = any -> borrowed.orElseThrow();
    try {
      Target read =
          (Target)
              classes
                  .loadClass(TargetFile.class.getName())
                  .getMethod("read", String.class, Function.class)
                  .invoke(null, name(), builtIn);
      Map<String, Object> chosen = own.values().changes();
      return chosen.isEmpty() ? read : read.with(chosen);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(e.getCause().getMessage(), e);
    }
  }
}
