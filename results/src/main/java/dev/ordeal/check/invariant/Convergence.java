package dev.ordeal.check.invariant;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Checker;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.check.anomaly.Anomaly.Involved;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Call;
import dev.ordeal.history.Event;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that all nodes agree on each register once it has had no write, and the cluster no fault,
 * for a given time. Any written value may win, since the nodes' clocks often decide that. But a
 * register with an acknowledged write must not end empty, unless it was deleted.
 */
public final class Convergence implements Checker {
  public static final String NAME = "convergence";

  private final Duration within;

  public Convergence(Duration within) {
    this.within = within;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Verdict check(History history, Budget budget) {
    long healedAt = 0;
    int inForce = 0;
    for (Event event : history.events()) {
      if (event.isNemesis()) {
        healedAt = Math.max(healedAt, event.time());
        String f = event.operation().f();
        inForce +=
            f.startsWith("start") || f.equals("heal-core")
                ? 1
                : f.startsWith("stop") && inForce > 0 ? -1 : 0;
      }
    }
    Set<String> nodes = new TreeSet<>();
    history.calls().stream()
        .filter(call -> Sessions.isAnsweredRead(call) && call.node() != null)
        .forEach(call -> nodes.add(call.node()));
    return new InvariantChecker<>(
            new LastReads(within, inForce > 0 ? Long.MAX_VALUE : healedAt, nodes))
        .check(history, budget);
  }

  /**
   * What the last reads of a key show.
   *
   * @param isComplete whether each node has such a read
   */
  private record Key(boolean isComplete, Optional<Anomaly> wrong) {}

  /** Compares the last read of each node, if that was late enough. */
  private record LastReads(Duration within, long healedAt, Set<String> nodes)
      implements Invariant<Key> {
    @Override
    public String name() {
      return NAME;
    }

    @Override
    public String asks() {
      return "all nodes agree in the end";
    }

    @Override
    public Key count(List<Call> calls) {
      List<Call> writes = calls.stream().filter(Sessions::mayHaveWritten).toList();
      long quietFrom =
          writes.stream()
              .mapToLong(write ->
                  write.outcome() == Call.Outcome.OPEN ? Long.MAX_VALUE : write.returnTime())
              .reduce(healedAt, Math::max);
      SortedMap<String, Call> last = new TreeMap<>();
      calls.stream()
          .filter(call ->
              Sessions.isAnsweredRead(call) && call.callTime() - within.toNanos() >= quietFrom)
          .forEach(read -> last.put(RegularReads.reader(read), read));
      return last.isEmpty()
          ? new Key(/* isComplete= */ false, Optional.empty())
          : new Key(last.keySet().containsAll(nodes), judge(List.copyOf(last.values()), writes));
    }

    private Optional<Anomaly> judge(List<Call> reads, List<Call> writes) {
      Call one = reads.getFirst();
      String when =
          "over %s after the last write and the last fault"
              .formatted(Phrases.duration(within.toNanos()));
      Optional<Call> other =
          reads.stream().filter(read -> !Objects.equals(read.result(), one.result())).findFirst();
      if (other.isPresent()) {
        return Optional.of(
            Anomaly.of(
                "no convergence",
                "%s and %s, %s"
                    .formatted(RegularReads.found(one), RegularReads.found(other.get()), when),
                new Involved("one", one),
                new Involved("other", other.get())));
      }
      // The nodes that have not answered may have the write.
      boolean isGone =
          one.result() == null
              && reads.size() >= nodes.size()
              && writes.stream().allMatch(write -> Sessions.left(write) != null);
      return writes.stream()
          .filter(write -> isGone && !write.indeterminate())
          .findFirst()
          .map(write ->
              Anomaly.of(
                  "lost write",
                  "%s, as did every other node, %s".formatted(RegularReads.found(one), when),
                  new Involved("lost", write),
                  new Involved("empty", one)));
    }

    @Override
    public Finding conclude(List<Key> keys) {
      String time = Phrases.duration(within.toNanos());
      long open = keys.stream().filter(key -> !key.isComplete()).count();
      return keys.stream()
          .flatMap(key -> key.wrong().stream())
          .findFirst()
          .map(wrong -> Finding.invalid(wrong, ""))
          .orElseGet(() ->
              open > 0
                  ? Finding.unknown(
                      "Not every node answered a read of %s once there had been no write and no fault for %s."
                          .formatted(Phrases.count(open, "key"), time))
                  : Finding.valid(
                      "All nodes agreed on %s after %s without a write or a fault."
                          .formatted(Phrases.count(keys.size(), "key"), time)));
    }
  }
}
