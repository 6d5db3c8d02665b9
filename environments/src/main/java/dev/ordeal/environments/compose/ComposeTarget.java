package dev.ordeal.environments.compose;

import dev.ordeal.environments.Environment;
import dev.ordeal.environments.RealStack;
import dev.ordeal.environments.docker.DockerCopies;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.docker.compose.ComposeFiles;
import dev.ordeal.environments.kubernetes.KubernetesTarget;
import dev.ordeal.environments.simulated.container.ContainerSpec;
import dev.ordeal.environments.simulated.container.ContainerTarget;
import dev.ordeal.environments.simulated.container.Volumes;
import dev.ordeal.environments.simulated.image.ImageConfig;
import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.Replica;
import dev.ordeal.environments.stack.Stack;
import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodePortsTarget;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.StackSettings;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.harness.target.UpgradableTarget;
import dev.ordeal.harness.world.Service;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.report.NodeNames;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.settings.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The services of a Compose file as a target. It has the name, the clients and the settings of
 * another target, and its {@link ComposeSettings}.
 */
public final class ComposeTarget implements RealStack, ContainerTarget, UpgradableTarget {
  /** The settings that only record what ran, and that a printed command leaves out. */
  public static final List<String> RECORDED =
      List.of(ComposeSettings.IMAGES.name(), ComposeSettings.CONFIG.name());

  /** The settings that are options of the command line. On Docker, the environment has them. */
  public static final List<String> OPTIONS =
      List.of(DockerEnvironment.COMPOSE, DockerEnvironment.SERVICES);

  /** The setting that names the {@link TestSuite}. It decides which services are nodes. */
  public static final String TESTS = "tests";

  /**
   * The setting that names the services with clients. Under ordinary tests it names those that get
   * faults, while all services are nodes.
   */
  public static final String SERVING = "client-services";

  /** The setting that says that nothing was prepared for the simulator. */
  public static final String ON_DOCKER = "on-docker";

  /** How long a migration may take. */
  public static final Duration JOB_LIMIT = Duration.ofMinutes(5);

  private static final Pattern NODE = Pattern.compile("(?<![\\w\\\\-])n\\d+\\b");

  private final Target clients;
  private final Settings given;
  private final Stack stack;
  private final Optional<SimulatedStack> simulated;
  private final HostAccess host;
  private final ComposeLayout layout;

  private final List<Port> ports;
  private final Optional<TestSuite> suite;

  private ComposeTarget(Target clients, Settings given, HostAccess host) {
    this.host = host;
    this.clients = clients;
    this.given = given;
    simulated =
        given.get(ComposeSettings.ON_DOCKER)
            ? Optional.empty()
            : Optional.of(new SimulatedStack(SimulatedStack.read(clients, given), given));
    stack = stackOf(clients, given);
    layout = ComposeLayout.of(stack, given);
    suite =
        StackSettings.given(given, ComposeSettings.TESTS)
            .map(any -> suiteChoice().read(given, layout.jobs()));
    if (simulated.isPresent() && suite.filter(TestSuite::usesHost).isPresent()) {
      throw new IllegalArgumentException(
          "a command on this machine cannot reach a simulated stack: write 'SERVICE: COMMAND', or add --on docker");
    }

    if (suite.isPresent() && Judge.of(clients).hasClients()) {
      throw new IllegalArgumentException(
          "tests take the place of a target's clients: leave out --target");
    }

    ports =
        joining(clients).ports().stream().filter(port -> port.role() == Port.Role.CLIENT).toList();
  }

  /**
   * The joining form needs the client's library, which a target fetches when asked for a refusal.
   */
  private static Target joining(Target clients) {
    Optional<String> refusal = clients.refusal("register");
    try {
      return TargetAbilities.of(clients).joining();
    } catch (NoClassDefFoundError e) {
      throw new IllegalArgumentException(refusal.orElseThrow(() -> e), e);
    }
  }

  public static Optional<ComposeTarget> of(Target target) {
    return TargetAbilities.of(target).find(ComposeTarget.class);
  }

  /**
   * Changes the settings of any target. If they name a Compose file, the target supplies only the
   * clients.
   *
   * @throws IllegalArgumentException with one line, if a setting is wrong or the file cannot be
   *     simulated
   */
  public static Target configured(Target target, Map<String, Object> settings) {
    String files = ComposeSettings.FILES.name();
    return settings.containsKey(files) && target.settings().find(files).isEmpty()
        ? create(
            target,
            ComposeSettings.merged(
                    StackSettings.withActions(ComposeSettings.NONE, actionsIn(settings)), target)
                .with(settings),
            HostAccess.NONE)
        : Optional.of(settings)
            .filter(any -> Judge.of(target) == Judge.TEST_COMMANDS)
            .flatMap(KubernetesTarget::read)
            .orElseGet(() -> target.with(settings));
  }

  private static Map<String, Object> actionsIn(Map<String, Object> settings) {
    Map<String, Object> actions = new TreeMap<>(settings);
    actions.keySet().removeIf(name -> !StackSettings.isAction(name));
    return actions;
  }

  /** Returns the stack of some settings for Docker, where its own tests judge it. */
  public static ComposeTarget onDocker(Map<String, Object> settings, HostAccess host) {
    Settings own =
        StackSettings.withActions(ComposeSettings.NONE, settings)
            .with(ComposeSettings.ON_DOCKER, true);
    own = host.tests().isEmpty() ? own : own.with(ComposeSettings.TESTS, HostAccess.ON_HOST);
    return create(new TestCommandsTarget(), own, host);
  }

  private static Stack stackOf(Target clients, Settings own) {
    return own.get(ComposeSettings.ON_DOCKER)
        ? DockerStack.of(own.get(ComposeSettings.FILES)).stack()
        : Stack.of(SimulatedStack.read(clients, own).tree());
  }

  @Override
  public Optional<HostAccess> host() {
    return Optional.of(host).filter(any -> simulated.isEmpty());
  }

  @Override
  public String place() {
    return "Docker";
  }

  @Override
  public List<String> changes() {
    return ComposeFiles.parse(files()).notes();
  }

  @Override
  public int dependents(String service) {
    return stack.needing(service).size();
  }

  @Override
  public Copies copies(boolean isAlone) {
    return new DockerCopies(isAlone);
  }

  @Override
  public Optional<ComposeTarget> withNewJobs(List<String> ended, Consumer<String> notes) {
    if (jobs().containsAll(ended) || ended.containsAll(layout.servicesOf(layout.serving()))) {
      return Optional.empty();
    }
    notes.accept(
        "%1$s ended with exit code 0 without a fault, so it counts as a job and has no row; --set jobs=%1$s saves a start"
            .formatted(String.join(",", ended)));
    return Optional.of(
        withRoles(
            layout.servicesOf(layout.serving()),
            layout.servicesOf(layout.nodes().keySet()),
            ended));
  }

  /**
   * Returns a copy with these parts under ordinary tests.
   *
   * @param faulted the services that get faults, and the first numbers
   * @param watched the further nodes
   * @param ended the services that are jobs, even if another list has them
   */
  ComposeTarget withRoles(List<String> faulted, List<String> watched, List<String> ended) {
    Function<Stream<String>, String> running =
        names ->
            names.distinct().filter(name -> !ended.contains(name)).collect(Collectors.joining(","));
    return (ComposeTarget)
        with(
            Map.of(
                ComposeSettings.NODES.name(),
                running.apply(Stream.concat(faulted.stream(), watched.stream())),
                SERVING,
                running.apply(faulted.stream()),
                ComposeSettings.JOBS.name(),
                Stream.concat(jobs().stream(), ended.stream())
                    .distinct()
                    .collect(Collectors.joining(","))));
  }

  private static ComposeTarget create(Target clients, Settings merged, HostAccess host) {
    if (clients.messageProgram().isPresent() || TargetAbilities.of(clients).has(RoleTarget.class)) {
      throw new IllegalArgumentException(
          "target " + clients.name() + " has no client for the services of a Compose file");
    }
    Map<String, Object> ofClients = ComposeSettings.ofClients(merged);
    Settings own = StackSettings.withoutHostCommands(ComposeSettings.own(merged), host);
    return new ComposeTarget(
        ofClients.isEmpty() ? clients : clients.with(ofClients),
        StackSettings.given(own, ComposeSettings.TESTS)
            .map(tests ->
                own.with(
                    ComposeSettings.FILES,
                    SuiteChoice.filesFor(
                        tests, own.get(ComposeSettings.FILES), stackOf(clients, own))))
            .orElse(own),
        host);
  }

  @Override
  public Settings settings() {
    return ComposeSettings.merged(simulated.map(SimulatedStack::recorded).orElse(given), clients);
  }

  @Override
  public Target with(Settings chosen) {
    return create(clients, chosen, host);
  }

  @Override
  public ComposeTarget with(HostAccess access) {
    return onDocker(settings().changes(), access);
  }

  /** Returns it with the same clients, as a simulation has loaded them again. */
  public ComposeTarget withClients(Target loaded) {
    return new ComposeTarget(loaded, given, host);
  }

  @Override
  public Target joining() {
    Map<String, String> services = new HashMap<>();
    layout.all().forEach((node, replica) -> services.put(node, replica.service().name()));
    return withClients(
        TargetAbilities.of(TargetAbilities.of(clients).joining()).withServices(services));
  }

  public SimulatedStack simulation() {
    return simulated.orElseThrow(() ->
        new IllegalArgumentException(
            "it was recorded on Docker: give it to replay or recheck with --on docker"));
  }

  public Stack stack() {
    return stack;
  }

  @Override
  public String files() {
    return given.get(ComposeSettings.FILES);
  }

  /** Says how any target differs from what its scenario or run has recorded. */
  public static List<String> differences(Target target) {
    return of(target)
        .flatMap(compose -> compose.simulated)
        .map(SimulatedStack::differences)
        .orElse(List.of());
  }

  public ComposeLayout layout() {
    return layout;
  }

  /** Says which container each node is, and what the simulation leaves out. */
  public List<String> notes() {
    List<String> notes =
        new ArrayList<>(
            List.of(layout.inWords(suite.isEmpty() || shownNames().isEmpty(), suite.isPresent())));
    suite.map(TestSuite::note).ifPresent(notes::add);
    simulated.map(SimulatedStack::notes).ifPresent(notes::addAll);
    return notes;
  }

  /** Tells Docker the file and the nodes of a target that was made for the simulation. */
  public static Environment environmentFor(Target target, Environment environment) {
    return of(target)
        .filter(any -> environment instanceof DockerEnvironment && environment.settings().isEmpty())
        .map(compose -> environment.with(compose.dockerOptions()))
        .orElse(environment);
  }

  private Map<String, Object> dockerOptions() {
    Map<String, Object> options = new TreeMap<>(options(layout.nodes().keySet()));
    host.shared().ifPresent(names -> options.put(DockerEnvironment.SHARE, names));
    return options;
  }

  /**
   * Changes the settings of a stack with ordinary tests into those that a user gives its search.
   */
  public static void asGiven(Map<String, Object> settings) {
    Optional.ofNullable(settings.remove(SERVING))
        .ifPresent(faulted -> settings.put(DockerEnvironment.SERVICES, faulted));
  }

  @Override
  public List<String> options() {
    return OPTIONS;
  }

  /** Returns the {@link #OPTIONS} that make just these containers the nodes. */
  public Map<String, Object> options(Collection<String> nodes) {
    return Map.of(
        DockerEnvironment.COMPOSE,
        files(),
        DockerEnvironment.SERVICES,
        String.join(",", layout.servicesOf(nodes)));
  }

  // ---- its nodes

  @Override
  public ContainerSpec container(NodeView view, Volumes volumes) {
    Replica replica = layout.all().get(view.node());
    ObjectNode keys = (ObjectNode) replica.service().keys().deepCopy();
    suite.ifPresent(tests -> tests.makeIdle(replica.service().name(), keys));
    return simulation()
        .container(
            new Replica(new ComposeService(replica.service().name(), keys), replica.number()),
            volumes);
  }

  @Override
  public Launch launch(NodeView view) {
    throw new IllegalStateException("the services of a Compose file run on sim or docker");
  }

  @Override
  public Set<NodeView.World> worlds() {
    return Set.of(NodeView.World.CONTAINER);
  }

  @Override
  public List<String> nodeNames(int ignored) {
    return List.copyOf(layout.nodes().keySet());
  }

  /**
   * The members of a single cluster keep their numbers. So do all nodes if the file has its own use
   * for a word such as n1, which messages may quote.
   */
  @Override
  public NodeNames shownNames() {
    boolean isCluster =
        suite.isEmpty() && layout.group(layout.nodes().keySet(), ComposeService::kind).size() == 1;
    return isCluster || NODE.matcher(stack.toString()).find() ? NodeNames.NONE : layout.names();
  }

  @Override
  public List<String> servingNodes() {
    return layout.serving();
  }

  @Override
  public List<Service> services() {
    Map<String, List<String>> kinds = layout.group(layout.nodes().keySet(), ComposeService::kind);
    return layout.group(layout.nodes().keySet(), ComposeService::name).values().stream()
        .map(nodes -> {
          ComposeService service = layout.nodes().get(nodes.get(0)).service();
          return service(service, nodes, !kinds.get(service.kind()).equals(nodes));
        })
        .toList();
  }

  @Override
  public List<Service> jobServices() {
    return jobs().stream()
        .map(job -> service(stack.service(job, files()), List.of(), /* hasPeers= */ false))
        .toList();
  }

  private Service service(ComposeService service, List<String> nodes, boolean hasPeers) {
    return new Service(
        service.name(),
        nodes,
        hasPeers,
        service.restartPolicy().afterSuccess(),
        service.hasFixedAddress(),
        service.dependencies().stream().map(ComposeService.Dependency::service).toList(),
        stack.restartedWith(service.name()));
  }

  @Override
  public Optional<TestSuite> suite() {
    return suite;
  }

  SuiteChoice suiteChoice() {
    return new SuiteChoice(
        ComposeFiles.parse(files()),
        stack,
        service ->
            simulated.isPresent()
                ? simulation().image(service).config()
                : DockerStack.of(files()).image(service),
        host);
  }

  @Override
  public List<String> jobs() {
    return layout.jobs();
  }

  /** The nodes behind the clients' port keep the same data, whatever their services are called. */
  @Override
  public List<List<String>> nodesOfRoles() {
    List<String> behindPort = ports.isEmpty() ? List.of() : layout.serving();
    List<String> rest =
        layout.nodes().keySet().stream().filter(node -> !behindPort.contains(node)).toList();
    return Stream.concat(
            Stream.of(behindPort), layout.group(rest, ComposeService::kind).values().stream())
        .filter(role -> !role.isEmpty())
        .toList();
  }

  @Override
  public List<List<String>> groups(List<String> nodes) {
    return nodesOfRoles();
  }

  @Override
  public Map<String, List<String>> aims() {
    Map<String, List<String>> aims = layout.group(layout.nodes().keySet(), ComposeService::kind);
    aims.putAll(layout.group(layout.nodes().keySet(), ComposeService::name));
    aims.keySet().removeAll(layout.nodes().keySet());
    return aims;
  }

  @Override
  public List<Port> ports() {
    return ports;
  }

  @Override
  public List<Port> clientPorts(String node) {
    return layout.serving().contains(node) ? portsOf(node) : List.of();
  }

  /** Returns the ports on which a container would serve clients. */
  List<Port> portsOf(String host) {
    Map<String, Integer> named =
        TargetAbilities.of(clients)
            .find(NodePortsTarget.class)
            .map(NodePortsTarget::nodePorts)
            .orElse(Map.of());
    // A service may have the name of another node; the name then means the service.
    boolean byNode = named.containsKey(host) && !stack.names().contains(host);
    String name = byNode ? host : layout.all().get(host).service().name();
    return ports.stream()
        .map(port ->
            port.equals(ports.get(0))
                ? new Port(port.name(), named.getOrDefault(name, port.number()), port.role())
                : port)
        .toList();
  }

  /**
   * Adds the time that Compose may spend waiting for health checks, and for the jobs of a stack
   * with tests.
   */
  @Override
  public Duration startLimit() {
    if (simulated.isEmpty()) {
      return JOB_LIMIT; // Compose itself waits for health checks.
    }
    List<String> awaited = stack.awaited(ComposeService.Condition.SERVICE_HEALTHY);
    return stack.services().stream()
        .filter(service -> awaited.contains(service.name()))
        .flatMap(service ->
            service.health().appliedTo(simulation().image(service.name()).config()).stream())
        .map(ImageConfig.HealthCheck::interval)
        .reduce(
            clients
                .startLimit()
                .plus(suite.isPresent() && !jobs().isEmpty() ? JOB_LIMIT : Duration.ZERO),
            Duration::plus);
  }

  @Override
  public Optional<Target> upgraded() {
    return upgradeTo()
        .map(next ->
            with(
                Map.of(
                    ChosenImage.SETTING.name(), next, UPGRADE_TO.name(), UPGRADE_TO.standard())));
  }

  @Override
  public Map<String, String> nextImages() {
    Map<String, String> next = new TreeMap<>();
    upgradeTo()
        .ifPresent(image ->
            Stack.getting(
                    image,
                    layout.serving().stream()
                        .map(layout.nodes()::get)
                        .map(Replica::service)
                        .toList(),
                    each -> each.text("image").orElse(each.name()))
                .forEach(service -> next.put(service.name(), image)));
    return next;
  }

  @Override
  public Optional<String> upgradeRefusal() {
    return ports.isEmpty()
        ? Optional.empty()
        : upgraded()
            .flatMap(ComposeTarget::of)
            .flatMap(next -> simulation().losingData(next.simulation()))
            .map(
                "an upgrade replaces the containers, so service %s would lose its data: give it a volume"
                    ::formatted);
  }

  @Override
  public boolean rollsBack() {
    return false;
  }

  // ---- its clients

  @Override
  public Target clients() {
    return clients;
  }

  @Override
  public String name() {
    return clients.name();
  }

  @Override
  public String description() {
    return "the services of " + files();
  }

  @Override
  public boolean replicates() {
    return clients.replicates() || layout.serving().size() == 1;
  }

  private ClientView ofServing(ClientView view) {
    Map<String, Map<String, HostPort>> addresses = new LinkedHashMap<>(view.addresses());
    addresses.keySet().retainAll(layout.serving());
    return new ClientView(view.node(), view.workload(), addresses);
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return layout.serving().contains(view.node())
        ? clients.ready(ofServing(view))
        : CompletableFuture.completedFuture(true);
  }

  @Override
  public CompletionStage<Map<String, String>> leaders(ClientView view) {
    return layout.serving().contains(view.node())
        ? clients.leaders(ofServing(view))
        : CompletableFuture.completedFuture(Map.of());
  }

  @Override
  public Client client(int process, ClientView view) {
    return clients.client(process, ofServing(view));
  }

  @Override
  public Client executing(String workload, Client client) {
    return clients.executing(workload, client);
  }

  @Override
  public Set<String> functions() {
    return clients.functions();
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
  public Optional<String> refusal(Fault fault) {
    return clients.refusal(fault);
  }
}
