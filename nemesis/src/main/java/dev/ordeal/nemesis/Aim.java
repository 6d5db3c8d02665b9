package dev.ordeal.nemesis;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a fault knows of the cluster when it chooses its victims.
 *
 * @deprecated use {@link FaultContext}
 */
@Deprecated
public record Aim(List<String> nodes, Map<String, String> leaders, List<String> struck) {

  /** Copies the collections. */
  public Aim {
    nodes = List.copyOf(nodes);
    leaders = Map.copyOf(leaders);
    struck = List.copyOf(struck);
  }

  /** The context of a fault that follows no other. */
  public Aim(List<String> nodes, Map<String, String> leaders) {
    this(nodes, leaders, List.of());
  }

  /** Returns the node that leads most groups; empty if none. */
  public Optional<String> leader() {
    return context().leader();
  }

  FaultContext context() {
    return new FaultContext(nodes, leaders, struck, List.of(), List.of(nodes));
  }
}
