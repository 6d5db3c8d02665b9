package dev.ordeal.environments.real;

import dev.ordeal.environments.Answers;
import dev.ordeal.environments.ClusterActions;
import dev.ordeal.environments.Leaders;
import dev.ordeal.environments.LiveMembers;
import dev.ordeal.environments.Threads;
import dev.ordeal.environments.real.RealNode.State;
import dev.ordeal.harness.target.DescribedTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.Impairment;
import dev.ordeal.nemesis.OperatorAction;
import dev.ordeal.nemesis.Skew;
import dev.ordeal.targetapi.log.Log;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Injects faults into real nodes.
 *
 * <p>The actions on each node are made one after the other, and so are changes to links and changes
 * of members. These queues are independent: the nodes of one fault are hit at the same moment, and
 * a node that is slow to start does not delay a heal.
 */
public final class RealCluster implements Cluster, AutoCloseable {
  private static final Log LOG = Log.of(RealCluster.class);

  /** Less than the 3 s for which the nemesis waits, so that a silent node hides no leader. */
  private static final Duration ANSWER = Duration.ofSeconds(2);

  private record Node(NodeParts parts, NodeFaults faults, SerialExecutor queue) {}

  private interface NodeWork {
    Effect on(NodeFaults node) throws IOException, InterruptedException;
  }

  private final Target target;
  private final Map<String, Node> byName = new LinkedHashMap<>();
  private final NodeParts first;
  private final List<List<String>> machines;
  private final Optional<RealLinks> links;
  private final Set<Capability> capabilities;
  private final Function<Throwable, String> explain;
  private final LiveMembers members;
  private final ExecutorService workers =
      Executors.newCachedThreadPool(Threads.daemons("ordeal-faults"));
  private final SerialExecutor linkQueue = new SerialExecutor(workers);
  private final SerialExecutor memberQueue = new SerialExecutor(workers);
  private Optional<ClusterActions> actions = Optional.empty();

  /**
   * Creates a cluster.
   *
   * @param nodes in order
   * @param machines the nodes of each machine
   * @param links empty if they cannot be changed
   * @param explain says in one line why an action failed
   */
  public RealCluster(
      Target target,
      List<NodeParts> nodes,
      List<List<String>> machines,
      Optional<RealLinks> links,
      Set<Capability> capabilities,
      Function<Throwable, String> explain) {
    Optional<DescribedTarget> file = TargetAbilities.of(target).find(DescribedTarget.class);
    for (NodeParts node : nodes) {
      Runnable afterStart = () -> file.ifPresent(each -> each.started(node.view()));
      byName.put(
          node.process().node(),
          new Node(node, new NodeFaults(node, explain, afterStart), new SerialExecutor(workers)));
    }
    this.target = target;
    this.first = nodes.get(0);
    this.machines = List.copyOf(machines);
    this.links = links;
    this.capabilities = Set.copyOf(capabilities);
    this.explain = explain;
    this.members = new LiveMembers(target, nodes(), node -> byName.get(node).parts().view());
  }

  /** Returns what can be done to all nodes that Ordeal launches, and these capabilities. */
  public static Set<Capability> capabilitiesWith(Capability... more) {
    Set<Capability> all =
        EnumSet.of(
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
            Capability.POWER,
            Capability.DISK_SLOW,
            Capability.DISK_FULL,
            Capability.DISK_EIO,
            Capability.WALL_CLOCK);
    all.addAll(List.of(more));
    return Set.copyOf(all);
  }

  @Override
  public List<String> nodes() {
    return List.copyOf(byName.keySet());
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
  public List<String> programs() {
    return target.programs();
  }

  @Override
  public CompletionStage<Map<String, String>> leaders() {
    Map<String, CompletableFuture<State>> states = new LinkedHashMap<>();
    byName.forEach((name, node) ->
        states.put(
            name,
            // Not in the node's queue, where it would wait for a slow start.
            new SerialExecutor(workers)
                .submit(node.parts().process()::state)
                .exceptionally(failure -> State.ENDED)));
    return Answers.all(states).thenCompose(this::askForLeaders);
  }

  private CompletionStage<Map<String, String>> askForLeaders(Map<String, State> states) {
    Set<String> living = new LinkedHashSet<>(nodes());
    living.removeIf(node -> states.get(node) == State.ENDED);
    Map<String, CompletableFuture<Map<String, String>>> answers = new LinkedHashMap<>();
    byName.forEach((name, node) -> {
      if (states.get(name) == State.RUNNING) {
        answers.put(
            name, NodeQuery.within(ANSWER, Map.of(), () -> target.leaders(node.parts().view())));
      }
    });
    return Answers.all(answers).thenApply(beliefs -> Leaders.combine(living, beliefs));
  }

  @Override
  public CompletionStage<Evidence> cut(Grudge grudge) {
    if (links.isEmpty()) {
      return mend();
    }
    Set<String> named = new LinkedHashSet<>(grudge.deaf().keySet());
    grudge.deaf().values().forEach(named::addAll);
    if (links.get().includeClients()) {
      nodes().forEach(node -> named.remove(Grudge.clientsOf(node)));
    }
    return ifKnown(named, () -> queued(linkQueue, nodes(), () -> links.get().cuts().cut(grudge)));
  }

  @Override
  public CompletionStage<Evidence> mend() {
    return links.isEmpty()
        ? refused(nodes(), "the links of these nodes cannot be cut")
        : queued(linkQueue, nodes(), () -> links.get().cuts().mend());
  }

  @Override
  public CompletionStage<Evidence> impair(Impairment impairment) {
    return capabilities.contains(impairment.kind().capability())
        ? queued(linkQueue, impairment.nodes(), () -> impairments().begin(impairment))
        : Cluster.super.impair(impairment);
  }

  @Override
  public CompletionStage<Evidence> unimpair(Impairment impairment) {
    return capabilities.contains(impairment.kind().capability())
        ? queued(linkQueue, impairment.nodes(), () -> impairments().end(impairment))
        : Cluster.super.unimpair(impairment);
  }

  private RealLinks.Impairments impairments() {
    return links.orElseThrow().impairments();
  }

  @Override
  public CompletionStage<Evidence> kill(Set<String> nodes) {
    return each(nodes, NodeFaults::kill);
  }

  @Override
  public CompletionStage<Evidence> shutDown(Set<String> nodes) {
    return each(nodes, NodeFaults::shutDown);
  }

  @Override
  public CompletionStage<Evidence> upgrade(Set<String> nodes) {
    return each(nodes, NodeFaults::upgrade);
  }

  /** Lets it take actions; call it before the first fault. */
  public void allow(ClusterActions possible) {
    actions = Optional.of(possible);
  }

  @Override
  public CompletionStage<Evidence> act(OperatorAction action) {
    return actions.map(possible -> possible.act(action)).orElseGet(() -> Cluster.super.act(action));
  }

  /** Sets a node up after its earlier faults have landed; if {@code anew}, wipes it first. */
  public CompletionStage<Evidence> install(String name, NodeParts.NextVersion next, boolean anew) {
    return each(
        List.of(name),
        node -> {
          Effect effect =
              anew ? node.wipe() : new Effect(Status.INSTALLED, "it has the other version");
          if (effect.status() == Status.INSTALLED) {
            next.install();
          }
          return effect;
        });
  }

  @Override
  public CompletionStage<Evidence> start(Set<String> nodes) {
    return each(nodes, NodeFaults::start);
  }

  @Override
  public CompletionStage<Evidence> pause(Set<String> nodes) {
    return each(nodes, NodeFaults::pause);
  }

  @Override
  public CompletionStage<Evidence> resume(Set<String> nodes) {
    return each(nodes, NodeFaults::resume);
  }

  @Override
  public CompletionStage<Evidence> killProgram(String program, Set<String> nodes) {
    return each(nodes, node -> node.killProgram(program));
  }

  @Override
  public CompletionStage<Evidence> startProgram(String program, Set<String> nodes) {
    return each(nodes, node -> node.startProgram(program));
  }

  @Override
  public CompletionStage<Evidence> leave(Set<String> nodes) {
    return queued(memberQueue, nodes, () -> members.leave(nodes));
  }

  @Override
  public CompletionStage<Evidence> join(Set<String> nodes) {
    // A program that learns late that its node was removed may end while it joins.
    return joinOnce(nodes)
        .thenCompose(joined ->
            joined.status() == Status.INSTALLED
                ? CompletableFuture.completedFuture(joined)
                : joinOnce(nodes));
  }

  private CompletionStage<Evidence> joinOnce(Set<String> nodes) {
    // A program may have ended when its node was removed. It listens once that is a member.
    return each(nodes, NodeFaults::startIfExited)
        .thenCombine(
            queued(memberQueue, nodes, () -> members.join(nodes)), (started, joined) -> joined);
  }

  @Override
  public CompletionStage<Evidence> wipe(Set<String> nodes) {
    if (first.data().isEmpty()) {
      return Cluster.super.wipe(nodes);
    }
    return ifKnown(
        nodes,
        () ->
            memberQueue
                .submit(() -> members.wipe(nodes))
                .exceptionally(failure -> Optional.of(reason(failure)))
                .thenCompose(refusal ->
                    refusal.isEmpty()
                        ? each(nodes, NodeFaults::wipe)
                        : refused(nodes, refusal.get())));
  }

  @Override
  public CompletionStage<Evidence> powerOff(Set<String> nodes) {
    return canFail(Capability.POWER)
        ? each(nodes, NodeFaults::powerOff)
        : Cluster.super.powerOff(nodes);
  }

  @Override
  public CompletionStage<Evidence> spoil(DiskFault.Kind kind, Set<String> nodes) {
    return canFail(kind.capability())
        ? each(nodes, node -> node.spoil(kind))
        : Cluster.super.spoil(kind, nodes);
  }

  @Override
  public CompletionStage<Evidence> restore(DiskFault.Kind kind, Set<String> nodes) {
    return canFail(kind.capability())
        ? each(nodes, node -> node.restore(kind))
        : Cluster.super.restore(kind, nodes);
  }

  private boolean canFail(Capability ofDisks) {
    return first.disk().isPresent() && capabilities.contains(ofDisks);
  }

  @Override
  public CompletionStage<Evidence> skew(Skew skew) {
    return first.clock().isPresent() && skew.kind() == Skew.Kind.WALL
        ? each(skew.nodes(), node -> node.setClock(skew.nanos()))
        : Cluster.super.skew(skew);
  }

  @Override
  public CompletionStage<Evidence> steady(Skew skew) {
    return first.clock().isPresent() && skew.kind() == Skew.Kind.WALL
        ? each(skew.nodes(), node -> node.setClock(0))
        : Cluster.super.steady(skew);
  }

  /** Acts on all these nodes at the same moment. A failure on one does not affect the others. */
  private CompletionStage<Evidence> each(Collection<String> nodes, NodeWork action) {
    return ifKnown(
        nodes,
        () -> {
          Map<String, CompletableFuture<Effect>> effects = new LinkedHashMap<>();
          for (String name : nodes().stream().filter(nodes::contains).toList()) {
            Node node = byName.get(name);
            effects.put(
                name,
                node.queue()
                    .submit(() -> action.on(node.faults()))
                    .exceptionally(failure -> new Effect(Status.REFUSED, reason(failure))));
          }
          return Answers.all(effects).thenApply(Evidence::new);
        });
  }

  private CompletionStage<Evidence> queued(
      SerialExecutor queue, Collection<String> nodes, Callable<Evidence> change) {
    return ifKnown(
        nodes, () -> queue.submit(change).exceptionallyCompose(e -> refused(nodes, reason(e))));
  }

  private CompletionStage<Evidence> ifKnown(
      Collection<String> nodes, Supplier<CompletionStage<Evidence>> injection) {
    List<String> unknown = nodes.stream().filter(node -> !byName.containsKey(node)).toList();
    return unknown.isEmpty()
        ? injection.get()
        : refused(
            nodes, "nothing was changed: the cluster has no node " + String.join(", ", unknown));
  }

  private static CompletionStage<Evidence> refused(Collection<String> nodes, String why) {
    return CompletableFuture.completedFuture(Evidence.same(nodes, Status.REFUSED, why));
  }

  private String reason(Throwable failure) {
    if (workers.isShutdown()) {
      return "the cluster is closed";
    }
    LOG.debug("an action on the cluster failed", failure);
    return "failed: "
        + explain.apply(failure instanceof CompletionException ? failure.getCause() : failure);
  }

  /** Interrupts the current actions; later ones are refused. */
  @Override
  public void close() {
    workers.shutdownNow();
  }
}
