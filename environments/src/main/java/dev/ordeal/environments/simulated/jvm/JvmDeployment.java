package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.ClusterActions;
import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Containers;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.ErrorLines;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.InterruptedStart;
import dev.ordeal.environments.NodeFiles;
import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.environments.Shortcut;
import dev.ordeal.environments.SimulatedPrograms;
import dev.ordeal.environments.Trace;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.environments.Unready;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.compose.ServiceState;
import dev.ordeal.environments.simulated.container.ContainerSpec;
import dev.ordeal.environments.simulated.container.Volumes;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.harness.target.DescribedTarget;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.OperatorAction;
import dev.ordeal.report.search.Connection;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.ProgramClasses;
import dev.ordeal.simulator.Simulation;
import dev.ordeal.simulator.event.ProgramDefect;
import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.simulator.kept.Keeping;
import dev.ordeal.simulator.linux.ContainerFiles;
import dev.ordeal.simulator.linux.MachineAdvice;
import dev.ordeal.simulator.race.RaceReport;
import dev.ordeal.simulator.race.Switcher;
import dev.ordeal.targetapi.installed.ProgramPath;
import dev.ordeal.targetapi.installed.SharedFiles;
import dev.ordeal.workload.Client;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A simulated cluster of Java and Linux programs, from its launch until it is closed. */
public final class JvmDeployment implements Deployment, SimulatedPrograms, NodeFiles, Containers {
  /** A JVM runs one simulation at a time, so other trials wait. */
  private static final Semaphore TURN = new Semaphore(1);

  private final WorkDirectory directory;
  private final Simulation simulation;
  private final SimulationLoop loop;
  private final Switcher switcher;
  private final NodeCommands commands;
  private final ClientHost clients;
  private final Map<String, JvmMachine> machines = new LinkedHashMap<>();
  private final Map<String, Host> hosts = new LinkedHashMap<>();

  /** The nodes, and the services of a Compose file that are no nodes. */
  private final Map<String, JvmMachine> everyMachine = new LinkedHashMap<>();

  private final Optional<ComposeUp> compose;
  private final Host clientHost;
  private final JvmNetwork network;
  private final JvmCluster cluster;
  private final ProgramWorld world;
  private final boolean tracksFiles;
  private final boolean keepsVersions;
  private final Optional<String> imageNote;
  private final Optional<NewCertificate> certificate;
  private final List<ContainerSpec> containers = new ArrayList<>();
  private final Optional<TestBed> testBed;
  private final Map<String, Path> ownAssertions;
  private final Set<String> suspects = new LinkedHashSet<>();
  private OptionalLong firstReadyAt = OptionalLong.empty();
  private Optional<SimulatedInterruptedStart> interruptedStart = Optional.empty();
  private boolean closed;

  private boolean spinsFail = true;

  private JvmDeployment(
      Target target, ClusterPlan plan, ProgramWorld world, WorkDirectory directory)
      throws EnvironmentException, IOException {
    this.directory = directory;
    this.world = world;
    this.imageNote = NodeImages.note(target);
    this.certificate = StartDate.newestOf(target);
    this.simulation = Simulation.begin(plan.seed(), world.interleaving().draw(plan.seed()));
    simulation.limitSteps(world.steps());
    if (world.shortcuts()) {
      simulation.takeShortcuts();
    }
    try {
      this.loop = new SimulationLoop(simulation);
      this.commands =
          new NodeCommands(
              simulation,
              world,
              new Volumes(),
              new SdkLines(target),
              new KeptDisks(simulation, world),
              new ImageJvms(world.imageJava()));
      this.switcher = world.races().begin(target, plan.nodes(), plan.seed());
      boolean isTest = StartsItsNodes.of(target).isPresent();
      if (isTest) {
        simulation.countExceptions();
      }
      List<String> nodes = isTest ? List.of() : plan.nodes();
      // A full disk must know the holes of its files.
      this.tracksFiles =
          isTest
              || plan.losesPower()
              || plan.faults().contains(Capability.DISK_FULL)
              || Stream.of(DiskFault.Kind.values())
                  .anyMatch(kind -> kind.isDamage() && plan.faults().contains(kind.capability()));
      this.keepsVersions = plan.faults().contains(Capability.DISK_OLDER);
      this.compose =
          ComposeTarget.of(target)
              .map(services -> new ComposeUp(loop, services, everyMachine::get));
      addHosts(nodes);
      String own = isTest ? TestBed.HOST : FreshTarget.CLIENTS;
      this.clientHost = simulation.addHost(own, directory.nodeDirectory(own));
      clientHost.disk().neverLosesPower();
      world.prepare(clientHost);
      compose.ifPresent(services -> services.setAddress(clientHost));
      publishNames();
      Path asserted = JvmMachine.assertions(directory.nodeDirectory(own));
      Files.createDirectories(asserted.getParent());
      this.ownAssertions = Map.of(own, asserted);
      Map<String, String> variables =
          new LinkedHashMap<>(isTest ? TestBed.variables() : System.getenv());
      variables.put(SdkAssertions.VARIABLE, asserted.toString());
      Target fresh;
      if (isTest) {
        StartsItsNodes test = StartsItsNodes.of(target).orElseThrow();
        clientHost.setAssertions(test.assertions());
        clientHost.start(JvmMachine.log(directory.nodeDirectory(own)), variables);
        ProgramClasses classes = clientHost.load(() -> FreshTarget.classesOfTest(test.classes()));
        clientHost.setClasses(classes);
        StartedRoles roles = new StartedRoles(classes);
        this.testBed = Optional.of(new TestBed(this, roles, clientHost));
        fresh = roles;
      } else {
        clientHost.start(System.out, variables);
        Optional<DescribedTarget> described =
            FreshTarget.described(ServicesTarget.clientsOf(target));
        described
            .map(DescribedTarget::clientPrograms)
            .filter(programs -> !programs.isEmpty())
            .map(programs -> Map.of(ProgramPath.VARIABLE, ProgramPath.finding(programs)))
            .ifPresent(clientHost::allowChildren);
        this.testBed = Optional.empty();
        List<Path> libraries =
            simulation.outside(
                () -> described.map(DescribedTarget::clientLibraries).orElse(List.of()));
        SharedFiles.willRead(libraries);
        fresh = clientHost.load(() -> FreshTarget.of(target, libraries));
      }
      this.clients = new ClientHost(loop, clientHost, fresh, hosts, plan.workload());
      this.network = new JvmNetwork(loop, hosts);
      this.cluster =
          new JvmCluster(
              loop,
              network,
              machines,
              clients,
              new ClusterActions(
                  loop, target, new SimulatedNodes(commands, directory, machines, clients)),
              new DamageFaults(loop, machines, target, plan.seed()));

      create(target, nodes);
      if (compose.isPresent()) {
        startServices(compose.get().target());
      } else {
        machines.values().forEach(JvmMachine::start);
      }
    } catch (EnvironmentException | IOException | RuntimeException e) {
      simulation.close();
      throw e;
    }
  }

  private void addHosts(List<String> nodes) throws IOException {
    for (String node : nodes) {
      hosts.put(node, newHost(node));
    }
  }

  private Host newHost(String name) throws IOException {
    Host host = simulation.addHost(name, directory.nodeDirectory(name));
    if (!tracksFiles) {
      host.disk().neverLosesPower();
    }
    if (keepsVersions) {
      host.disk().damage().keepVersions();
    }
    world.prepare(host);
    compose.ifPresent(services -> services.setAddress(host));
    return host;
  }

  private void create(Target target, List<String> nodes) throws EnvironmentException, IOException {
    for (String node : nodes) {
      machines.put(node, newMachine(target, hosts.get(node)));
    }
  }

  private JvmMachine newMachine(Target target, Host host) throws EnvironmentException, IOException {
    Map<String, String> addresses = new LinkedHashMap<>();
    hosts.forEach((node, other) -> addresses.put(node, other.address().getHostAddress()));
    String name = host.name();
    Path home = directory.nodeDirectory(name);
    NodeCommand command =
        commands.of(target, new SimulatedView(name, addresses, target.ports(), home), host);
    command.container().ifPresent(containers::add);
    directory.makeNode(name, command.launch().files());
    simulation.outside(() -> {
      command.prepareData(host);
      return null;
    });
    JvmMachine machine =
        new JvmMachine(loop, host, command, home, RoleTarget.clientPorts(target, name), clients);
    everyMachine.put(name, machine);
    return machine;
  }

  private void startServices(ComposeTarget services) throws EnvironmentException, IOException {
    for (String other : services.layout().others().keySet()) {
      newMachine(services, newHost(other));
    }
    compose.orElseThrow().connect(network);
    compose.orElseThrow().start();
  }

  /** Starts a Compose file without clients or faults, and returns what its containers did. */
  public static List<ServiceState> survey(Target target, ClusterPlan plan, ProgramWorld world)
      throws EnvironmentException {
    try (JvmDeployment deployment = launch(target, plan, world)) {
      return deployment.compose.orElseThrow().survey();
    }
  }

  /** Ends a node's process, and leaves its connections silently dead. */
  public void vanish(String node) {
    machine(node).vanish();
  }

  /** Adds nodes without starting them. */
  void add(Target target, List<String> nodes) throws EnvironmentException, IOException {
    addHosts(nodes);
    publishNames();
    create(target, nodes);
  }

  private void publishNames() throws IOException {
    clientHost.network().publishNames(directory.path().resolve(".names"));
  }

  Simulation simulation() {
    return simulation;
  }

  Host host(String node) {
    return hosts.get(node);
  }

  JvmMachine machine(String node) {
    return machines.get(node);
  }

  SdkAssertions assertions() {
    return sdkOutput().assertions();
  }

  private SdkParser sdkOutput() {
    SdkParser parser = new SdkParser();
    machines.forEach((node, machine) -> parser.addFile(node, machine.assertions()));
    ownAssertions.forEach(parser::addFile);
    commands.sdk().passTo(parser);
    return parser;
  }

  @Override
  public Optional<String> unreadAssertions() {
    return sdkOutput()
        .doubt()
        .or(() ->
            containers().stream().flatMap(each -> SdkParser.whyHidden(each).stream()).findFirst());
  }

  /** Returns the test bed; only a target that {@link StartsItsNodes} has one. */
  public TestBed testBed() {
    return testBed.orElseThrow();
  }

  /** Returns the faults that can be injected into such clusters. */
  public static Set<Capability> capabilities() {
    return JvmCluster.CAPABILITIES;
  }

  /**
   * Checks that the target's nodes can be simulated, without starting anything. Downloads what
   * their class path needs.
   *
   * @throws EnvironmentException with one line that says why not
   */
  public static void checkCommand(Target target) throws EnvironmentException {
    LaunchCheck.run(target);
  }

  /**
   * Checks that the target's nodes can be simulated, by this JVM or by another one.
   *
   * @throws EnvironmentException with one line that says why not
   */
  public static void check(Target target) throws EnvironmentException {
    WorkerHost.choose();
    StartsItsNodes.of(target).ifPresent(test -> SharedFiles.willRead(test.classes()));
    checkCommand(target);
  }

  /**
   * Starts the nodes of a simulated cluster.
   *
   * @throws EnvironmentException if that fails; nothing is left behind then
   */
  public static JvmDeployment launch(Target target, ClusterPlan plan, InterleavingKind interleaving)
      throws EnvironmentException {
    return launch(target, plan, ProgramWorld.DEFAULT.with(interleaving));
  }

  /** The same in any world. */
  public static JvmDeployment launch(Target target, ClusterPlan plan, ProgramWorld world)
      throws EnvironmentException {
    check(target);
    WorkDirectory directory = null;
    TURN.acquireUninterruptibly();
    try {
      directory = WorkDirectory.create("simulated", HarnessId.own()).withAlikePaths();
      return new JvmDeployment(target, plan, world, directory);
    } catch (IOException | RuntimeException e) {
      TURN.release();
      WorkDirectory.deleteIfPresent(directory);
      throw new EnvironmentException("cannot launch the cluster: " + e.getMessage(), e);
    } catch (EnvironmentException e) {
      TURN.release();
      WorkDirectory.deleteIfPresent(directory);
      throw e;
    }
  }

  @Override
  public TrialLoop loop() {
    return loop;
  }

  @Override
  public Optional<Trace> trace() {
    String hash = String.format(Locale.ROOT, "%016x", simulation.trace().hash());
    return Optional.of(new Trace(hash, simulation.trace().steps()));
  }

  @Override
  public List<String> steps() {
    return simulation.trace().inWords();
  }

  /** Returns the kinds of messages that the nodes have logged. */
  @Override
  public BitSet footprint() {
    LogCoverage coverage = new LogCoverage();
    try {
      for (JvmMachine machine : machines.values()) {
        for (Path log : machine.logs()) {
          coverage.add(log);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the nodes' logs", e);
    }
    return coverage.kinds();
  }

  @Override
  public Optional<String> failure() {
    return simulation.problems().stream().findFirst();
  }

  @Override
  public Optional<String> setUpError() {
    return testBed.flatMap(TestBed::setUpError);
  }

  @Override
  public RaceReport races() {
    return switcher.report();
  }

  @Override
  public List<String> missedSwitches() {
    return world.races().missed(races());
  }

  @Override
  public Set<Shortcut> usedShortcuts() {
    return Stream.of(Shortcut.values()).filter(this::hasUsed).collect(Collectors.toSet());
  }

  private boolean hasUsed(Shortcut shortcut) {
    return switch (shortcut) {
      case CLIENT_CLASSES -> Keeping.keepingHosts().contains(FreshTarget.CLIENTS);
      case KEPT_CLASSES -> !Set.of(FreshTarget.CLIENTS).containsAll(Keeping.keepingHosts());
      case REUSED_CLASSES -> !Keeping.reusingHosts().isEmpty();
      case KEPT_DISKS -> commands.disks().isUsed();
      case HOSTED_JAVA, TUNED_JAVA -> commands.jvms().hasUsed(shortcut);
      case WORLD -> simulation.hasUsedShortcut();
    };
  }

  @Override
  public long linuxCalls() {
    return simulation.linuxCalls();
  }

  @Override
  public boolean isOverBudget() {
    return simulation.isOverBudget() && simulation.problems().size() == 1;
  }

  @Override
  public boolean isOutOfSteps() {
    return simulation.isOutOfSteps();
  }

  @Override
  public boolean hasConnections(String node) {
    return cluster.hasConnections(node);
  }

  @Override
  public int resetConnections(String node) {
    return cluster.resetConnections(node);
  }

  @Override
  public void extendBudget(int factor) {
    simulation.limitSteps(Math.min(world.steps(), Long.MAX_VALUE / factor) * factor);
  }

  @Override
  public void watch(Predicate<ProgramEvent> listener) {
    simulation.watch(event -> {
      boolean isKilled = interruptedStart.isPresent() && interruptedStart.get().hear(event);
      return listener.test(event) || isKilled;
    });
  }

  @Override
  public InterruptedStart interruptStart(String service, int call) {
    interruptedStart =
        Optional.of(new SimulatedInterruptedStart(loop, compose.orElseThrow(), service, call));
    return interruptedStart.get();
  }

  @Override
  public String symptoms(String node) {
    return machines.get(node).symptoms();
  }

  @Override
  public Optional<String> wrongDate() {
    return quote(log -> StartDate.complaintIn(log, world.date()));
  }

  @Override
  public Optional<String> lastError() {
    return quote(ErrorLines::lastError);
  }

  private Optional<String> quote(Function<String, Optional<String>> finder) {
    return machines.values().stream()
        .flatMap(machine ->
            finder
                .apply(
                    machine.printed().stream()
                        .map(Containers.LogEntry::text)
                        .collect(Collectors.joining("\n")))
                .map(line -> machine.name() + " has logged: " + Secrets.masked(line))
                .stream())
        .findFirst();
  }

  /** Notes that a test fails because of a node. */
  void suspect(String node) {
    suspects.add(node);
  }

  @Override
  public void retransmit() {
    everyMachine.values().forEach(machine -> machine.host().network().retransmit());
    clientHost.network().retransmit();
  }

  @Override
  public void jumpClocks(long nanos) {
    everyMachine.values().forEach(machine -> machine.host().skipTime(nanos));
  }

  @Override
  public void pauseClients(long untilNanos) {
    clients.pause(untilNanos);
  }

  @Override
  public Optional<String> lastException(String node) {
    return machines.get(node).lastException();
  }

  @Override
  public List<String> lastExceptionChain(String node) {
    return machines.get(node).lastExceptionChain();
  }

  @Override
  public List<String> suspectedGaps() {
    return simulation.suspectedGaps();
  }

  @Override
  public List<String> refusedShortcuts() {
    return Stream.concat(commands.disks().refusals().stream(), commands.jvms().refusals().stream())
        .toList();
  }

  @Override
  public List<String> damaged() {
    return machines.keySet().stream().filter(node -> machine(node).damage().hasHappened()).toList();
  }

  void excuseSpins() {
    spinsFail = false;
  }

  @Override
  public List<ObservedViolation> violations() {
    Stream<ObservedViolation> asserted =
        assertions().violations().stream()
            .limit(1)
            .map(violation -> new ObservedViolation(violation, loop.now(), 0));
    return Stream.concat(ProgramDefects.of(simulation, this::isOfSystem).stream(), asserted)
        .filter(each -> spinsFail || !ProgramDefects.isSpin(each))
        .toList();
  }

  /**
   * Many containers wait for another one by crashing until it is there, and rely on their restart
   * policy.
   */
  private boolean isOfSystem(ProgramDefect defect) {
    boolean isAtStart = defect.atNanos() < firstReadyAt.orElse(Long.MAX_VALUE);
    return machines.containsKey(defect.host())
        && !(defect.kind() == ProgramDefect.Kind.CRASH
            && compose.filter(ComposeUp::isJudgedByRecovery).isPresent())
        && !machines.get(defect.host()).damage().excuses(defect)
        && !(isAtStart && machines.get(defect.host()).restartsAfterFailure());
  }

  @Override
  public List<String> figures() {
    return SdkAssertions.inWords(assertions().reached());
  }

  @Override
  public List<Container> containers() {
    return compose.map(services -> services.containers(commands.sdk())).orElse(List.of());
  }

  @Override
  public void killForGood(String service) {
    compose.orElseThrow().kill(service);
  }

  @Override
  public CompletionStage<Evidence> silentKill(String node) {
    vanish(node);
    return CompletableFuture.completedFuture(
        Evidence.same(
            List.of(node), Evidence.Status.INSTALLED, "its machine is gone, and its files stay"));
  }

  @Override
  public CompletionStage<List<String>> recreate(String node) {
    if (compose.orElseThrow().target().upgradeTo().isPresent()) {
      cluster.act(new OperatorAction(OperatorAction.Verb.UPGRADE, ActionFault.UPGRADE, node));
    }
    return CompletableFuture.completedFuture(simulation.outside(machine(node)::discardContainer));
  }

  @Override
  public List<LogEntry> log(String service) {
    return compose.orElseThrow().containers(service).stream()
        .flatMap(each -> each.printed().stream())
        .toList();
  }

  @Override
  public List<NetworkView> traffic(List<String> formerAddresses) {
    return compose.orElseThrow().traffic();
  }

  @Override
  public List<String> caveats(boolean isLong) {
    return compose.orElseThrow().costs().caveats(isLong);
  }

  @Override
  public List<String> caveatsOfFailure() {
    return hosts.values().stream().anyMatch(host -> host.network().hadLateNoRoute())
        ? List.of(
            "A connection to a stopped container hung, and then had no route. On Docker it sometimes hangs until the container is back.")
        : List.of();
  }

  @Override
  public Optional<String> slowest() {
    return compose.flatMap(ComposeUp::slowest);
  }

  @Override
  public String move(String node) {
    return compose.orElseThrow().move(hosts.get(node));
  }

  @Override
  public void dropLookUps(String node, boolean drops) {
    hosts.get(node).network().names().dropQueries(drops);
  }

  @Override
  public long droppedLookUps(String node) {
    return hosts.get(node).network().names().droppedQueries();
  }

  @Override
  public List<Containers.Status> statuses() {
    return compose.map(ComposeUp::statuses).orElse(List.of());
  }

  @Override
  public List<Connection> connections() {
    return compose.map(ComposeUp::connections).orElse(List.of());
  }

  @Override
  public Optional<String> pendingStart() {
    return compose.flatMap(services -> services.pending().or(services::closedPort));
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  @Override
  public CompletionStage<Map<String, String>> unready(List<String> nodes) {
    Optional<String> pending =
        compose.filter(any -> firstReadyAt.isEmpty()).flatMap(ComposeUp::pending);
    return Unready.among(
            nodes,
            node ->
                pending.isPresent()
                    ? CompletableFuture.completedFuture(pending)
                    : machines.get(node).unready())
        .thenApply(this::settled);
  }

  /**
   * A trial usually begins with a cluster that has run for a while, so all its files are on disk.
   */
  private Map<String, String> settled(Map<String, String> unready) {
    if (unready.isEmpty() && firstReadyAt.isEmpty()) {
      firstReadyAt = OptionalLong.of(loop.now());

      if (world.settled()) {
        everyMachine.values().forEach(JvmMachine::syncDisk);
      }
    }
    return unready;
  }

  @Override
  public Client client(int process, String node) {
    if (!machines.containsKey(node)) {
      throw new IllegalArgumentException("the cluster has no node " + node);
    }
    return clients.client(process, node);
  }

  @Override
  public List<String> endings() {
    return Stream.concat(
            machines.values().stream().map(JvmMachine::endings),
            compose.stream().map(ComposeUp::failures))
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<String> notes() {
    Stream<String> ofSuspects =
        suspects.stream()
            .flatMap(node ->
                machines.get(node).failedCalls().stream()
                    .map(words -> "on " + node + ", " + words));
    return Stream.of(
            compose.stream().flatMap(services -> services.notes().stream()),
            imageNote.stream(),
            refusedShortcuts().stream(),
            laterCertificateOfTest()
                .flatMap(later -> later.note(world.date(), "-Dordeal.date"))
                .stream(),
            compose.flatMap(any -> noexecNote()).stream(),
            certificate.flatMap(newest -> newest.note(world.date(), "--date")).stream(),
            simulation.notes().stream(),
            network.notes().stream(),
            ofSuspects)
        .flatMap(each -> each)
        .toList();
  }

  /** Returns a certificate of a test's containers or project that is still not valid. */
  Optional<NewCertificate> laterCertificateOfTest() {
    if (testBed.isEmpty() || containers.isEmpty()) {
      return Optional.empty();
    }
    Instant now = world.date().atStartOfDay(ZoneOffset.UTC).toInstant().plusNanos(loop.now());
    return simulation
        .outside(() -> StartDate.newestOfTest(containers))
        .filter(newest -> newest.begins().isAfter(now));
  }

  private Optional<String> noexecNote() {
    return simulation
        .outside(() -> MachineAdvice.noexecMount(directory.path()))
        .map(mount ->
            "containers cannot load libraries that they have written, since %s is mounted with noexec: %s"
                .formatted(mount, MachineAdvice.OTHER_FOLDER));
  }

  @Override
  public List<String> exited() {
    return machines.values().stream().filter(JvmMachine::hasHalted).map(JvmMachine::name).toList();
  }

  @Override
  public boolean staysDown(String node) {
    return machines.get(node).staysDown();
  }

  @Override
  public boolean hasCrashedSince(String node, long nanos) {
    return machines.get(node).crashSince(nanos).isPresent();
  }

  @Override
  public void forgetLeaders() {
    cluster.forgetLeaders();
  }

  @Override
  public void collectFiles(Path nodes, boolean withData) throws IOException {
    for (String node : machines.keySet()) {
      if (withData) {
        hosts.get(node).copyPreparedFiles();
        for (String folder : List.of(ContainerFiles.ROOT_FOLDER, ContainerFiles.VOLUMES_FOLDER)) {
          NodeFiles.copyFolder(
              directory.nodeDirectory(node).resolve(folder), nodes.resolve(node).resolve(folder));
        }
      }
      NodeFiles.copy(directory.nodeDirectory(node)::resolve, nodes.resolve(node), withData);
    }
  }

  @Override
  public void collectLogs(Path to) throws IOException {
    if (testBed.isPresent()) {
      Files.copy(
          JvmMachine.log(directory.nodeDirectory(TestBed.HOST)),
          Files.createDirectories(to.resolve(TestBed.HOST)).resolve(NODE_LOG));
    }
    for (JvmMachine machine : everyMachine.values()) {
      Path folder = Files.createDirectories(to.resolve(machine.name()));
      machine.copyLogs(folder);
      if (testBed.isPresent() && hasFailed(machine.name())) {
        machine.writeStartScript(folder);
      }
    }
  }

  private boolean hasFailed(String node) {
    return suspects.contains(node)
        || simulation.defects().stream().anyMatch(defect -> defect.host().equals(node));
  }

  @Override
  public synchronized void close() throws EnvironmentException {
    if (!closed) {
      closed = true;
      simulation.close();
      TURN.release();
      WorkDirectory.deleteIfPresent(directory);
    }
  }
}
