package dev.ordeal.environments.simulated.machine;

import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Makes disks slow, full or unable to force, and observes the effect on processes. */
final class DiskFaults<M extends Machine> {
  private static final double MILLIS = 1_000_000;

  /** Long enough for a serving node to write something. */
  private static final long WATCH_NANOS = 3_000_000_000L;

  private final MachineObserver<M> observer;
  private final ProcessFaults<M> processes;

  DiskFaults(MachineObserver<M> observer, ProcessFaults<M> processes) {
    this.observer = observer;
    this.processes = processes;
  }

  CompletionStage<Evidence> spoil(DiskFault.Kind kind, Set<String> nodes) {
    return switch (kind) {
      case SLOW -> slow(nodes, MachineDisk.SLOW_NANOS_MIN, MachineDisk.SLOW_NANOS_MAX);
      case FULL -> fill(nodes);
      case EIO -> failForces(nodes);
      case FLIP, TRUNCATE, OLDER -> throw new IllegalArgumentException(kind.word());
    };
  }

  CompletionStage<Evidence> restore(DiskFault.Kind kind, Set<String> nodes) {
    return switch (kind) {
      case SLOW -> setSlow(nodes, 0, 0, DiskFaults::fast);
      case FULL -> {
        observer.chosen(nodes).forEach(machine -> machine.faultyDisk().setFull(false));
        yield processes.startHalted(nodes, "it has space again; ");
      }
      case EIO -> {
        observer.chosen(nodes).forEach(machine -> machine.faultyDisk().setFailing(false));
        yield processes.startHalted(nodes, "fsync works again; ");
      }
      case FLIP, TRUNCATE, OLDER -> throw new IllegalArgumentException(kind.word());
    };
  }

  Optional<Evidence> effectSoFar(DiskFault.Kind kind, List<String> nodes) {
    return switch (kind) {
      case SLOW -> Optional.of(observer.evidence(nodes, machine -> slow(machine, 0)));
      case FULL -> Optional.of(observer.evidence(nodes, DiskFaults::full));
      case EIO -> Optional.of(observer.evidence(nodes, DiskFaults::failed));
      case FLIP, TRUNCATE, OLDER -> Optional.empty();
    };
  }

  CompletionStage<Evidence> slow(Set<String> nodes, long nanosMin, long nanosMax) {
    return setSlow(nodes, nanosMin, nanosMax, machine -> slow(machine, nanosMin));
  }

  private CompletionStage<Evidence> setSlow(
      Set<String> nodes, long nanosMin, long nanosMax, Function<M, Effect> observation) {
    List<M> machines = observer.chosen(nodes);
    machines.forEach(machine -> machine.faultyDisk().setSlow(nanosMin, nanosMax));
    return observer.once(
        () -> machines.stream().allMatch(each -> !each.runs() || each.faultyDisk().forces() > 0),
        WATCH_NANOS,
        nodes,
        observation);
  }

  private static Effect slow(Machine machine, long nanosMin) {
    MachineDisk disk = machine.faultyDisk();
    if (disk.forces() == 0) {
      return new Effect(Status.UNOBSERVED, "slow from now on, but no fsync was tried");
    }
    return new Effect(
        disk.fastestNanos() >= nanosMin ? Status.INSTALLED : Status.REFUSED, times(disk));
  }

  private static Effect fast(Machine machine) {
    MachineDisk disk = machine.faultyDisk();
    if (disk.forces() == 0) {
      return new Effect(
          machine.runs() ? Status.UNOBSERVED : Status.INSTALLED,
          "as fast as before, but no fsync was tried");
    }
    return new Effect(
        disk.fastestNanos() < MachineDisk.SLOW_NANOS_MIN ? Status.INSTALLED : Status.REFUSED,
        times(disk));
  }

  private static String times(MachineDisk disk) {
    return String.format(
        Locale.ROOT,
        "%d fsyncs took %.1f to %.1f ms",
        disk.forces(),
        disk.fastestNanos() / MILLIS,
        disk.slowestNanos() / MILLIS);
  }

  private CompletionStage<Evidence> fill(Set<String> nodes) {
    List<M> machines = observer.chosen(nodes);
    machines.forEach(machine -> machine.faultyDisk().setFull(true));
    return observer.once(
        () -> machines.stream().allMatch(each -> !each.runs()),
        WATCH_NANOS,
        nodes,
        DiskFaults::full);
  }

  private CompletionStage<Evidence> failForces(Set<String> nodes) {
    List<M> machines = observer.chosen(nodes);
    machines.forEach(machine -> machine.faultyDisk().setFailing(true));
    return observer.once(
        () -> machines.stream().allMatch(each -> !each.runs() || each.faultyDisk().failures() > 0),
        WATCH_NANOS,
        nodes,
        DiskFaults::failed);
  }

  private static Effect failed(Machine machine) {
    return machine.faultyDisk().failures() > 0
        ? new Effect(Status.INSTALLED, "an fsync failed; " + processState(machine))
        : new Effect(
            Status.UNOBSERVED,
            "the next fsync fails, but none was tried; " + processState(machine));
  }

  private static String processState(Machine machine) {
    return machine.lives()
        ? "process " + machine.starts() + " still runs"
        : "the process exited: " + machine.lastWords();
  }

  private static Effect full(Machine machine) {
    long refusals = machine.faultyDisk().refusals();
    return refusals > 0
        ? new Effect(
            Status.INSTALLED, refusals + " appends found no space; " + processState(machine))
        : new Effect(
            Status.UNOBSERVED,
            "no space from now on, but nothing was appended; " + processState(machine));
  }
}
