package dev.ordeal.check.invariant;

import dev.ordeal.history.Call;
import dev.ordeal.history.Calls;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Something happened: of each function at least one call was ok. If not, nothing is known of that
 * function, whatever other checkers say.
 */
final class Stats implements Invariant<Map<String, Map<Call.Outcome, Integer>>> {
  /** What Jepsen's kafka workload tells its own clients; a crash never ends with ok. */
  private static final Set<String> OF_CLIENTS = Set.of("crash", "debug-topic-partitions");

  @Override
  public String name() {
    return "stats";
  }

  @Override
  public String asks() {
    return "of each function some call was ok; how many were, failed and are unknown";
  }

  @Override
  public List<Call> judged(Calls calls) {
    return calls.stream().filter(call -> !OF_CLIENTS.contains(call.operation().f())).toList();
  }

  /** Counts the outcomes of each function. */
  @Override
  public Map<String, Map<Call.Outcome, Integer>> count(List<Call> calls) {
    Map<String, Map<Call.Outcome, Integer>> counts = new TreeMap<>();
    for (Call call : calls) {
      counts
          .computeIfAbsent(call.operation().f(), f -> new EnumMap<>(Call.Outcome.class))
          .merge(
              call.outcome() == Call.Outcome.OPEN ? Call.Outcome.INFO : call.outcome(),
              1,
              Integer::sum);
    }
    return counts;
  }

  @Override
  public Finding conclude(List<Map<String, Map<Call.Outcome, Integer>>> keys) {
    Map<String, Map<Call.Outcome, Integer>> all = new TreeMap<>();
    long without = 0;
    for (Map<String, Map<Call.Outcome, Integer>> counts : keys) {
      without += counts.values().stream().allMatch(of -> of.containsKey(Call.Outcome.OK)) ? 0 : 1;
      counts.forEach((f, outcomes) ->
          outcomes.forEach((outcome, count) ->
              all.computeIfAbsent(f, same -> new EnumMap<>(Call.Outcome.class))
                  .merge(outcome, count, Integer::sum)));
    }
    if (all.isEmpty()) {
      return Finding.unknown("There are no operations.");
    }
    String words =
        all.entrySet().stream()
            .map(f -> f.getKey() + " " + words(f.getValue()))
            .collect(Collectors.joining("; "));
    return without == 0
        ? Finding.valid(words + ".")
        : Finding.unknown(
            "A function never succeeded"
                + Wording.onKeys(without, keys.size())
                + ": "
                + words
                + ".");
  }

  private static String words(Map<Call.Outcome, Integer> counts) {
    return counts.getOrDefault(Call.Outcome.OK, 0)
        + " ok, "
        + counts.getOrDefault(Call.Outcome.FAIL, 0)
        + " fail, "
        + counts.getOrDefault(Call.Outcome.INFO, 0)
        + " info";
  }
}
