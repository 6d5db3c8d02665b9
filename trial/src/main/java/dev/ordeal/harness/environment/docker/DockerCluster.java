package dev.ordeal.harness.environment.docker;

import dev.ordeal.harness.environment.Answers;
import dev.ordeal.harness.environment.Leaders;
import dev.ordeal.harness.environment.LiveMembers;
import dev.ordeal.harness.environment.NodeClock;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.Impairment;
import dev.ordeal.nemesis.Skew;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Injects faults into a cluster of containers: into links by {@link CutLinks} and {@link
 * ImpairedLinks}, and into processes by {@link NodeContainer}.
 *
 * <p>Changes to links are made one after the other, and so are the actions on each process. The two
 * are independent, so that a node that is slow to start does not delay a heal.
 */
final class DockerCluster implements Cluster {
  static final Set<Capability> CAPABILITIES =
      Set.of(
          Capability.PARTITION,
          Capability.PARTITION_CLIENTS,
          Capability.KILL,
          Capability.SHUTDOWN,
          Capability.UPGRADE,
          Capability.PROGRAM,
          Capability.LEAVE,
          Capability.WIPE,
          Capability.PAUSE,
          Capability.DELAY,
          Capability.LOSS,
          Capability.POWER,
          Capability.DISK_SLOW,
          Capability.DISK_FULL,
          Capability.DISK_EIO,
          Capability.WALL_CLOCK);

  private static final Set<Capability> OF_SEVERAL_MACHINES =
      Stream.concat(CAPABILITIES.stream(), Stream.of(Capability.MACHINES))
          .collect(Collectors.toUnmodifiableSet());

  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(3);

  private final Target target;
  private final List<String> nodes;
  private final List<List<String>> machines;
  private final Map<String, ClientView> views;
  private final LiveMembers members;
  private final Map<String, NodeContainer> processes;
  private final Map<String, NodeDisk> disks;
  private final Map<String, NodeClock> clocks;
  private final DataDeletion deletion;
  private final Upgrade upgrade;
  private final CutLinks links;
  private final ImpairedLinks impaired;
  private final Set<Capability> capabilities;
  private final Executor workers;
  private final SerialExecutor linkExecutor;
  private final SerialExecutor memberExecutor;
  private final Map<String, SerialExecutor> processExecutors = new TreeMap<>();

  /** The nodes whose disks are slow. */
  private final Set<String> slow = ConcurrentHashMap.newKeySet();

  /** What the faults need besides the nodes' processes. */
  record Parts(
      Map<String, NodeDisk> disks,
      Map<String, NodeClock> clocks,
      DataDeletion deletion,
      Upgrade upgrade,
      CutLinks links,
      ImpairedLinks impaired) {}

  DockerCluster(
      Target target,
      Machines machines,
      Map<String, ClientView> views,
      Map<String, NodeContainer> processes,
      Parts parts,
      Executor workers) {
    this(
        target,
        List.copyOf(machines.byEngine().values()),
        machines.nodes(),
        views,
        processes,
        capabilities(machines.areSeveral()),
        parts,
        workers);
  }

  /** Creates a cluster whose links cannot be changed. */
  DockerCluster(
      Target target,
      List<String> nodes,
      Map<String, ClientView> views,
      Map<String, NodeContainer> processes,
      Set<Capability> capabilities,
      Executor workers) {
    this(
        target,
        List.of(nodes),
        nodes,
        views,
        processes,
        capabilities,
        new Parts(Map.of(), Map.of(), null, Upgrade.NONE, null, null),
        workers);
  }

  private DockerCluster(
      Target target,
      List<List<String>> machines,
      List<String> nodes,
      Map<String, ClientView> views,
      Map<String, NodeContainer> processes,
      Set<Capability> capabilities,
      Parts parts,
      Executor workers) {
    this.capabilities = Set.copyOf(capabilities);
    this.target = target;
    this.nodes = List.copyOf(nodes);
    this.machines = List.copyOf(machines);
    this.views = views;
    this.members = new LiveMembers(target, nodes, views::get);
    this.processes = processes;
    this.disks = parts.disks();
    this.clocks = parts.clocks();
    this.deletion = parts.deletion();
    this.upgrade = parts.upgrade();
    this.links = parts.links();
    this.impaired = parts.impaired();
    this.workers = workers;
    this.linkExecutor = new SerialExecutor(workers);
    this.memberExecutor = new SerialExecutor(workers);
    nodes.forEach(node -> processExecutors.put(node, new SerialExecutor(workers)));
  }

  @Override
  public List<String> nodes() {
    return nodes;
  }

  /** Returns what can be done to clusters on one or on several machines. */
  static Set<Capability> capabilities(boolean severalMachines) {
    return severalMachines ? OF_SEVERAL_MACHINES : CAPABILITIES;
  }

  @Override
  public List<List<String>> machines() {
    return machines;
  }

  @Override
  public Set<Capability> capabilities() {
    return capabilities;
  }

  @Override
  public CompletionStage<Map<String, String>> leaders() {
    Map<String, CompletableFuture<Map<String, String>>> queries = new LinkedHashMap<>();
    for (String node : nodes) {
      queries.put(
          node, NodeQuery.within(ANSWER_LIMIT, Map.of(), () -> target.leaders(views.get(node))));
    }
    Map<String, CompletableFuture<Boolean>> running = new LinkedHashMap<>();
    for (String node : nodes) {
      running.put(
          node,
          CompletableFuture.supplyAsync(processes.get(node)::runs, workers)
              .exceptionally(engineFailure -> false));
    }
    return Answers.all(queries)
        .thenCombine(
            Answers.all(running),
            (answers, runs) -> {
              Set<String> living = new TreeSet<>(nodes);
              living.removeIf(node -> !runs.get(node));
              return Leaders.combine(living, answers);
            });
  }

  @Override
  public CompletionStage<Evidence> cut(Grudge grudge) {
    return capabilities.contains(Capability.PARTITION)
        ? observed(nodes, linkExecutor.submit(() -> links.cut(grudge)))
        : CompletableFuture.completedFuture(
            Evidence.same(nodes, Status.REFUSED, "the links of these nodes cannot be cut"));
  }

  @Override
  public CompletionStage<Evidence> mend() {
    return cut(new Grudge(Map.of()));
  }

  @Override
  public CompletionStage<Evidence> impair(Impairment impairment) {
    return capabilities.contains(impairment.kind().capability())
        ? observed(impairment.nodes(), linkExecutor.submit(() -> impaired.begin(impairment)))
        : Cluster.super.impair(impairment);
  }

  @Override
  public CompletionStage<Evidence> unimpair(Impairment impairment) {
    return capabilities.contains(impairment.kind().capability())
        ? observed(impairment.nodes(), linkExecutor.submit(() -> impaired.end(impairment)))
        : Cluster.super.unimpair(impairment);
  }

  @Override
  public CompletionStage<Evidence> kill(Set<String> chosen) {
    return each(chosen, NodeContainer::kill);
  }

  @Override
  public CompletionStage<Evidence> shutDown(Set<String> chosen) {
    return each(chosen, NodeContainer::shutDown);
  }

  @Override
  public CompletionStage<Evidence> upgrade(Set<String> chosen) {
    return each(chosen, upgrade::apply);
  }

  @Override
  public CompletionStage<Evidence> leave(Set<String> chosen) {
    return observed(List.copyOf(chosen), memberExecutor.submit(() -> members.leave(chosen)));
  }

  @Override
  public CompletionStage<Evidence> join(Set<String> chosen) {
    // A program that learns late that its node was removed may end while it joins.
    return joinOnce(chosen)
        .thenCompose(
            joined ->
                joined.status() == Status.INSTALLED
                    ? CompletableFuture.completedFuture(joined)
                    : joinOnce(chosen));
  }

  private CompletionStage<Evidence> joinOnce(Set<String> chosen) {
    // A program may have ended when its node was removed. It listens once that is a member.
    CompletionStage<Evidence> started =
        each(
            chosen,
            process ->
                process.hasExited()
                    ? process.start()
                    : new Effect(Status.INSTALLED, "has not exited"));
    return observed(List.copyOf(chosen), memberExecutor.submit(() -> members.join(chosen)))
        .thenCombine(started, (joined, start) -> joined);
  }

  @Override
  public CompletionStage<Evidence> wipe(Set<String> chosen) {
    return disks.isEmpty()
        ? Cluster.super.wipe(chosen)
        : memberExecutor
            .submit(() -> members.wipe(chosen))
            .thenCompose(
                refusal ->
                    refusal.isEmpty()
                        ? each(chosen, deletion::of)
                        : CompletableFuture.completedFuture(
                            Evidence.same(chosen, Status.REFUSED, refusal.get())));
  }

  @Override
  public List<String> programs() {
    return target.programs();
  }

  @Override
  public CompletionStage<Evidence> killProgram(String program, Set<String> chosen) {
    return each(chosen, process -> process.endProgram(program));
  }

  @Override
  public CompletionStage<Evidence> startProgram(String program, Set<String> chosen) {
    return each(chosen, process -> process.startProgram(program));
  }

  @Override
  public CompletionStage<Evidence> start(Set<String> chosen) {
    return each(
        chosen,
        process -> {
          Effect started = process.start();
          return slow.contains(process.node())
              ? started.and(new DiskTrouble(process, disks.get(process.node())).slow())
              : started;
        });
  }

  @Override
  public CompletionStage<Evidence> pause(Set<String> chosen) {
    return each(chosen, NodeContainer::pause);
  }

  @Override
  public CompletionStage<Evidence> resume(Set<String> chosen) {
    return each(chosen, NodeContainer::resume);
  }

  @Override
  public CompletionStage<Evidence> powerOff(Set<String> chosen) {
    return disks.isEmpty()
        ? Cluster.super.powerOff(chosen)
        : each(chosen, process -> process.powerOff(disks.get(process.node())));
  }

  @Override
  public CompletionStage<Evidence> spoil(DiskFault.Kind kind, Set<String> chosen) {
    if (kind == DiskFault.Kind.SLOW && !disks.isEmpty()) {
      slow.addAll(chosen);
    }
    return disks.isEmpty() || !CAPABILITIES.contains(kind.capability())
        ? Cluster.super.spoil(kind, chosen)
        : each(chosen, process -> new DiskTrouble(process, disks.get(process.node())).begin(kind));
  }

  @Override
  public CompletionStage<Evidence> restore(DiskFault.Kind kind, Set<String> chosen) {
    if (kind == DiskFault.Kind.SLOW) {
      slow.removeAll(chosen);
    }
    return disks.isEmpty() || !CAPABILITIES.contains(kind.capability())
        ? Cluster.super.restore(kind, chosen)
        : each(chosen, process -> new DiskTrouble(process, disks.get(process.node())).end(kind));
  }

  @Override
  public CompletionStage<Evidence> skew(Skew skew) {
    return clocks.isEmpty() || skew.kind() != Skew.Kind.WALL
        ? Cluster.super.skew(skew)
        : setClocks(skew, skew.nanos());
  }

  @Override
  public CompletionStage<Evidence> steady(Skew skew) {
    return clocks.isEmpty() || skew.kind() != Skew.Kind.WALL
        ? Cluster.super.steady(skew)
        : setClocks(skew, 0);
  }

  private CompletionStage<Evidence> setClocks(Skew skew, long nanos) {
    return each(
        Set.copyOf(skew.nodes()),
        process -> clocks.get(process.node()).set(nanos, process.isActive()));
  }

  private CompletionStage<Evidence> each(Set<String> chosen, Function<NodeContainer, Effect> verb) {
    Map<String, CompletableFuture<Effect>> pending = new LinkedHashMap<>();
    for (String node : nodes) {
      if (chosen.contains(node)) {
        Supplier<Effect> work = () -> verb.apply(processes.get(node));
        pending.put(
            node, processExecutors.get(node).submit(work).exceptionally(DockerCluster::refused));
      }
    }
    Set<String> unknownNodes = new TreeSet<>(chosen);
    unknownNodes.removeAll(nodes);
    for (String unknownNode : unknownNodes) {
      Effect unknown = new Effect(Status.REFUSED, "no such node in this cluster");
      pending.put(unknownNode, CompletableFuture.completedFuture(unknown));
    }
    return Answers.all(pending).thenApply(Evidence::new);
  }

  private static CompletionStage<Evidence> observed(
      List<String> nodes, CompletableFuture<Evidence> work) {
    return work.exceptionally(
        failure -> {
          Effect effect = refused(failure);
          return Evidence.same(nodes, effect.status(), effect.seen());
        });
  }

  private static Effect refused(Throwable failure) {
    Throwable reason = failure.getCause() == null ? failure : failure.getCause();
    return new Effect(Status.REFUSED, "failed: " + EngineError.of(reason));
  }
}
