package dev.ordeal.harness.environment.local;

import dev.ordeal.harness.environment.Answers;
import dev.ordeal.harness.environment.Leaders;
import dev.ordeal.harness.environment.LiveMembers;
import dev.ordeal.harness.environment.NodeClock;
import dev.ordeal.harness.environment.local.link.Direction;
import dev.ordeal.harness.environment.local.link.LinkNetwork;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.Impairment;
import dev.ordeal.nemesis.Skew;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Injects faults into a cluster of local processes, one after the other, in a single thread. */
final class LocalCluster implements Cluster, AutoCloseable {
  static final Set<Capability> CAPABILITIES =
      Set.of(
          Capability.PARTITION,
          Capability.PARTITION_CLIENTS,
          Capability.KILL,
          Capability.SHUTDOWN,
          Capability.PROGRAM,
          Capability.UPGRADE,
          Capability.LEAVE,
          Capability.WIPE,
          Capability.PAUSE,
          Capability.DELAY,
          Capability.CORRUPT,
          Capability.POWER,
          Capability.DISK_SLOW,
          Capability.DISK_FULL,
          Capability.DISK_EIO,
          Capability.WALL_CLOCK);

  private static final Logger LOG = LoggerFactory.getLogger(LocalCluster.class);
  private static final String CLOSED = "the cluster is closed";
  private static final Duration START = Duration.ofSeconds(15);

  /** How long a process may take to end in order, as with Docker. */
  private static final Duration END = Duration.ofSeconds(10);

  /** How long a restart waits for a node to be ready if no other fault is in force. */
  private static final Duration READY = Duration.ofSeconds(5);

  private static final Duration READY_AMID_FAULTS = Duration.ofMillis(500);

  private final List<String> programs;
  private final Map<String, NodeProcess> processes;
  private final Optional<LocalDisks> disks;
  private final Map<String, NodeClock> clocks;
  private final ClientLinks clients;
  private final LiveMembers members;
  private final NodeStarter starter;
  private final Partition partition;
  private final LinkImpairments impairments;
  private final ExecutorService worker;
  private volatile boolean closed;

  LocalCluster(
      String name,
      List<String> programs,
      Map<String, NodeProcess> processes,
      Optional<LocalDisks> disks,
      Map<String, NodeClock> clocks,
      LinkNetwork links,
      ClientLinks clients,
      NodeStarter starter) {
    this.programs = List.copyOf(programs);
    this.processes = processes;
    this.disks = disks;
    this.clocks = clocks;
    this.clients = clients;
    this.members = clients.members();
    this.starter = starter;
    this.partition = new Partition(links, processes);
    this.impairments = new LinkImpairments(links, processes);
    this.worker =
        Executors.newSingleThreadExecutor(
            task -> {
              Thread thread = new Thread(task, "ordeal-verbs-" + name);
              thread.setDaemon(true);
              return thread;
            });
  }

  @Override
  public List<String> nodes() {
    return List.copyOf(processes.keySet());
  }

  @Override
  public Set<Capability> capabilities() {
    return CAPABILITIES;
  }

  @Override
  public CompletionStage<Map<String, String>> leaders() {
    Set<String> living = new LinkedHashSet<>();
    Map<String, CompletableFuture<Map<String, String>>> answers = new LinkedHashMap<>();
    processes.forEach(
        (node, process) -> {
          if (process.lives()) {
            living.add(node);
          }
          if (process.runs()) {
            answers.put(node, clients.leaders(node));
          }
        });
    return Answers.all(answers).thenApply(beliefs -> Leaders.combine(living, beliefs));
  }

  @Override
  public CompletionStage<Evidence> cut(Grudge grudge) {
    Set<Direction> directions = new LinkedHashSet<>();
    grudge
        .deaf()
        .forEach((to, senders) -> senders.forEach(from -> directions.add(new Direction(from, to))));
    Set<String> named = new LinkedHashSet<>();
    directions.forEach(direction -> named.addAll(List.of(direction.from(), direction.to())));
    nodes().forEach(node -> named.remove(Grudge.clientsOf(node)));
    // Clients that cannot send to a node do not receive from it either.
    directions.addAll(
        directions.stream()
            .filter(direction -> Grudge.isClients(direction.from()))
            .map(Direction::opposite)
            .toList());
    return inject(named, () -> partition.change(directions, List.of()));
  }

  @Override
  public CompletionStage<Evidence> mend() {
    List<Direction> all = new ArrayList<>();
    for (String to : processes.keySet()) {
      for (String from : processes.keySet()) {
        if (!from.equals(to)) {
          all.add(new Direction(from, to));
        }
      }
    }
    return inject(nodes(), () -> partition.change(Set.of(), all));
  }

  @Override
  public CompletionStage<Evidence> impair(Impairment impairment) {
    return CAPABILITIES.contains(impairment.kind().capability())
        ? inject(impairment.nodes(), () -> impairments.begin(impairment))
        : Cluster.super.impair(impairment);
  }

  @Override
  public CompletionStage<Evidence> unimpair(Impairment impairment) {
    return CAPABILITIES.contains(impairment.kind().capability())
        ? inject(impairment.nodes(), () -> impairments.end(impairment))
        : Cluster.super.unimpair(impairment);
  }

  @Override
  public CompletionStage<Evidence> kill(Set<String> nodes) {
    return inject(
        nodes,
        () -> {
          Map<String, Effect> effects = new LinkedHashMap<>();
          List<NodeProcess> chosen = chosen(nodes);
          chosen.forEach(NodeProcess::kill);
          for (NodeProcess process : chosen) {
            effects.put(process.node(), process.awaitGone());
          }
          return effects;
        });
  }

  @Override
  public CompletionStage<Evidence> shutDown(Set<String> nodes) {
    return inject(nodes, () -> end(chosen(nodes)));
  }

  @Override
  public CompletionStage<Evidence> upgrade(Set<String> nodes) {
    return inject(
        nodes,
        () -> {
          for (NodeProcess process : chosen(nodes)) {
            process.upgrade();
          }
          return end(chosen(nodes));
        });
  }

  @Override
  public CompletionStage<Evidence> leave(Set<String> nodes) {
    return inject(nodes, () -> members.leave(nodes).effects());
  }

  @Override
  public CompletionStage<Evidence> join(Set<String> nodes) {
    return inject(
        nodes,
        () -> {
          Evidence joined = joinOnce(nodes);
          // A program that learns late that its node was removed may end while it joins.
          return (joined.status() == Status.INSTALLED ? joined : joinOnce(nodes)).effects();
        });
  }

  private Evidence joinOnce(Set<String> nodes) throws IOException, InterruptedException {
    // A program may have ended when its node was removed. It listens once that is a member.
    starter.start(
        chosen(nodes).stream().filter(NodeProcess::exitedByItself).toList(), Duration.ZERO);
    return members.join(nodes);
  }

  @Override
  public CompletionStage<Evidence> wipe(Set<String> nodes) {
    return inject(
        nodes,
        () -> {
          Optional<String> loss = members.wipe(nodes);
          if (loss.isPresent()) {
            return Evidence.same(nodes, Status.REFUSED, loss.get()).effects();
          }
          chosen(nodes).forEach(NodeProcess::kill);
          return each(nodes, NodeProcess::eraseData);
        });
  }

  private static Map<String, Effect> end(List<NodeProcess> chosen)
      throws IOException, InterruptedException {
    for (NodeProcess process : chosen) {
      process.askToEnd();
    }
    long deadline = System.nanoTime() + END.toNanos();
    Map<String, Effect> effects = new LinkedHashMap<>();
    for (NodeProcess process : chosen) {
      effects.put(process.node(), process.awaitEnd(deadline));
    }
    return effects;
  }

  @Override
  public List<String> programs() {
    return programs;
  }

  @Override
  public CompletionStage<Evidence> killProgram(String program, Set<String> nodes) {
    return inject(nodes, () -> each(nodes, process -> process.endProgram(program)));
  }

  @Override
  public CompletionStage<Evidence> startProgram(String program, Set<String> nodes) {
    return inject(nodes, () -> each(nodes, process -> process.startProgram(program)));
  }

  private interface Verb {
    Effect of(NodeProcess process) throws IOException, InterruptedException;
  }

  private Map<String, Effect> each(Collection<String> nodes, Verb verb)
      throws IOException, InterruptedException {
    Map<String, Effect> effects = new LinkedHashMap<>();
    for (NodeProcess process : chosen(nodes)) {
      effects.put(process.node(), verb.of(process));
    }
    return effects;
  }

  @Override
  public CompletionStage<Evidence> powerOff(Set<String> nodes) {
    return disks.isEmpty()
        ? Cluster.super.powerOff(nodes)
        : inject(nodes, () -> new PowerFailure(disks.get()).of(chosen(nodes)));
  }

  @Override
  public CompletionStage<Evidence> spoil(DiskFault.Kind kind, Set<String> nodes) {
    return disks.isEmpty() || !CAPABILITIES.contains(kind.capability())
        ? Cluster.super.spoil(kind, nodes)
        : inject(nodes, () -> new DiskTrouble(disks.get(), starter).begin(kind, chosen(nodes)));
  }

  @Override
  public CompletionStage<Evidence> restore(DiskFault.Kind kind, Set<String> nodes) {
    return disks.isEmpty() || !CAPABILITIES.contains(kind.capability())
        ? Cluster.super.restore(kind, nodes)
        : inject(
            nodes,
            () -> {
              List<NodeProcess> chosen = chosen(nodes);
              return new DiskTrouble(disks.get(), starter)
                  .end(kind, chosen, START, readiness(chosen));
            });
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
    return inject(
        skew.nodes(),
        () -> each(skew.nodes(), process -> clocks.get(process.node()).set(nanos, process.runs())));
  }

  @Override
  public CompletionStage<Evidence> start(Set<String> nodes) {
    return inject(
        nodes,
        () -> {
          List<NodeProcess> chosen = chosen(nodes);
          Map<String, Effect> effects = new LinkedHashMap<>();
          List<NodeProcess> paused = new ArrayList<>(chosen);
          paused.removeIf(process -> !process.lives() || process.runs());
          for (NodeProcess process : paused) {
            effects.put(
                process.node(),
                new Effect(Status.REFUSED, "the process is paused: resume it instead"));
          }
          chosen.removeAll(paused);
          effects.putAll(starter.restart(chosen, START, readiness(chosen)));
          return effects;
        });
  }

  private Duration readiness(List<NodeProcess> starting) {
    boolean undisturbed =
        partition.isWhole()
            && impairments.isNone()
            && processes.values().stream()
                .allMatch(process -> process.runs() || starting.contains(process));
    return undisturbed ? READY : READY_AMID_FAULTS;
  }

  @Override
  public CompletionStage<Evidence> pause(Set<String> nodes) {
    return inject(nodes, () -> ProcessPause.begin(chosen(nodes)));
  }

  @Override
  public CompletionStage<Evidence> resume(Set<String> nodes) {
    return inject(nodes, () -> ProcessPause.end(chosen(nodes)));
  }

  private List<NodeProcess> chosen(Collection<String> nodes) {
    List<NodeProcess> chosen = new ArrayList<>();
    for (Map.Entry<String, NodeProcess> entry : processes.entrySet()) {
      if (nodes.contains(entry.getKey())) {
        chosen.add(entry.getValue());
      }
    }
    return chosen;
  }

  private interface Action {
    Map<String, Effect> run() throws IOException, InterruptedException;
  }

  private CompletionStage<Evidence> inject(Collection<String> nodes, Action action) {
    List<String> unknown = nodes.stream().filter(node -> !processes.containsKey(node)).toList();
    if (!unknown.isEmpty()) {
      return CompletableFuture.completedFuture(
          Evidence.same(
              nodes,
              Status.REFUSED,
              "nothing was changed: the cluster has no node " + String.join(", ", unknown)));
    }
    try {
      return CompletableFuture.supplyAsync(() -> evidence(nodes, action), worker);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.completedFuture(Evidence.same(nodes, Status.REFUSED, CLOSED));
    }
  }

  private Evidence evidence(Collection<String> nodes, Action action) {
    if (closed) {
      return Evidence.same(nodes, Status.REFUSED, CLOSED);
    }
    try {
      return new Evidence(action.run());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Evidence.same(nodes, Status.REFUSED, "interrupted: the cluster is being closed");
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot inject a fault into {}", nodes, e);
      return Evidence.same(nodes, Status.REFUSED, String.valueOf(e.getMessage()));
    }
  }

  /** Interrupts the current action; later ones are refused. */
  @Override
  public void close() {
    closed = true;
    // Run waiting actions here, so that their stages complete; each finds the cluster closed.
    worker.shutdownNow().forEach(Runnable::run);
  }
}
