package dev.ordeal.recovery.check;

import dev.ordeal.environments.Containers;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.Observation.Exit.Kind;
import dev.ordeal.report.secret.Secrets;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Notices the services of a stack that crash or stay down. */
final class ServiceExits {
  private final Containers containers;
  private List<Containers.Status> before;

  /**
   * Whether each container should run: a node, or another one that ran when the tests first passed.
   */
  private final BitSet watched = new BitSet();

  ServiceExits(Containers containers) {
    this.containers = containers;
    before = containers.statuses();
    for (int i = 0; i < before.size(); i++) {
      watched.set(i, containers.containers().get(i).node().isPresent());
    }
  }

  /** Watches all services that run now, and returns how long each has run, less a wait. */
  Map<String, Long> watchRunning(long waitedNanos) {
    Map<String, Long> upNanos = new TreeMap<>();
    for (int i = 0; i < before.size(); i++) {
      if (before.get(i).life() == Containers.Life.RUNNING) {
        watched.set(i);
        upNanos.merge(
            before.get(i).service(), Math.max(0, before.get(i).upNanos() - waitedNanos), Math::max);
      }
    }
    return upNanos;
  }

  /** Returns the services that are down, or have crashed since the last call. */
  List<Observation.Exit> look() {
    List<Containers.Status> earlier = before;
    before = containers.statuses();
    return watched.stream()
        .boxed()
        .flatMap(i -> exit(earlier.get(i), before.get(i)).stream())
        .distinct()
        .toList();
  }

  /** Some workers exit with 0 now and then, and rely on their restart policy. */
  private static Optional<Observation.Exit> exit(Containers.Status earlier, Containers.Status now) {
    boolean staysDown = now.life() == Containers.Life.STOPPED;
    boolean hasCrashed =
        now.crashes().size() > earlier.crashes().size()
            || (now.life() != Containers.Life.RUNNING && now.exitCode() != 0);
    String how =
        hasCrashed && !now.crashes().isEmpty()
            ? Secrets.masked(now.crashes().get(now.crashes().size() - 1))
            : "exit code " + now.exitCode();
    if (!staysDown && !hasCrashed) {
      return now.unready().map(why -> new Observation.Exit(now.service(), why, Kind.UNREADY));
    }
    Kind ofStopped = hasCrashed ? Kind.DOWN_AFTER_CRASH : Kind.FINISHED;
    return Optional.of(
        new Observation.Exit(now.service(), how, staysDown ? ofStopped : Kind.CRASHED));
  }
}
