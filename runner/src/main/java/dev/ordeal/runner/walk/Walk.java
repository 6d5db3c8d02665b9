package dev.ordeal.runner.walk;

import dev.ordeal.history.Operation;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Says which steps a trial takes: drawn from a seed while it runs, or listed beforehand. */
public interface Walk {
  /** What a walk knows when it chooses a step. */
  interface Position {
    /** Returns the time since the trial began. */
    long nowNanos();

    /** Returns the nodes that are not taken out. */
    List<String> in();

    /** Returns the kinds of events that the nodes have had, in the order of their first time. */
    List<EventKind> eventKinds();

    /** Returns whether a trap has sprung since the last step began. */
    boolean sprung();

    /** Returns how many writes a round has for each one that it has usually. */
    default int writesPerRound() {
      return 1;
    }

    /** Returns a write of a new value to a register that has one, if the workload allows it. */
    default Optional<Operation> overwrite() {
      return Optional.empty();
    }

    /** Returns whether the cluster has stopped for good within the last step. */
    boolean stalled();

    /**
     * Returns how many events of the given kind these nodes have had; 0 unless they are Java
     * programs.
     */
    long events(List<String> nodes, ProgramEvent.Kind kind);

    /** Returns whether the last step has waited in vain for an answer that was not promised. */
    default boolean unanswered() {
      return false;
    }

    /** An election shows as an fsync, or as a log line if the nodes never call fsync. */
    default ProgramEvent.Kind signOfElection(List<String> nodes) {
      return events(nodes, ProgramEvent.Kind.FSYNC) > 0
          ? ProgramEvent.Kind.FSYNC
          : ProgramEvent.Kind.LOG;
    }

    /** Returns whether a quorum has failed all writes for longer than a failover takes. */
    default boolean refusesWrites() {
      return false;
    }

    /**
     * Returns the steps of the simulator and the system calls of Linux programs so far; 0 on real
     * nodes.
     */
    default long cost() {
      return 0;
    }

    /** Removes all traps. */
    void removeTraps();

    /** Returns the nodes that have the next version. */
    default List<String> upgraded() {
      return List.of();
    }

    /** Returns a node that is being removed or added; it takes an {@code add} to end that. */
    default Optional<String> changing() {
      return Optional.empty();
    }

    /** Returns whether the target takes a second removal while the first is under way. */
    default boolean overlapsRemovals() {
      return false;
    }

    /** Returns whether a node is known to be a member. */
    default boolean isMember(String node) {
      return true;
    }

    /** Returns how many nodes of a group the system needs. */
    default int quorum(int groupSize) {
      return groupSize / 2 + 1;
    }

    /** Returns whether these nodes are a quorum of every group. */
    default boolean hasQuorum(List<String> nodes, List<List<String>> groups) {
      return groups.stream()
          .allMatch(
              group -> group.stream().filter(nodes::contains).count() >= quorum(group.size()));
    }
  }

  /** The steps of one run. */
  interface Steps {
    /** Returns the next step; empty at the end. */
    Optional<WalkStep> next();
  }

  /** Begins a run; each run in the same world gets the same steps. */
  Steps begin(Position position);

  /** Returns whether its traps are guesses: once one has sprung, the others are removed. */
  default boolean guesses() {
    return false;
  }

  /** Returns whether it is to inject any fault. */
  default boolean hasFaults() {
    return true;
  }

  /** Returns whether it makes the clients' operations. If not, the workload's generator does. */
  default boolean drivesClients() {
    return true;
  }

  /** Returns whether its first step starts the stack, so that no start must be awaited before. */
  default boolean interruptsStart() {
    return false;
  }

  /** A walk with these steps. */
  record Listed(List<WalkStep> steps, boolean drivesClients) implements Walk {
    @Override
    public Steps begin(Position position) {
      Iterator<WalkStep> rest = steps.iterator();
      return () -> rest.hasNext() ? Optional.of(rest.next()) : Optional.empty();
    }

    @Override
    public boolean hasFaults() {
      return interruptsStart() || steps.stream().anyMatch(step -> step.fault().isPresent());
    }

    @Override
    public boolean interruptsStart() {
      return !steps.isEmpty() && steps.get(0).startsStack();
    }
  }
}
