package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.command.InspectContainerResponse;
import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.RealStack;
import dev.ordeal.environments.docker.cluster.DockerCleanup;
import dev.ordeal.environments.docker.cluster.Engine;
import dev.ordeal.environments.docker.cluster.EngineEndpoint;
import dev.ordeal.environments.docker.cluster.Labels;
import dev.ordeal.environments.egress.Egress;
import dev.ordeal.environments.egress.EgressPolicy;
import dev.ordeal.environments.egress.SharedHosts;
import dev.ordeal.environments.stack.ComposeValues;
import dev.ordeal.environments.stack.Stack;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.nemesis.Capability;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.testcontainers.containers.ContainerState;
import tools.jackson.databind.node.ObjectNode;

/**
 * The Compose services that are a trial's nodes. They come from a file, and are then started for
 * the trial and removed afterwards, or from a project that is already running.
 */
public final class ComposeServices {
  public static final String COMPOSE = "compose";
  public static final String PROJECT = "project";
  public static final String SERVICES = "services";
  public static final String SHARE = "share";
  public static final List<String> SETTINGS = List.of(COMPOSE, PROJECT, SERVICES, SHARE);

  /**
   * The faults that are possible when Ordeal controls neither the files nor the command of a
   * container.
   */
  public static final Set<Capability> CAPABILITIES =
      Set.of(
          Capability.KILL,
          Capability.SHUTDOWN,
          Capability.PAUSE,
          Capability.PARTITION,
          Capability.PARTITION_CLIENTS,
          Capability.DELAY,
          Capability.LOSS);

  private static final String WHICH = "; if it is no node, name the nodes with --" + SERVICES;

  private final Map<String, Object> settings = new LinkedHashMap<>();
  private final Optional<ComposeFiles> file;
  private final Optional<String> project;

  /** The services that are nodes; empty if all are. */
  private final List<String> services;

  private final List<String> shared;

  /** Present if ordinary tests judge the stack. */
  private final Optional<StackCopies.Launch> stackCopy;

  /** The file's services without those of inactive profiles; known once the nodes are counted. */
  private Set<String> active = Set.of();

  /** The services that may fail, as their dependents say. */
  private List<String> optional = List.of();

  /** The number of nodes; empty until Compose has answered. */
  private OptionalInt nodes = OptionalInt.empty();

  /**
   * Reads those of the {@link #SETTINGS} that are given.
   *
   * @throws IllegalArgumentException with one line if they contradict each other
   */
  public ComposeServices(Map<String, Object> given, Optional<StackCopies.Launch> stackCopy) {
    this.stackCopy = stackCopy;
    SETTINGS.stream().filter(given::containsKey).forEach(key -> settings.put(key, given.get(key)));
    List<String> files = words(COMPOSE);
    file =
        files.isEmpty()
            ? Optional.empty()
            : Optional.of(ComposeFiles.parse(String.join(",", files)));
    project = Optional.ofNullable(given.get(PROJECT)).map(String::valueOf);
    services = words(SERVICES);
    shared = words(SHARE);
    if (file.isPresent() == project.isPresent()) {
      throw new IllegalArgumentException(
          "give either a Compose file to start (--compose) or a running project to join (--project)");
    }
  }

  private List<String> words(String setting) {
    if (!settings.containsKey(setting)) {
      return List.of();
    }
    List<String> words = List.of(String.valueOf(settings.get(setting)).split(" *, *", -1));
    if (words.contains("") || Set.copyOf(words).size() < words.size()) {
      throw new IllegalArgumentException(
          "expected different names with commas between them, found '%s'"
              .formatted(settings.get(setting)));
    }
    return words;
  }

  public Map<String, Object> settings() {
    return new LinkedHashMap<>(settings);
  }

  /** Returns the number of nodes; empty if {@link #check} fails, which says why. */
  public OptionalInt nodes() {
    try {
      return OptionalInt.of(count());
    } catch (EnvironmentException reportedByCheck) {
      return OptionalInt.empty();
    }
  }

  /** Returns what is wrong with the file. A project is never refused here: it may start later. */
  public Optional<String> refusal() {
    try {
      count();
      return Optional.empty();
    } catch (EnvironmentException e) {
      boolean isWrong = file.isPresent() && e.kind() == EnvironmentException.Kind.REFUSED;
      return isWrong ? Optional.of(e.getMessage()) : Optional.empty();
    }
  }

  /** Checks that the services exist. */
  public void check() throws EnvironmentException {
    count();
  }

  private synchronized int count() throws EnvironmentException {
    if (nodes.isEmpty()) {
      nodes = OptionalInt.of(file.isPresent() ? countIn(file.get()) : joined().size());
    }
    return nodes.getAsInt();
  }

  private int countIn(ComposeFiles compose) throws EnvironmentException {
    ResolvedCompose resolved = ResolvedCompose.of(compose);
    active = ComposeValues.entries(resolved.tree().path("services")).keySet();
    Stack stack = resolved.stack();
    optional = stack.optional();
    try {
      return (services.isEmpty() ? stack.names() : services)
          .stream().mapToInt(name -> stack.service(name, compose.toString()).replicas()).sum();
    } catch (IllegalArgumentException e) {
      throw EnvironmentException.refusal(e.getMessage(), e);
    }
  }

  private List<ContainerState> joined() throws EnvironmentException {
    try {
      return ProjectContainers.containers(project.orElseThrow(), services);
    } catch (IllegalArgumentException e) {
      throw EnvironmentException.refusal(e.getMessage(), e);
    }
  }

  public Deployment launch(Engine engine, Target target, ClusterPlan plan, LaunchProgress progress)
      throws EnvironmentException {
    if (plan.nodes().size() != count()) {
      throw EnvironmentException.refusal(
          "the trial has %d nodes, but the services have %d containers: leave out --nodes, or choose with --services"
              .formatted(plan.nodes().size(), count()));
    }
    Optional<ServicesTarget> stack = TargetAbilities.of(target).find(ServicesTarget.class);
    boolean runsCommands = !Judge.of(target).hasClients();
    String hint = services.isEmpty() || runsCommands ? WHICH : "";
    if (file.isEmpty()) {
      List<ContainerState> containers = joined();
      refuseToEmptyTmpfs(engine, plan, containers);
      return new Borrower(engine, target, plan, progress, hint, Optional.empty(), Optional.empty())
          .borrow(containers, Optional.empty(), List.of());
    }
    OwnProject own = OwnProject.next(engine.client());
    EgressPolicy policy =
        stackCopy.map(launch -> launch.copies().egress()).orElseGet(EgressPolicy::new);
    EgressGuard guard = new EgressGuard(own, new Egress(policy, System::nanoTime));
    Optional<CommandContainers> commands = Optional.empty();
    try {
      HelperContainers helpers =
          new HelperContainers(engine, new Labels(plan.cluster(), HarnessId.own()), progress);
      stackCopy.ifPresent(launch -> launch.copies().add(own, helpers));
      if (runsCommands) {
        commands = Optional.of(new CommandContainers(own, helpers, stack));
      }
      List<String> notes =
          start(engine.endpoint().orElseThrow(), own, helpers, commands, guard, progress);
      for (String job :
          stack.filter(any -> !onlyCreates()).map(ServicesTarget::jobs).orElse(List.of())) {
        own.awaitEnd(job, target.startLimit(), progress);
        if (commands.isPresent() && !optional.contains(job) && own.hasFailed(job)) {
          throw EnvironmentException.neverReady("the job " + job + " has failed");
        }
      }
      return new Borrower(engine, target, plan, progress, hint, commands, Optional.of(guard))
          .borrow(
              ProjectContainers.created(engine.client(), own.name(), services),
              Optional.of(own),
              notes);
    } catch (EnvironmentException | RuntimeException e) {
      own.logOutput();
      String failures = commands.isPresent() ? own.failures() : "";
      guard.close();
      EnvironmentException why = DockerCleanup.afterFailedLaunch(e, own::remove);
      commands.ifPresent(CommandContainers::close);
      if (why.kind() == EnvironmentException.Kind.REFUSED) {
        throw why;
      }
      String words =
          why.getMessage()
              + failures
              + guard.egress().advice().map("; "::concat).orElse("")
              + "; harness.log has the containers' output";
      // Elsewhere, a cluster that is never ready counts as a failure of the system.
      throw why.kind() == EnvironmentException.Kind.NEVER_READY && Judge.of(target) == Judge.TESTS
          ? EnvironmentException.neverReady(words)
          : new EnvironmentException(words, why);
    }
  }

  private boolean onlyCreates() {
    return stackCopy.filter(StackCopies.Launch::onlyCreates).isPresent();
  }

  private void refuseToEmptyTmpfs(Engine engine, ClusterPlan plan, List<ContainerState> containers)
      throws EnvironmentException {
    Sharing sharing = new Sharing(shared);
    for (ContainerState container : containers) {
      InspectContainerResponse found = container.getContainerInfo();
      for (String folder : TmpfsMounts.emptiedBy(plan, engine.client(), found)) {
        sharing.require(
            folder,
            "a kill or shutdown would empty the tmpfs %s of container %s"
                .formatted(folder, found.getName().substring(1)));
      }
    }
    sharing.check();
  }

  /** Starts the file apart from all that is the user's, and returns notes for the verdict. */
  private List<String> start(
      EngineEndpoint engine,
      OwnProject own,
      HelperContainers helpers,
      Optional<CommandContainers> commands,
      EgressGuard guard,
      LaunchProgress progress)
      throws EnvironmentException {
    ComposeFiles compose = file.orElseThrow();
    ComposeConfig resolved = compose.resolved(own.name(), active);
    Stack written = Stack.of(resolved.root());
    Optional<TestSuite> suite = commands.flatMap(CommandContainers::suite);
    boolean usesHost = suite.filter(TestSuite::usesHost).isPresent();
    // A proxy that reads labels would send the requests of each copy to both.
    boolean readsLabels =
        written.services().stream()
            .flatMap(each -> each.volumes().stream())
            .anyMatch(each -> each.hostPath().orElse("").endsWith("docker.sock"));
    Optional<UsersCopy> users = Optional.empty();
    if (usesHost || (suite.isPresent() && readsLabels)) {
      users = Optional.of(new UsersCopy(own.client(), compose));
      users.get().refuseIfRunning(written);
    }
    Optional<StackCopies> shares = stackCopy.map(StackCopies.Launch::copies);
    Optional<HostPorts> ports =
        usesHost
            ? Optional.of(shares.orElseThrow().holdPorts(own.client(), written))
            : Optional.empty();
    StackIsolation isolation =
        new StackIsolation(
            own.name(),
            Subnet.ofMachine(),
            Subnet.ofEngine(own.client()),
            name -> suite.isEmpty() && (services.isEmpty() || services.contains(name)));
    SharedHosts hosts = hostsAmongShared(resolved);
    Sharing sharing = new Sharing(shared, hosts);
    DataCopies copies = new DataCopies(own, helpers, sharing, progress);
    InactiveServices inactive = new InactiveServices(isolation, () -> new Sharing(shared, hosts));
    ComposeConfig config = usesHost ? inactive.addedTo(resolved, compose) : resolved.copy();
    Set<String> volumes = config.volumeNames(own.name());
    shares.ifPresent(each -> each.replace(NetworkIsolation.replaced(resolved, own.name(), shared)));
    shares.ifPresent(each -> each.leaveUnread(compose.unreadOverride()));
    try {
      isolate(config, isolation, sharing, copies);
    } catch (EnvironmentException e) {
      if (active.containsAll(config.services().keySet())) {
        throw e;
      }
      // The data of an inactive service may be too large to copy.
      inactive.leaveOutAll(e);
      config = resolved.copy();
      isolate(config, isolation, sharing, copies);
    }
    guard.start(config, hosts, helpers);
    if (sharing.usesResources()) {
      shares.ifPresent(each -> each.allowOnlyOne(RealStack.Copies.SHARED));
    }
    if (ports.isPresent()) {
      commands.get().protect(users.get().volumes(volumes));
      commands
          .get()
          .openToHost(compose, config, written, users.get(), engine, shares.get(), ports.get());
    }
    ObjectNode started = config.root().withObjectProperty("services").retain(active);
    // Other tests would run once beside those that judge.
    suite.ifPresent(tests ->
        written.tests().stream()
            .filter(name -> !tests.runsIn(name) && !services.contains(name))
            .forEach(started::remove));
    if (commands.isPresent()) {
      commands.get().prepare(compose, config, engine);
    }
    Consumer<String> lines = line -> progress.at("starting " + compose, line);
    Optional<KeptData> kept = stackCopy.flatMap(StackCopies.Launch::keptData);
    if (kept.isPresent()) {
      compose.up(engine, own.name(), config, /* onlyCreates= */ true, lines);
      kept.get().fill(own, helpers);
    }
    compose.up(engine, own.name(), config, onlyCreates(), lines);
    List<String> ofKept =
        kept.map(any -> "the trial began from the data of the search's first copy").stream()
            .toList();
    return Stream.of(compose.notes(), copies.note().stream().toList(), ofKept, inactive.notes())
        .flatMap(List::stream)
        .toList();
  }

  private SharedHosts hostsAmongShared(ComposeConfig config) {
    List<String> extra = ExtraHost.of(config).stream().map(ExtraHost::name).toList();
    return new SharedHosts(
        shared.stream().filter(name -> SharedHosts.isHost(name) || extra.contains(name)).toList());
  }

  private void isolate(
      ComposeConfig config, StackIsolation isolation, Sharing sharing, DataCopies copies)
      throws EnvironmentException {
    MountIsolation mounts = isolation.apply(config, sharing);
    sharing.checkNames();
    mounts.copy(copies, file.orElseThrow().folder());
  }
}
