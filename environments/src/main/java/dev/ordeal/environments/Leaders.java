package dev.ordeal.environments;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Combines the nodes' views of who leads. */
public final class Leaders {
  private Leaders() {}

  /**
   * Returns the leader of each group, by majority of the nodes that answered. A tie goes to the
   * node that considers itself the leader; if that does not decide it, the group is absent. So a
   * deposed leader that has not noticed is outvoted as soon as two other nodes know its successor.
   *
   * @param living the nodes whose processes run; no other node can lead
   * @param answers by node that answered, its view: a leader for each group
   */
  public static Map<String, String> combine(
      Set<String> living, Map<String, Map<String, String>> answers) {
    Map<String, Map<String, Integer>> votes = new TreeMap<>();
    answers
        .values()
        .forEach(belief ->
            belief.forEach((group, leader) -> {
              if (living.contains(leader)) {
                votes.computeIfAbsent(group, _ -> new TreeMap<>()).merge(leader, 1, Integer::sum);
              }
            }));
    Map<String, String> leaders = new TreeMap<>();
    votes.forEach((group, counts) -> {
      int most = counts.values().stream().max(Integer::compare).orElseThrow();
      TreeSet<String> named =
          counts.keySet().stream()
              .filter(leader -> counts.get(leader) == most)
              .collect(Collectors.toCollection(TreeSet::new));
      List<String> sure =
          named.stream()
              .filter(leader -> leader.equals(answers.getOrDefault(leader, Map.of()).get(group)))
              .toList();
      if (named.size() == 1) {
        leaders.put(group, named.first());
      } else if (sure.size() == 1) {
        leaders.put(group, sure.get(0));
      }
    });
    return leaders;
  }
}
