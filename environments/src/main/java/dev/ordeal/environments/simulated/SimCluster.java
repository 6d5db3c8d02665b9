package dev.ordeal.environments.simulated;

import dev.ordeal.environments.Leaders;
import dev.ordeal.environments.simulated.machine.MachineCluster;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Evidence;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Injects faults into the simulated world, and observes their actual effect. */
final class SimCluster extends MachineCluster<SimMachine> {
  private static final long ASK_NANOS = 1_000_000;

  private final SimWorld world;
  private final Map<String, SimMachine> machines;
  private final DiskCorruption corruption;
  private final SimMembers members;

  SimCluster(SimWorld world, Network network, Map<String, SimMachine> machines) {
    super(world, network, machines);
    this.world = world;
    this.machines = machines;
    this.corruption = new DiskCorruption(observer(), processes());
    this.members = new SimMembers(observer());
  }

  @Override
  public Set<Capability> capabilities() {
    return supported();
  }

  /**
   * Returns all but faults that need signals, several programs in a node, several machines, or
   * clients that talk to several nodes.
   */
  static Set<Capability> supported() {
    return EnumSet.complementOf(
        EnumSet.of(
            Capability.SHUTDOWN,
            Capability.PROGRAM,
            Capability.MACHINES,
            Capability.RESET,
            Capability.ACTION,
            Capability.PAUSE_THREAD,
            Capability.DISK_OLDER,
            Capability.PARTITION_CLIENTS));
  }

  @Override
  public CompletionStage<Map<String, String>> leaders() {
    CompletableFuture<Map<String, String>> answer = new CompletableFuture<>();
    world.after(
        ASK_NANOS,
        () -> {
          Set<String> living = new TreeSet<>();
          Map<String, Map<String, String>> beliefs = new TreeMap<>();
          machines.forEach((node, machine) -> {
            if (machine.lives()) {
              living.add(node);
            }
            if (machine.runs()) {
              beliefs.put(node, machine.process().leaders());
            }
          });
          answer.complete(Leaders.combine(living, beliefs));
        });
    return answer;
  }

  /** Ends the processes by a kill, since they receive no signals. */
  @Override
  public CompletionStage<Evidence> upgrade(Set<String> nodes) {
    return observer()
        .to(
            nodes,
            () -> {
              observer().chosen(nodes).forEach(SimMachine::upgrade);
              return processes().kill(nodes);
            });
  }

  @Override
  public CompletionStage<Evidence> wipe(Set<String> nodes) {
    return observer().to(nodes, () -> members.wipe(nodes, super::wipe));
  }

  @Override
  public CompletionStage<Evidence> leave(Set<String> nodes) {
    return observer().to(nodes, () -> members.leave(nodes));
  }

  @Override
  public CompletionStage<Evidence> join(Set<String> nodes) {
    return observer().to(nodes, () -> members.join(nodes));
  }

  @Override
  public CompletionStage<Evidence> spoil(DiskFault.Kind kind, Set<String> nodes) {
    return switch (kind) {
      case FLIP -> observer().to(nodes, () -> corruption.flip(nodes));
      case TRUNCATE -> observer().to(nodes, () -> corruption.truncate(nodes));
      case SLOW, FULL, EIO, OLDER -> super.spoil(kind, nodes);
    };
  }

  @Override
  public CompletionStage<Evidence> restore(DiskFault.Kind kind, Set<String> nodes) {
    return switch (kind) {
      case FLIP -> observer().to(nodes, () -> corruption.flipBack(nodes));
      case TRUNCATE ->
          observer().to(nodes, () -> processes().startHalted(nodes, "the lost data stays lost; "));
      case SLOW, FULL, EIO, OLDER -> super.restore(kind, nodes);
    };
  }
}
