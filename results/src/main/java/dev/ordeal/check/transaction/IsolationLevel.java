package dev.ordeal.check.transaction;

import java.util.Arrays;
import java.util.List;

/**
 * What a database promises of transactions that run at the same time, from the weakest promise to
 * the strongest. {@code docs/reference/checkers.md} defines each.
 */
public enum IsolationLevel {
  /** Writes of two transactions do not interleave. */
  READ_UNCOMMITTED("read-uncommitted", Reads.ANY, Timing.NONE),
  /** In addition, reads return only what was committed. */
  READ_COMMITTED("read-committed", Reads.COMMITTED, Timing.NONE),
  /**
   * Read committed, and the transactions of each client commit in the order in which it ran them.
   */
  STRONG_SESSION_READ_COMMITTED("strong-session-read-committed", Reads.COMMITTED, Timing.SESSION),
  /** Read committed, in an order that agrees with time. */
  STRONG_READ_COMMITTED("strong-read-committed", Reads.COMMITTED, Timing.REAL_TIME),
  /** In addition, a transaction sees all of another one or nothing of it. */
  READ_ATOMIC("read-atomic", Reads.ATOMIC, Timing.NONE),
  /** Read atomic, and a transaction sees all earlier transactions of its client. */
  STRONG_SESSION_READ_ATOMIC("strong-session-read-atomic", Reads.ATOMIC, Timing.SESSION),
  /** Read atomic, and a transaction sees everything that was committed before it began. */
  STRONG_READ_ATOMIC("strong-read-atomic", Reads.ATOMIC, Timing.REAL_TIME),
  /** Each transaction reads one snapshot, and no two that overlap write the same key. */
  SNAPSHOT_ISOLATION("snapshot-isolation", Reads.SNAPSHOT, Timing.NONE),
  /** Snapshot isolation, and a snapshot has all earlier transactions of the same client. */
  STRONG_SESSION_SNAPSHOT_ISOLATION(
      "strong-session-snapshot-isolation", Reads.SNAPSHOT, Timing.SESSION),
  /** Snapshot isolation, and a snapshot has everything that was committed before it. */
  STRONG_SNAPSHOT_ISOLATION("strong-snapshot-isolation", Reads.SNAPSHOT, Timing.REAL_TIME),
  /** Transactions have the same results as if they had run one after the other. */
  SERIALIZABLE("serializable", Reads.SERIAL, Timing.NONE),
  /** Serializable, in an order that keeps the transactions of each client as it ran them. */
  STRONG_SESSION_SERIALIZABLE("strong-session-serializable", Reads.SERIAL, Timing.SESSION),
  /** Serializable, in an order that agrees with time. */
  STRICT_SERIALIZABLE("strict-serializable", Reads.SERIAL, Timing.REAL_TIME);

  /** How well a transaction is isolated from others, from the weakest to the strongest. */
  enum Reads {
    ANY(
        "each read returns what some transaction wrote, and the writes of two transactions never"
            + " interleave"),
    COMMITTED("transactions read only committed data"),
    ATOMIC("a transaction that sees one write of another transaction sees all of its writes"),
    SNAPSHOT(
        "each transaction reads the data as it was at one moment, and no other one writes the same"
            + " keys from then until it commits"),
    SERIAL("the results are the same as if transactions had run one at a time");

    private final String promise;

    Reads(String promise) {
      this.promise = promise;
    }
  }

  /** Which transactions must take effect in the order in which they ran. */
  enum Timing {
    NONE(""),
    SESSION(". Each client's transactions also take effect in the order in which it ran them"),
    REAL_TIME(". A transaction that ended before another one began also takes effect first");

    private final String promise;

    Timing(String promise) {
      this.promise = promise;
    }
  }

  private final String word;
  private final Reads reads;
  private final Timing timing;

  IsolationLevel(String word, Reads reads, Timing timing) {
    this.word = word;
    this.reads = reads;
    this.timing = timing;
  }

  /**
   * Returns the level of that name, which may be one of Elle's.
   *
   * @throws IllegalArgumentException if there is none; the message lists them
   */
  public static IsolationLevel named(String word) {
    String ours = ElleLevels.ours(word);
    return Arrays.stream(values())
        .filter(level -> level.word.equals(ours))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "unknown isolation level '"
                    + word
                    + "' (available: "
                    + String.join(", ", words())
                    + ")"));
  }

  /** Returns all names, from the weakest level to the strongest. */
  public static List<String> words() {
    return Arrays.stream(values()).map(IsolationLevel::word).toList();
  }

  /** Returns the name, such as {@code snapshot-isolation}. */
  public String word() {
    return word;
  }

  /**
   * Returns what the level promises, without a capital at the beginning and a period at the end.
   */
  public String promise() {
    return reads.promise + timing.promise;
  }

  /** Returns whether a history that keeps this level also keeps the other one. */
  public boolean implies(IsolationLevel other) {
    return reads.compareTo(other.reads) >= 0 && timing.compareTo(other.timing) >= 0;
  }

  Reads reads() {
    return reads;
  }

  Timing timing() {
    return timing;
  }

  /** Returns whether a transaction begins and commits at two places of the order. */
  boolean snapshots() {
    return reads == Reads.SNAPSHOT;
  }
}
