package dev.ordeal.check.invariant;

import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.check.anomaly.Anomaly.Involved;
import dev.ordeal.check.anomaly.Observed;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Call;
import dev.ordeal.model.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The promises of a store in which the write with the highest stamp wins:
 *
 * <ul>
 *   <li>a value that is read was written, and with that stamp;
 *   <li>a client that stays with a replica never goes back to a lower stamp, and each of its writes
 *       gets a higher one than everything it has seen;
 *   <li>in the end, all nodes return the same value, and none with a lower stamp than that of a
 *       write which one of them has acknowledged. A node that never returns may take such writes
 *       with it.
 * </ul>
 *
 * <p>Written values must be unique for each key.
 */
final class LastWriteWins implements Invariant<LastWriteWins.Key> {
  private static final String READ = "eventual-read";
  private static final String FINAL_READ = "eventual-final-read";
  private static final String DELETE = "eventual-delete";
  private static final String WRITE = "eventual-write";

  /** A client and the replica that answers it. */
  private record Session(int client, Object replica) {}

  /** A call and what it showed. */
  private record Seen(Call call, StampedValue shown) {}

  /**
   * What one key shows.
   *
   * @param reads how many reads succeeded
   * @param nodes the replicas that answered final reads
   */
  record Key(int reads, Set<String> nodes, List<Anomaly> wrong) {}

  /** The writes of a key, as far as clients know. */
  private static final class Writes {
    private final Map<List<?>, Seen> acknowledged = new HashMap<>();
    private final Set<Object> uncertain = new HashSet<>();

    private Writes(List<Call> calls) {
      for (Call call : calls) {
        if (isRead(call) || call.outcome() == Call.Outcome.FAIL) {
          continue;
        }
        if (call.indeterminate()) {
          uncertain.add(call.operation().value());
          continue;
        }
        Seen write = new Seen(call, StampedValue.of(call));
        if (write.shown().stamp() == null) {
          throw Wording.wrong(call, "[value, stamp, replica]");
        }
        acknowledged.put(write.shown().stamp(), write);
      }
    }

    /** Returns the acknowledged write with the highest stamp of these nodes, or null. */
    private Seen greatest(Set<String> nodes) {
      Seen greatest = null;
      for (Seen write : acknowledged.values()) {
        if (write.shown().node().map(nodes::contains).orElse(true)
            && (greatest == null || greatest.shown().isBefore(write.shown()))) {
          greatest = write;
        }
      }
      return greatest;
    }

    private boolean explains(StampedValue read) {
      Seen write = acknowledged.get(read.stamp());
      return write == null
          ? uncertain.contains(read.value())
          : Objects.equals(write.shown().value(), read.value());
    }

    /** Whether a key without a stamp can come after this: it may have been deleted since. */
    private boolean mayBeGoneAfter(StampedValue seen) {
      return seen.value() == null
          || uncertain.contains(null)
          || acknowledged.values().stream()
              .map(Seen::shown)
              .anyMatch(write -> write.value() == null && !write.isBefore(seen));
    }

    /** Whether a value can be read after one with this stamp was there. */
    private boolean follows(StampedValue read, StampedValue earlier) {
      return read.stamp() == null ? mayBeGoneAfter(earlier) : !read.isBefore(earlier);
    }
  }

  @Override
  public String name() {
    return "last-write-wins";
  }

  @Override
  public String asks() {
    return "the write with the highest stamp wins, and all nodes agree in the end";
  }

  @Override
  public boolean judgesBeginnings() {
    return true;
  }

  private static boolean isRead(Call call) {
    return switch (call.operation().f()) {
      case READ, FINAL_READ -> true;
      case WRITE, DELETE -> false;
      default ->
          throw new IllegalArgumentException(
              "last-write-wins judges %s, %s, %s and %s, not %s"
                  .formatted(WRITE, DELETE, READ, FINAL_READ, call.operation().f()));
    };
  }

  @Override
  public Key count(List<Call> calls) {
    Writes writes = new Writes(calls);
    Map<Session, Seen> latest = new HashMap<>();
    List<Seen> last = new ArrayList<>();
    List<Anomaly> wrong = new ArrayList<>();
    int reads = 0;
    for (Call call : calls) {
      if (call.outcome() != Call.Outcome.OK) {
        continue;
      }
      Seen seen = new Seen(call, StampedValue.of(call));
      if (isRead(call)) {
        reads++;
        if (seen.shown().stamp() != null && !writes.explains(seen.shown())) {
          wrong.add(invented(seen));
        }
        if (call.operation().f().equals(FINAL_READ)) {
          last.add(seen);
        }
      }
      Seen before = latest.get(session(seen));
      if (before != null && before.call().returnIndex() < call.callIndex()) {
        if (!isRead(call) && !before.shown().isBefore(seen.shown())) {
          wrong.add(lost(before, seen));
        } else if (isRead(call) && !writes.follows(seen.shown(), before.shown())) {
          wrong.add(wentBack(before, seen));
        }
      }
      if (seen.shown().stamp() != null
          && (before == null || before.shown().isBefore(seen.shown()))) {
        latest.put(session(seen), seen);
      }
    }
    Set<String> nodes = new HashSet<>();
    last.forEach(seen -> nodes.add(String.valueOf(seen.shown().replica())));
    wrong.addAll(inTheEnd(writes, writes.greatest(nodes), last));
    return new Key(reads, nodes, wrong);
  }

  private static Session session(Seen seen) {
    return new Session(seen.call().client(), seen.shown().replica());
  }

  private static List<Anomaly> inTheEnd(Writes writes, Seen greatest, List<Seen> last) {
    List<Anomaly> wrong = new ArrayList<>();
    for (Seen read : last) {
      if (greatest != null && !writes.follows(read.shown(), greatest.shown())) {
        wrong.add(
            missed(
                read,
                greatest,
                last.stream()
                    .filter(other -> writes.follows(other.shown(), greatest.shown()))
                    .findFirst()));
      } else if (!Objects.equals(read.shown().value(), last.get(0).shown().value())) {
        wrong.add(
            Anomaly.of(
                "no convergence",
                "in the end " + returned(last.get(0)) + ", but " + returned(read),
                new Involved("one value", last.get(0).call()),
                new Involved("another value", read.call())));
      }
    }
    return wrong;
  }

  /** A write that a final read misses is lost only if no other final read has it. */
  private static Anomaly missed(Seen read, Seen write, Optional<Seen> current) {
    String words = "in the end " + returned(read) + ", but " + wrote(write) + " had a higher stamp";
    Involved wrong = new Involved("wrong", read.call());
    return current
        .map(other ->
            Anomaly.of(
                Anomaly.STALE_REPLICA,
                "%s, and %s was up to date; Ordeal watched until %s that write"
                    .formatted(
                        words,
                        Observed.who(other.call()),
                        Phrases.after(write.call(), read.call())),
                wrong,
                new Involved("missing", write.call())))
        .orElseGet(
            () -> Anomaly.of("lost write", words, wrong, new Involved("lost", write.call())));
  }

  private static Anomaly invented(Seen read) {
    return Anomaly.of(
        "invented value",
        returned(read) + " " + Phrases.at(read.call()) + ", which no write explains",
        new Involved("wrong", read.call()));
  }

  private static Anomaly lost(Seen before, Seen write) {
    return Anomaly.of(
        "lost write",
        wrote(write)
            + " was acknowledged "
            + Phrases.at(write.call())
            + ", but stamped before "
            + words(before)
            + ", which the same client had seen "
            + Phrases.at(before.call()),
        new Involved("lost", write.call()),
        new Involved("seen before", before.call()));
  }

  private static Anomaly wentBack(Seen before, Seen read) {
    return Anomaly.of(
        "step back",
        returned(read)
            + " "
            + Phrases.at(read.call())
            + ", but the same client had seen "
            + words(before)
            + " with a higher stamp "
            + Phrases.at(before.call()),
        new Involved("wrong", read.call()),
        new Involved("seen before", before.call()));
  }

  private static String words(Seen seen) {
    Object value = seen.shown().value();
    return value == null ? "a deletion" : Action.inWords(value);
  }

  private static String returned(Seen read) {
    return Observed.who(read.call())
        + " returned "
        + Observed.object(read.call(), "key")
        + " = "
        + Action.inWords(read.shown().value());
  }

  private static String wrote(Seen write) {
    Object value = write.shown().value();
    return (value == null ? "the deletion of " : "the write of ")
        + Observed.object(write.call(), "key")
        + (value == null ? "" : " = " + Action.inWords(value))
        + " through "
        + Observed.who(write.call());
  }

  @Override
  public Finding conclude(List<Key> keys) {
    List<Anomaly> wrong = new ArrayList<>();
    Set<String> nodes = new HashSet<>();
    keys.forEach(key -> {
      wrong.addAll(key.wrong());
      nodes.addAll(key.nodes());
    });
    long reads = keys.stream().mapToLong(Key::reads).sum();
    if (!wrong.isEmpty()) {
      return Finding.invalid(
          wrong.get(0),
          wrong.size() == 1 ? "" : "There are " + Phrases.number(wrong.size()) + " such errors.");
    }
    if (nodes.size() < 2) {
      return Finding.unknown(
          "Final reads of two replicas are needed to see whether they agree, but "
              + (nodes.isEmpty() ? "none succeeded." : "only one answered any."));
    }
    return Finding.valid(
        "The highest stamp won and "
            + Phrases.count(nodes.size(), "node")
            + " agreed in the end: "
            + Phrases.count(reads, "read")
            + ".");
  }
}
