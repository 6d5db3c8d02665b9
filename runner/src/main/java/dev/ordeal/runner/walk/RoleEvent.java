package dev.ordeal.runner.walk;

import java.util.List;

/** A kind of event, at the leader or at a follower. */
public record RoleEvent(EventKind kind, boolean atLeader) {
  /**
   * Such an event that a walk has had since its first step.
   *
   * @param inRecovery whether no node had its kind before that step
   * @param faults those that were injected at it
   */
  public record Seen(RoleEvent event, boolean inRecovery, List<WalkStep.Way> faults) {}

  public String words() {
    return kind.words() + (atLeader ? " at the leader" : " at a follower");
  }

  /** Written out, since it is called for each event and the generated one is slow. */
  @Override
  public boolean equals(Object other) {
    return other instanceof RoleEvent event
        && atLeader == event.atLeader
        && kind.equals(event.kind);
  }

  /** The same in every JVM, since {@link Aims} depend on it. */
  @Override
  public int hashCode() {
    return 2 * kind.hashCode() + (atLeader ? 1 : 0);
  }
}
