package dev.ordeal.harness.target;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A target whose members a walk removes and adds, by default one at a time. A node is added with an
 * empty disk, and {@link NodeView#joinsAt} tells {@link #launch} so.
 */
public interface MembershipTarget extends Target {
  /**
   * {@inheritDoc}
   *
   * <p>All nodes are asked in turn, so the members may be these already. True must mean that they
   * are committed: a removed node loses its data next.
   */
  @Override
  CompletionStage<Boolean> changeMembers(ClientView view, long number, List<String> members);

  /**
   * Returns this target with the settings that a change of members needs; empty if it has none that
   * allow one.
   */
  default Optional<Target> allowingMemberChanges() {
    return Optional.of(this);
  }

  /**
   * Returns whether a walk may ask for a second removal while the first is under way. The system
   * may refuse or queue it. Two nodes are then missing, even of three, and they join again one at a
   * time.
   */
  default boolean overlapsRemovals() {
    return false;
  }

  /**
   * Returns whether a new node must run before the cluster is asked to add it. If not, it starts
   * afterwards.
   */
  default boolean startsBeforeJoining() {
    return true;
  }
}
