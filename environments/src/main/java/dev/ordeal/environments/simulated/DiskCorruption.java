package dev.ordeal.environments.simulated;

import dev.ordeal.environments.simulated.machine.MachineObserver;
import dev.ordeal.environments.simulated.machine.ProcessFaults;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Corrupts durable data, on one node at a time: kills the process, changes the data, and restarts
 * the process to observe its reaction.
 */
final class DiskCorruption {
  private static final long START_NANOS = 15_000_000_000L;

  /** The size of a few log entries. */
  private static final int TAIL_BYTES_MAX = 4096;

  private static final String ONE_AT_A_TIME =
      "one bit on one node at a time: a majority must keep its data";

  private final MachineObserver<SimMachine> observer;
  private final ProcessFaults<SimMachine> processes;
  private SimMachine corrupted;
  private BitPosition flipped;

  DiskCorruption(MachineObserver<SimMachine> observer, ProcessFaults<SimMachine> processes) {
    this.observer = observer;
    this.processes = processes;
  }

  /** Flips a bit on one node, unless one is flipped already. */
  CompletionStage<Evidence> flip(Set<String> nodes) {
    List<SimMachine> machines = observer.chosen(nodes);
    if (machines.size() != 1 || flipped != null) {
      return refuse(nodes, ONE_AT_A_TIME);
    }
    SimMachine machine = machines.get(0);
    BitPosition position = machine.disk().randomDurableBit();
    kill(machine, "to flip a bit of its data");
    if (position == null || !machine.disk().flip(position)) {
      machine.start();
      return refuse(nodes, "nothing durable is stored");
    }
    corrupted = machine;
    flipped = position;
    return restart(
        machine,
        nodes,
        () ->
            machine.hasHalted()
                ? new Effect(
                    Status.INSTALLED,
                    "%s is flipped; process %s exited: %s"
                        .formatted(position, machine.starts(), machine.lastWords()))
                : new Effect(Status.PARTLY, position + " is flipped, but " + survival(machine)));
  }

  /** Says how the process can run on a damaged disk. */
  private String survival(SimMachine machine) {
    return machine.disk().hasFileOf(flipped)
        ? "its process runs on all the same"
        : "its process no longer needed that file and deleted it";
  }

  /** Flips the bit back while the process is down, which no real operator could do. */
  CompletionStage<Evidence> flipBack(Set<String> nodes) {
    if (flipped == null || !nodes.contains(corrupted.name())) {
      return processes.startHalted(nodes, "no bit was flipped; ");
    }
    boolean wasStarted = corrupted.lives() || corrupted.hasHalted();
    kill(corrupted, "to flip the bit back");
    boolean back = corrupted.disk().flip(flipped);
    String words = flipped + (back ? " is flipped back; " : " is gone with its file; ");
    flipped = null;
    return processes.start(wasStarted ? List.of(corrupted) : List.of(), nodes, words);
  }

  /** Removes the last durable bytes of one node. */
  CompletionStage<Evidence> truncate(Set<String> nodes) {
    List<SimMachine> machines = observer.chosen(nodes);
    if (machines.size() != 1) {
      return refuse(nodes, "one node at a time");
    }
    SimMachine machine = machines.get(0);
    kill(machine, "to truncate its data");
    String lost = machine.disk().loseTail(TAIL_BYTES_MAX);
    if (lost == null) {
      machine.start();
      return refuse(nodes, "nothing durable is stored");
    }
    return restart(
        machine,
        nodes,
        () ->
            new Effect(
                Status.INSTALLED,
                lost
                    + " are gone; process "
                    + machine.starts()
                    + (machine.hasHalted() ? " exited: " + machine.lastWords() : " goes on")));
  }

  private static void kill(SimMachine machine, String why) {
    if (machine.lives()) {
      machine.kill("it is killed, " + why);
    }
  }

  private interface Observation {
    Effect effect();
  }

  private CompletionStage<Evidence> restart(
      SimMachine machine, Set<String> nodes, Observation observation) {
    machine.start();
    return observer.once(
        () -> machine.hasHalted() || machine.isListening(),
        START_NANOS,
        nodes,
        each -> observation.effect());
  }

  private CompletionStage<Evidence> refuse(Set<String> nodes, String why) {
    return observer.later(0, nodes, machine -> new Effect(Status.REFUSED, why));
  }
}
