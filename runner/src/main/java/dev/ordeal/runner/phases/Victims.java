package dev.ordeal.runner.phases;

import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.FaultContext;
import dev.ordeal.nemesis.FaultInjection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** Chooses the victims of a fault so that it has an effect despite the faults in force. */
public final class Victims {
  /** The families that leave their victims without a process until they are healed. */
  private static final Set<String> ENDING = Set.of("kill", "shutdown", "power", "wipe");

  /** A variant such as {@code pause:leader} may never choose anyone else. */
  private static final int DRAWS_MAX = 20;

  private Victims() {}

  /** Draws again while a pause would only hit nodes that have no process. */
  static FaultInjection choose(
      Fault fault, FaultContext context, long seed, Collection<FaultInjection> inForce) {
    SplittableRandom random = new SplittableRandom(seed);
    FaultInjection first = fault.choose(context, random);
    List<String> running = new ArrayList<>(context.nodes());
    inForce.stream().filter(Victims::ends).forEach(each -> running.removeAll(of(each)));
    FaultContext amongRunning =
        new FaultContext(
            context.nodes(), context.leaders(), running, context.programs(), context.machines());
    FaultInjection drawn = first;
    for (int draws = 0; draws < DRAWS_MAX; draws++) {
      if (!drawn.family().equals("pause") || of(drawn).stream().anyMatch(running::contains)) {
        return drawn;
      }
      drawn = fault.choose(amongRunning, random);
    }
    return first;
  }

  /** Returns whether an injection leaves its victims without a process. */
  static boolean ends(FaultInjection injection) {
    return ENDING.contains(injection.family());
  }

  /** Returns whether an injection has no effect on a node without a process. */
  static boolean onlyEnds(FaultInjection injection) {
    return Set.of("kill", "shutdown").contains(injection.family());
  }

  /** Returns the nodes that an injection hits. */
  public static List<String> of(FaultInjection injection) {
    return injection.details().get("nodes") instanceof List<?> nodes
        ? nodes.stream().map(Object::toString).toList()
        : List.of();
  }
}
