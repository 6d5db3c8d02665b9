package dev.ordeal.environments.kubernetes;

import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.Containers;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.Pods;
import dev.ordeal.environments.RealTimeLoop;
import dev.ordeal.environments.RequestSender;
import dev.ordeal.environments.TimedLog;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.egress.Egress;
import dev.ordeal.environments.egress.EgressPolicy;
import dev.ordeal.environments.local.HostProcess;
import dev.ordeal.environments.local.link.PortSwitch;
import dev.ordeal.harness.target.PodFault;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.workload.Client;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One copy of a stack, from the creation of its namespace to its removal. */
final class KubernetesDeployment implements Deployment, Containers, Pods {

  private final KubernetesTarget target;
  private final PortSwitch<ServiceRoutes> ports;
  private final Egress egress;
  private final LastingDisks disks;
  private final Namespace namespace;
  private final Kubectl kubectl;
  private final PodWaits waits;
  private final Restarts restarts;
  private final Findings findings;
  private final PodLogs logs;
  private final PodFaults faults;
  private final RealTimeLoop loop = new RealTimeLoop();
  private final List<Container> containers = new ArrayList<>();
  private final List<HostProcess> commands = new CopyOnWriteArrayList<>();
  private final Map<String, String> variables = new TreeMap<>();
  private Optional<WorkDirectory> directory = Optional.empty();
  private Optional<Relay> relay = Optional.empty();
  private Optional<ServiceRoutes> routes = Optional.empty();
  private volatile Optional<String> failure = Optional.empty();
  private long installedNanos;

  KubernetesDeployment(
      KubernetesTarget target,
      String context,
      Duration startLimit,
      PortSwitch<ServiceRoutes> ports,
      EgressPolicy egress,
      LastingDisks disks) {
    this.egress = new Egress(egress, System::nanoTime);
    this.disks = disks;
    this.target = target;
    this.ports = ports;
    namespace = Namespace.fresh(context);
    kubectl = namespace.kubectl();
    waits = new PodWaits(kubectl, startLimit);
    restarts = new Restarts(kubectl, target.workloads());
    findings = new Findings(kubectl, restarts);
    logs = new PodLogs(kubectl);
    faults = new PodFaults(target, kubectl, waits, restarts, findings, logs);
  }

  /** Creates the copy, and waits until it serves. The caller closes it if that fails. */
  void launch(Duration limit, LaunchProgress progress) throws IOException, EnvironmentException {
    List<Manifest> all = target.objectsFor(namespace.name());
    directory = Optional.of(WorkDirectory.create("kubernetes", HarnessId.own()));
    Path own =
        Files.writeString(directory.get().path().resolve("kubeconfig"), namespace.kubeconfig());
    String users =
        Optional.ofNullable(System.getenv("KUBECONFIG"))
            .filter(files -> !files.isEmpty())
            .orElse(
                Path.of(Objects.toString(System.getenv("HOME"), ""), ".kube", "config").toString());
    variables.put("KUBECONFIG", own + File.pathSeparator + users);
    variables.put("HELM_NAMESPACE", namespace.name());
    namespace.create(target.isolation().labels());
    try {
      relay = Optional.of(Relay.start(kubectl, waits, target.relayImage(), progress));
      closeWayOut(all, progress);
      installedNanos = System.nanoTime();
      new Installation(kubectl, waits, limit, progress)
          .install(all.stream().filter(each -> !target.isTest(each)).toList());
    } catch (ClusterException e) {
      throw EnvironmentException.neverReady(e.getMessage());
    }
    disks.look(kubectl);
    disks.requireNoneKept();
    routes = Optional.of(new ServiceRoutes(kubectl, relay.get().client(), target.servicePorts()));
    for (Workload each : target.workloads()) {
      List<String> exec =
          List.of("exec", each.reference(), "--container=" + each.mainContainer(), "--");
      containers.add(
          new Runner(
              each.name(),
              Optional.of(each.node()),
              words ->
                  start(kubectl.command(Stream.concat(exec.stream(), words.stream()).toList()))));
    }
    all.stream()
        .filter(target::isTest)
        .forEach(each ->
            containers.add(
                new Runner(
                    each.name(), Optional.empty(), none -> new TestPod(kubectl, waits, each))));
  }

  private void closeWayOut(List<Manifest> all, LaunchProgress progress)
      throws EnvironmentException {
    if (target.isolation().sharesAllHosts()) {
      return;
    }
    if (!egress.policy().isGuardProven()) {
      if (!new EnforcementCheck(kubectl, waits, target.relayImage(), progress).passes()) {
        throw EnvironmentException.openWayOut("the cluster does not enforce NetworkPolicies");
      }
      egress.policy().proveGuard();
    }
    kubectl.create(List.of(new EgressRules(target.sharedPlaces(), all).policy(kubectl)));
  }

  /** Runs commands in a workload, or a Job's own command. */
  private record Runner(
      String service, Optional<String> node, Function<List<String>, Execution> starter)
      implements Container {
    @Override
    public Execution run(List<String> command) {
      return starter.apply(command);
    }
  }

  private Execution start(List<String> command) {
    try {
      Path output =
          directory.orElseThrow().path().resolve(namespace.name() + "-run-" + commands.size());
      HostProcess process = new HostProcess(command, variables, output, () -> {});
      commands.add(process);
      return process;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Execution runOnHost(List<String> command) {
    ports.leadTo(routes.orElseThrow(), routes.orElseThrow().routes());
    return start(command);
  }

  @Override
  public TrialLoop loop() {
    return loop;
  }

  @Override
  public List<Container> containers() {
    return containers;
  }

  private Optional<Workload> named(String service) {
    return target.workloads().stream().filter(each -> each.name().equals(service)).findFirst();
  }

  @Override
  public List<Status> statuses() {
    List<Pod> pods = kubectl.pods();
    restarts.look(pods);
    long upNanos = System.nanoTime() - installedNanos;
    List<Status> all = new ArrayList<>();
    for (Container each : containers) {
      Optional<Workload> workload = each.node().map(target::workloadOf);
      Optional<Integer> crash =
          workload.flatMap(own -> restarts.pendingCrash(pods.stream().filter(own::owns).toList()));
      all.add(
          new Status(
              each.service(),
              crash.isPresent() ? Life.RESTARTING : Life.RUNNING,
              upNanos,
              crash.orElse(0),
              workload.map(restarts::crashes).orElse(List.of()),
              workload.filter(own -> isAlive(own, pods)).isPresent(),
              workload.flatMap(own -> waits.unready(own, pods))));
    }
    return all;
  }

  /** Returns whether a workload has a liveness probe, which has left all its containers running. */
  private static boolean isAlive(Workload workload, List<Pod> pods) {
    return workload.manifest().containers().stream().anyMatch(each -> each.has("livenessProbe"))
        && pods.stream()
            .filter(workload::owns)
            .flatMap(pod -> pod.containers().stream())
            .allMatch(each -> each.isRunning() && each.restarts() == 0);
  }

  @Override
  public CallTaps taps(Optional<String> tests) {
    return routes.orElseThrow();
  }

  @Override
  public RequestSender sender(Set<String> services) {
    return routes.orElseThrow();
  }

  @Override
  public Optional<Egress> egress() {
    return Optional.of(egress);
  }

  @Override
  public void killForGood(String service) {
    named(service).ifPresent(faults::scaleDown);
  }

  /** Tests that enter a pod find none, and so fail as they should. */
  @Override
  public void leaveIdle(List<String> services) {}

  @Override
  public List<LogEntry> log(String service) {
    Instant zero = Instant.now().minusNanos(loop.now());
    return named(service).stream()
        .flatMap(workload -> TimedLog.entries(logs.read(workload), zero))
        .sorted(Comparator.comparingLong(LogEntry::nanos))
        .toList();
  }

  @Override
  public void collectLogs(Path folder) throws IOException {
    List<Event> events = kubectl.events();
    for (Workload each : target.workloads()) {
      Path own = Files.createDirectories(folder.resolve(each.node()));
      Files.writeString(own.resolve(NODE_LOG), logs.read(each));
      Files.write(
          own.resolve("events.log"),
          events.stream()
              .filter(event -> each.hasPodNamed(event.object()))
              .map(event -> event.time() + " " + event.words())
              .toList());
    }
  }

  /** Ends the trial without a verdict if the cluster fails, and so never completes the work. */
  private CompletionStage<Effect> inBackground(Supplier<Effect> work) {
    CompletableFuture<Effect> effect = new CompletableFuture<>();
    Tool.THREADS.execute(() -> {
      try {
        effect.complete(work.get());
      } catch (ClusterException e) {
        failure = Optional.of(e.getMessage());
      } catch (RuntimeException e) {
        effect.completeExceptionally(e);
      }
    });
    return effect;
  }

  @Override
  public CompletionStage<Effect> inject(PodFault fault, String node) {
    return inBackground(() -> faults.inject(fault, target.workloadOf(node)));
  }

  @Override
  public CompletionStage<Effect> restore(String node) {
    return inBackground(() -> faults.restore(target.workloadOf(node)));
  }

  /** The errors of a database's clients at its failover are expected, as on Docker. */
  @Override
  public boolean shouldKeepServing(PodFault fault, String node) {
    Workload workload = target.workloadOf(node);
    boolean hasSpare =
        switch (fault) {
          case EVICT -> workload.replicas() > 1;
          case ROLL_OUT -> workload.rollsWithoutGap();
          case KILL_CONTAINER, SCALE_DOWN -> false;
        };
    return hasSpare
        && (target.getsRequests(workload) || (workload.isDeployment() && workload.replicas() > 1));
  }

  @Override
  public Observations takeObservations() {
    return findings.take();
  }

  @Override
  public Cluster cluster() {
    return new WorkloadCluster(
        target.nodeNames(0),
        node -> inBackground(() -> faults.scaleDown(target.workloadOf(node))),
        node -> inBackground(() -> faults.scaleUp(target.workloadOf(node))));
  }

  /** The launch has waited for the pods. */
  @Override
  public CompletionStage<Map<String, String>> unready(List<String> nodes) {
    return CompletableFuture.completedFuture(Map.of());
  }

  @Override
  public Client client(int process, String node) {
    throw new IllegalStateException("the tests of a stack are its clients");
  }

  boolean isClosed() {
    return waits.isClosed();
  }

  @Override
  public boolean isBroken() {
    return failure().isPresent();
  }

  @Override
  public Optional<String> failure() {
    return failure.or(() -> relay.flatMap(Relay::failure));
  }

  @Override
  public synchronized void close() throws EnvironmentException {
    waits.close();
    HostProcess.killAll(commands);
    routes.ifPresent(ports::leave);
    routes.ifPresent(ServiceRoutes::close);
    relay.ifPresent(Relay::close);
    relay = Optional.empty();
    try {
      disks.look(kubectl);
      namespace.remove();
    } finally {
      WorkDirectory.deleteIfPresent(directory.orElse(null));
    }
  }
}
