package dev.ordeal.environments.simulated.machine;

import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.Impairment;
import dev.ordeal.nemesis.Skew;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** A cluster of simulated machines: injects the faults that all kinds of machines have. */
public abstract class MachineCluster<M extends Machine> implements Cluster {
  private final Map<String, M> machines;
  private final MachineObserver<M> observer;
  private final MachineNetwork network;
  private final LinkFaults links;
  private final ProcessFaults<M> processes;
  private final ClockFaults clocks;
  private final DiskFaults<M> disks;

  /**
   * Creates a cluster.
   *
   * @param machines by the names of their nodes, in order; more may be added later
   */
  protected MachineCluster(MachineWorld world, MachineNetwork network, Map<String, M> machines) {
    this.machines = machines;
    this.observer = new MachineObserver<>(world, machines);
    this.network = network;
    this.links = new LinkFaults(world, network, machines.keySet());
    this.processes = new ProcessFaults<>(observer, network);
    this.clocks = new ClockFaults(world, observer);
    this.disks = new DiskFaults<>(observer, processes);
  }

  /** Returns the same cluster with faults that take no time; only for virtual time. */
  public final Cluster prompt() {
    return new PromptCluster(this, observer, network);
  }

  /**
   * Returns which calls have met a fault of disks or threads that is in force; empty for any other
   * fault.
   */
  public Optional<Evidence> effectSoFar(FaultInjection fault, List<String> nodes) {
    return Stream.of(DiskFault.Kind.values())
        .filter(kind ->
            fault.family().equals(DiskFault.FAMILY)
                && kind.word().equals(fault.details().get("kind")))
        .findFirst()
        .flatMap(kind -> disks.effectSoFar(kind, nodes));
  }

  /** Returns what observes the machines after a fault. */
  protected final MachineObserver<M> observer() {
    return observer;
  }

  /** Returns what kills and starts processes. */
  protected final ProcessFaults<M> processes() {
    return processes;
  }

  @Override
  public final List<String> nodes() {
    return List.copyOf(machines.keySet());
  }

  @Override
  public CompletionStage<Evidence> cut(Grudge grudge) {
    Set<String> named = new TreeSet<>();
    grudge
        .deaf()
        .forEach((node, senders) -> {
          named.add(node);
          named.addAll(senders);
        });
    return observer.to(named, () -> links.cut(grudge, named));
  }

  @Override
  public CompletionStage<Evidence> mend() {
    return links.mend();
  }

  @Override
  public CompletionStage<Evidence> impair(Impairment impairment) {
    return capabilities().contains(impairment.kind().capability())
        ? observer.to(impairment.nodes(), () -> links.impair(impairment))
        : Cluster.super.impair(impairment);
  }

  @Override
  public CompletionStage<Evidence> unimpair(Impairment impairment) {
    return capabilities().contains(impairment.kind().capability())
        ? observer.to(impairment.nodes(), () -> links.unimpair(impairment))
        : Cluster.super.unimpair(impairment);
  }

  @Override
  public CompletionStage<Evidence> kill(Set<String> nodes) {
    return observer.to(nodes, () -> processes.kill(nodes));
  }

  @Override
  public CompletionStage<Evidence> powerOff(Set<String> nodes) {
    return observer.to(nodes, () -> processes.powerOff(nodes));
  }

  @Override
  public CompletionStage<Evidence> wipe(Set<String> nodes) {
    return observer.to(nodes, () -> processes.wipe(nodes));
  }

  @Override
  public CompletionStage<Evidence> start(Set<String> nodes) {
    return observer.to(nodes, () -> processes.start(nodes));
  }

  @Override
  public CompletionStage<Evidence> pause(Set<String> nodes) {
    return observer.to(nodes, () -> processes.pause(nodes));
  }

  @Override
  public CompletionStage<Evidence> resume(Set<String> nodes) {
    return observer.to(nodes, () -> processes.resume(nodes));
  }

  @Override
  public CompletionStage<Evidence> spoil(DiskFault.Kind kind, Set<String> nodes) {
    return capabilities().contains(kind.capability())
        ? observer.to(nodes, () -> disks.spoil(kind, nodes))
        : Cluster.super.spoil(kind, nodes);
  }

  @Override
  public CompletionStage<Evidence> slowDisks(Duration fsync, Set<String> nodes) {
    return capabilities().contains(Capability.DISK_SLOW)
        ? observer.to(nodes, () -> disks.slow(nodes, fsync.toNanos(), fsync.toNanos()))
        : Cluster.super.slowDisks(fsync, nodes);
  }

  @Override
  public CompletionStage<Evidence> restore(DiskFault.Kind kind, Set<String> nodes) {
    return capabilities().contains(kind.capability())
        ? observer.to(nodes, () -> disks.restore(kind, nodes))
        : Cluster.super.restore(kind, nodes);
  }

  @Override
  public CompletionStage<Evidence> skew(Skew skew) {
    return observer.to(skew.nodes(), () -> clocks.skew(skew));
  }

  @Override
  public CompletionStage<Evidence> steady(Skew skew) {
    return observer.to(skew.nodes(), () -> clocks.steady(skew));
  }
}
