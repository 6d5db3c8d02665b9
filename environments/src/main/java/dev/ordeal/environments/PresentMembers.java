package dev.ordeal.environments;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which nodes of a cluster are members, after the nemesis let some leave or deleted their data. It
 * prevents what no system survives: that a group loses the data of a majority.
 */
public final class PresentMembers {
  private final List<String> nodes;
  private final Set<String> outside = new TreeSet<>();

  /** The nodes whose data was deleted, until they are ready again. */
  private final Set<String> recovering = new TreeSet<>();

  /** Begins with all nodes as members. */
  public PresentMembers(Collection<String> nodes) {
    this.nodes = List.copyOf(nodes);
  }

  /** Returns the present members. */
  public List<String> names() {
    return nodes.stream().filter(each -> !outside.contains(each)).toList();
  }

  /**
   * Lets nodes leave.
   *
   * @param ready the nodes that can serve
   * @return why they must stay; empty if they left
   */
  public Optional<String> leave(Set<String> leaving, Set<String> ready) {
    recovering.removeAll(ready);
    if (!recovering.isEmpty()) {
      return Optional.of(
          "the data of " + String.join(", ", recovering) + " was deleted and is not back yet");
    }
    if (leaving.containsAll(names())) {
      return Optional.of("no other node is left");
    }
    outside.addAll(leaving);
    return Optional.empty();
  }

  /** Lets nodes join again. */
  public void join(Set<String> joining) {
    outside.removeAll(joining);
  }

  /**
   * Notes that the data of nodes will be deleted.
   *
   * @param ready the nodes that can serve
   * @param groups the members of each group
   * @return why it must not be; empty if the others can replace it
   */
  public Optional<String> wipe(Set<String> wiped, Set<String> ready, GroupMembers groups) {
    if (!outside.isEmpty()) {
      return Optional.of("data is moving, because " + String.join(", ", outside) + " left");
    }
    if (ready.isEmpty()) {
      return Optional.of("no node is ready, so none tells who has its data");
    }
    Set<String> left = new TreeSet<>(ready);
    left.removeAll(wiped);
    Optional<String> loss = groups.lossWithOnly(left);
    if (loss.isEmpty()) {
      recovering.addAll(wiped);
    }
    return loss;
  }
}
