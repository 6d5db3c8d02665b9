package dev.ordeal.check.invariant;

import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.check.anomaly.Anomaly.Involved;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Call;
import dev.ordeal.model.Action;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A regular register with several writers (weak regularity in Shao et al., Multiwriter Consistency
 * Conditions for Shared Memory Registers, 2011). A read returns the value of a write that had begun
 * before it ended, unless another write lies wholly between the two. Unlike with linearizability,
 * two reads may disagree about the order of concurrent writes.
 *
 * @param allowsStale whether a read may return any earlier value, and so only a made-up one is
 *     wrong
 */
record RegularReads(boolean allowsStale) implements Invariant<RegularReads.Key> {
  record Key(int reads, Optional<Anomaly> wrong) {}

  @Override
  public String name() {
    return allowsStale ? "written" : "regular";
  }

  @Override
  public String asks() {
    return allowsStale
        ? "each read returns a value that was written"
        : "each read returns the last value that was written, or one that is being written";
  }

  @Override
  public Key count(List<Call> calls) {
    // The writes of each value by their beginning. One that ends before an earlier one is left out.
    Map<Object, NavigableMap<Long, Call>> writes = new HashMap<>();
    // The acknowledged writes by their end. One that encloses another is left out.
    NavigableMap<Long, Call> newest = new TreeMap<>();
    for (Call call : calls) {
      if (Sessions.mayHaveWritten(call)) {
        NavigableMap<Long, Call> same =
            writes.computeIfAbsent(Sessions.left(call), _ -> new TreeMap<>());
        if (same.isEmpty() || end(call) > end(same.lastEntry().getValue())) {
          same.put(call.callIndex(), call);
        }
        if (!call.indeterminate()) {
          newest.tailMap(call.returnIndex(), /* inclusive= */ true).clear();
          newest.put(call.returnIndex(), call);
        }
      }
    }
    List<Call> reads = calls.stream().filter(Sessions::isAnsweredRead).toList();
    return new Key(
        reads.size(),
        reads.stream()
            .flatMap(read ->
                judge(
                    read,
                    Optional.ofNullable(writes.get(read.result()))
                        .map(same -> same.lowerEntry(read.returnIndex()))
                        .map(Map.Entry::getValue),
                    Optional.ofNullable(newest.lowerEntry(read.callIndex()))
                        .map(Map.Entry::getValue))
                    .stream())
            .findFirst());
  }

  private static long end(Call write) {
    return write.indeterminate() ? Long.MAX_VALUE : write.returnIndex();
  }

  /**
   * Judges a read.
   *
   * @param source of the writes of its value that began before it ended, the one that ended last
   * @param newest of the writes that ended before it began, the one that began last
   */
  private Optional<Anomaly> judge(Call read, Optional<Call> source, Optional<Call> newest) {
    if (source.isEmpty() && read.result() != null) {
      return Optional.of(
          Anomaly.of(
              "value never written",
              found(read) + ", although no write of that value had begun",
              new Involved("read", read)));
    }
    return newest
        .filter(
            write -> !allowsStale && source.filter(own -> end(own) > write.callIndex()).isEmpty())
        .map(write ->
            Anomaly.of(
                "stale read",
                "%s, %s after %s had been written"
                    .formatted(
                        found(read),
                        Phrases.duration(read.callTime() - write.returnTime()),
                        Action.inWords(Sessions.left(write))),
                new Involved("missed", write),
                new Involved("stale", read)));
  }

  /** Says who has read what, as in {@code n1 read 7 from k3}. */
  static String found(Call read) {
    String key = Objects.requireNonNullElse(read.operation().key(), "the register");
    return read.result() == null
        ? "%s found %s empty".formatted(reader(read), key)
        : "%s read %s from %s".formatted(reader(read), Action.inWords(read.result()), key);
  }

  static String reader(Call read) {
    return Objects.requireNonNullElse(read.node(), "process " + read.client());
  }

  @Override
  public Finding conclude(List<Key> keys) {
    int reads = keys.stream().mapToInt(Key::reads).sum();
    return keys.stream()
        .flatMap(key -> key.wrong().stream())
        .findFirst()
        .map(wrong -> Finding.invalid(wrong, ""))
        .orElseGet(() ->
            reads == 0
                ? Finding.unknown("No read succeeded.")
                : Finding.valid(
                    (allowsStale
                            ? "None of %s returned a value that was never written."
                            : "None of %s missed a write that had ended before it.")
                        .formatted(Phrases.count(reads, "read"))));
  }
}
