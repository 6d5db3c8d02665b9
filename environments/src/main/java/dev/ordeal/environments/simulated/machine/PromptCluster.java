package dev.ordeal.environments.simulated.machine;

import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.Impairment;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The faults of a walk on simulated machines. They take no time, so that one can follow another
 * within a microsecond: their evidence is the state of the simulation, not a measurement.
 */
record PromptCluster(
    MachineCluster<?> cluster, MachineObserver<? extends Machine> observer, MachineNetwork network)
    implements Cluster {
  @Override
  public List<String> nodes() {
    return cluster.nodes();
  }

  @Override
  public Set<Capability> capabilities() {
    return cluster.capabilities();
  }

  @Override
  public CompletionStage<Map<String, String>> leaders() {
    return cluster.leaders();
  }

  @Override
  public CompletionStage<Evidence> cut(Grudge grudge) {
    network.cut(grudge);
    return links(grudge);
  }

  @Override
  public CompletionStage<Evidence> mend() {
    network.mend();
    return links(new Grudge(Collections.emptyMap()));
  }

  private CompletionStage<Evidence> links(Grudge intended) {
    return act(
        nodes(),
        machine -> "it hears " + heard(machine.name(), network::reaches),
        machine ->
            heard(machine.name(), network::reaches)
                .equals(heard(machine.name(), intended::reaches)));
  }

  private String heard(String node, LinkProbe.LinkFilter reaches) {
    List<String> senders =
        nodes().stream()
            .filter(from -> !from.equals(node) && reaches.includes(from, node))
            .toList();
    return senders.isEmpty() ? "nobody" : String.join(" ", senders);
  }

  @Override
  public CompletionStage<Evidence> kill(Set<String> nodes) {
    return act(nodes, ProcessFaults::kill, machine -> !machine.lives());
  }

  @Override
  public CompletionStage<Evidence> powerOff(Set<String> nodes) {
    return act(nodes, machine -> "the power is off; " + machine.powerOff(), each -> !each.lives());
  }

  @Override
  public CompletionStage<Evidence> start(Set<String> nodes) {
    observer.chosen(nodes).forEach(Machine::start);
    return act(nodes, machine -> "process " + machine.starts() + " has begun", Machine::lives);
  }

  @Override
  public CompletionStage<Evidence> pause(Set<String> nodes) {
    observer.chosen(nodes).stream().filter(Machine::lives).forEach(Machine::pause);
    return act(nodes, machine -> "nothing runs", machine -> !machine.runs());
  }

  @Override
  public CompletionStage<Evidence> resume(Set<String> nodes) {
    observer.chosen(nodes).stream().filter(Machine::lives).forEach(Machine::resume);
    return act(nodes, machine -> "it is not paused", machine -> machine.runs() == machine.lives());
  }

  @Override
  public CompletionStage<Evidence> impair(Impairment impairment) {
    network.impair(impairment);
    return act(impairment.nodes(), machine -> "its links are slow", each -> !network.isWhole());
  }

  @Override
  public CompletionStage<Evidence> unimpair(Impairment impairment) {
    long before = network.addedNanosMax();
    network.end(impairment);
    return act(
        impairment.nodes(),
        machine -> "its links are fast",
        each -> network.addedNanosMax() == 0 || network.addedNanosMax() < before);
  }

  @Override
  public CompletionStage<Evidence> slowDisks(Duration fsync, Set<String> nodes) {
    return unmet(
        nodes,
        disk -> disk.setSlow(fsync.toNanos(), fsync.toNanos()),
        "each fsync takes " + fsync.toMillis() + " ms");
  }

  @Override
  public CompletionStage<Evidence> restore(DiskFault.Kind kind, Set<String> nodes) {
    return switch (kind) {
      case SLOW -> onDisks(nodes, disk -> disk.setSlow(0, 0), "as fast as before");
      case FULL -> onDisks(nodes, disk -> disk.setFull(false), "it has space again");
      case EIO -> onDisks(nodes, disk -> disk.setFailing(false), "fsync works again");
      case FLIP, TRUNCATE, OLDER -> cluster.restore(kind, nodes);
    };
  }

  @Override
  public CompletionStage<Evidence> spoil(DiskFault.Kind kind, Set<String> nodes) {
    return switch (kind) {
      case FULL -> unmet(nodes, disk -> disk.setFull(true), "no space from now on");
      case EIO -> unmet(nodes, disk -> disk.setFailing(true), "the next fsync fails");
      case SLOW, FLIP, TRUNCATE, OLDER -> cluster.spoil(kind, nodes);
    };
  }

  /** Only {@link MachineCluster#effectSoFar} can tell whether a call meets the fault. */
  private CompletionStage<Evidence> unmet(
      Set<String> nodes, Consumer<MachineDisk> change, String words) {
    observer.chosen(nodes).forEach(machine -> change.accept(machine.faultyDisk()));
    return CompletableFuture.completedFuture(
        Evidence.same(nodes, Status.UNOBSERVED, words + ", but no call has met that yet"));
  }

  private CompletionStage<Evidence> onDisks(
      Set<String> nodes, Consumer<MachineDisk> change, String words) {
    observer.chosen(nodes).forEach(machine -> change.accept(machine.faultyDisk()));
    return CompletableFuture.completedFuture(Evidence.same(nodes, Status.INSTALLED, words));
  }

  private CompletionStage<Evidence> act(
      Collection<String> nodes, Function<Machine, String> action, Predicate<Machine> worked) {
    return CompletableFuture.completedFuture(
        observer.evidence(
            nodes,
            machine -> {
              String words = action.apply(machine);
              return worked.test(machine)
                  ? new Effect(Status.INSTALLED, words)
                  : new Effect(Status.REFUSED, "no effect");
            }));
  }
}
