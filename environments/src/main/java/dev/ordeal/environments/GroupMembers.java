package dev.ordeal.environments;

import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The members of all groups of a cluster, as its nodes report them. */
public final class GroupMembers {
  private final Map<String, Set<String>> byGroup = new TreeMap<>();
  private final Set<String> members = new TreeSet<>();
  private final Set<String> unknown = new TreeSet<>();

  /**
   * Combines reports.
   *
   * @param reports of each node that answered, the members of each group that it leads; empty for
   *     all other groups
   */
  public GroupMembers(Collection<Map<String, Set<String>>> reports) {
    for (Map<String, Set<String>> report : reports) {
      report.forEach(
          (group, led) -> byGroup.computeIfAbsent(group, absent -> new TreeSet<>()).addAll(led));
    }
    byGroup.forEach((group, led) -> {
      members.addAll(led);
      if (led.isEmpty()) {
        unknown.add(group);
      }
    });
    if (byGroup.isEmpty()) {
      unknown.add("any group");
    }
  }

  /**
   * Whether each of these nodes is a member of some group, or none of them is. Returns false while
   * the members of any group are unknown.
   *
   * @param asMembers which of the two to look for
   */
  public boolean show(Collection<String> nodes, boolean asMembers) {
    return unknown.isEmpty()
        && nodes.stream().allMatch(each -> members.contains(each) == asMembers);
  }

  /**
   * What would be lost if only these nodes kept their data: a group of which they are no majority.
   * Empty if there is none, or if no node tells the members.
   */
  public Optional<String> lossWithOnly(Set<String> nodes) {
    for (Map.Entry<String, Set<String>> group : byGroup.entrySet()) {
      long left = group.getValue().stream().filter(nodes::contains).count();
      if (left <= group.getValue().size() / 2) {
        return Optional.of("no majority of " + group.getKey() + " would have its data");
      }
    }
    return Optional.empty();
  }

  /** The evidence that a node is a member, or is none. */
  public Effect effect(String node, boolean asMember) {
    if (!unknown.isEmpty()) {
      return new Effect(
          Status.REFUSED, "no leader tells the members of " + String.join(", ", unknown));
    }
    boolean isMember = members.contains(node);
    return new Effect(
        isMember == asMember ? Status.INSTALLED : Status.REFUSED,
        isMember ? "a group has it as a member" : "no group has it as a member");
  }
}
