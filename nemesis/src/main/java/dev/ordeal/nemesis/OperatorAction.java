package dev.ordeal.nemesis;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One thing that an operator does to a node. A history records it like a fault.
 *
 * @param kind its variant of {@link ActionFault}; for maintenance, the name of the task
 */
public record OperatorAction(Verb verb, String kind, String node) implements FaultInjection {
  /** What is done. */
  public enum Verb {
    /** Gives a stopped node the next version. */
    UPGRADE,
    /** Gives a stopped node the first version again. */
    ROLLBACK,
    /** Runs a task that the target names. */
    MAINTAIN,
    /** Asks the cluster to go on without the node. */
    REMOVE,
    /** Sets a removed node up as a new one, with an empty disk. */
    ERASE,
    /** Asks the cluster to take the node as a member. */
    ADD;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Override
  public String family() {
    return ActionFault.FAMILY;
  }

  @Override
  public String what() {
    return (verb == Verb.MAINTAIN ? kind : verb.word()) + ": " + node;
  }

  @Override
  public Map<String, Object> details() {
    return new TreeMap<>(Map.of("verb", verb.word(), "kind", kind, "nodes", List.of(node)));
  }

  @Override
  public CompletionStage<Evidence> inject(Cluster cluster) {
    return cluster.act(this);
  }

  @Override
  public CompletionStage<Evidence> heal(Cluster cluster) {
    return CompletableFuture.completedFuture(
        Evidence.same(List.of(node), Evidence.Status.INSTALLED, "nothing to heal"));
  }
}
