package dev.ordeal.check.proof;

import static dev.ordeal.check.proof.PlainTransactions.NONE;
import static dev.ordeal.check.proof.PlainTransactions.NOT_READ;
import static dev.ordeal.check.proof.PlainTransactions.key;
import static dev.ordeal.check.proof.PlainTransactions.list;
import static dev.ordeal.check.proof.PlainTransactions.reads;

import dev.ordeal.check.proof.TransactionWitness.Step;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Says whether one transaction must come before another one at a level, for a given reason. */
@SuppressWarnings("ReferenceEquality")
final class StepRules {
  private final PlainTransactions transactions;
  private final LevelRules level;
  private final PlainVersions versions;

  /**
   * The transaction that read each value of a key and then wrote the key; null until it is needed.
   */
  private Map<List<Object>, Integer> successors;

  /** The writes that were read, each as its key and value; null until they are needed. */
  private Set<List<Object>> seen;

  StepRules(PlainTransactions transactions, LevelRules level) {
    this.transactions = transactions;
    this.versions = new PlainVersions(transactions);
    this.level = level;
  }

  boolean holds(Step step, int from, int to, Object key, List<Step> cycle) {
    if (!committed(from) || !committed(to)) {
      return false;
    }
    return switch (String.valueOf(step.kind())) {
      case "session" ->
          level.timing() >= LevelRules.SESSION && precedes(step, from, to, key, LevelRules.SESSION);
      case "realtime" ->
          level.timing() == LevelRules.REAL_TIME
              && precedes(step, from, to, key, LevelRules.REAL_TIME);
      case "wr" ->
          level.reads() >= LevelRules.COMMITTED
              && key != null
              && transactions.read(to, key).stream()
                  .anyMatch(read ->
                      showsAny(read, from, key)
                          || versions.before(key, from, transactions.writerOf(key, read)));
      case "rw" -> key != null && missed(step, from, to, key, cycle);
      case "ww" -> key != null && wroteBefore(step, from, to, key);
      default -> false;
    };
  }

  /**
   * Returns whether the first transaction came before the second one, or before a reader that had
   * to see its write and found that of the second one.
   */
  private boolean precedes(Step step, int from, int to, Object key, int timing) {
    if (step.shown() == null) {
      return transactions.precedes(from, to, timing);
    }
    int reader = transactions.at(step.shown());
    return level.reads() == LevelRules.ATOMIC
        && !transactions.lists()
        && key != null
        && reader != NONE
        && reader != to
        && !transactions.written(from, key).isEmpty()
        && !transactions.written(to, key).isEmpty()
        && readLastWrite(reader, to, key)
        && transactions.precedes(from, reader, timing);
  }

  private boolean showsAny(Object read, int writer, Object key) {
    return transactions.written(writer, key).stream()
        .anyMatch(value -> transactions.shows(read, value));
  }

  /**
   * Returns whether a transaction committed. One with an unknown outcome did if one of its writes
   * was read.
   */
  private boolean committed(int transaction) {
    if (transactions.ok(transaction)) {
      return true;
    }
    if (transactions.failed(transaction) || level.reads() == LevelRules.UNCOMMITTED) {
      return false;
    }
    if (seen == null) {
      seen = new HashSet<>();
      for (int reader = 0; reader < transactions.size(); reader++) {
        for (Object each : transactions.ok(reader) ? transactions.operations(reader) : List.of()) {
          Object value = PlainTransactions.value(each);
          if (reads(each) && value != null) {
            List<?> values = transactions.lists() ? list(value) : List.of(value);
            values.forEach(one -> seen.add(List.of(key(each), one)));
          }
        }
      }
    }
    return transactions.operations(transaction).stream()
        .anyMatch(each ->
            !reads(each) && seen.contains(List.of(key(each), PlainTransactions.value(each))));
  }

  /**
   * Returns whether the first transaction read the key in a state before the second one wrote it.
   */
  private boolean missed(Step step, int from, int to, Object key, List<Step> cycle) {
    List<Object> written = transactions.written(to, key);
    List<Object> read = transactions.read(from, key);
    if (written.isEmpty() || read.isEmpty()) {
      return false;
    }
    if (level.reads() == LevelRules.ATOMIC) {
      return fractured(from, to, key, cycle);
    }
    if (level.reads() < LevelRules.ATOMIC) {
      return false;
    }
    if (transactions.lists()) {
      return step.assumed() == null
          && read.stream().anyMatch(value -> !list(value).containsAll(written));
    }
    Object value = transactions.firstRead(from, key);
    if (value == NOT_READ) {
      return false;
    }
    if (step.assumed() != null) {
      return inChain(step, key, transactions.writerOf(key, value)) && isSecond(step, to);
    }
    boolean next = Objects.equals(value, transactions.firstRead(to, key));
    return value == null
        || next
        || versions.before(key, transactions.writerOf(key, value), to)
        || (follows(key, null, transactions.writerOf(key, value)) && !follows(key, null, to));
  }

  /** Returns whether a reader missed a write, although it saw another one or had to see all. */
  private boolean fractured(int reader, int writer, Object key, List<Step> cycle) {
    List<Object> written = transactions.written(writer, key);
    List<Object> read = transactions.read(reader, key);
    boolean missed =
        transactions.lists()
            ? read.stream().anyMatch(value -> !list(value).containsAll(written))
            : read.stream()
                .anyMatch(value ->
                    value == null
                        || versions.before(key, transactions.writerOf(key, value), writer));
    return missed
        && cycle.size() == 2
        && (readLastWrite(reader, writer) || transactions.precedes(writer, reader, level.timing()));
  }

  /** Returns whether a transaction read some key as another one left it. */
  private boolean readLastWrite(int reader, int writer) {
    return transactions.operations(writer).stream()
        .filter(each -> !reads(each))
        .anyMatch(each -> readLastWrite(reader, writer, key(each)));
  }

  private boolean readLastWrite(int reader, int writer, Object key) {
    List<Object> written = transactions.written(writer, key);
    Object last = written.get(written.size() - 1);
    return transactions.read(reader, key).stream()
        .anyMatch(read -> transactions.endsWith(read, last));
  }

  private boolean wroteBefore(Step step, int from, int to, Object key) {
    List<Object> first = transactions.written(from, key);
    List<Object> second = transactions.written(to, key);
    if (first.isEmpty() || second.isEmpty()) {
      return false;
    }
    if (step.assumed() != null) {
      return level.reads() >= LevelRules.SNAPSHOT && inChain(step, key, from) && isSecond(step, to);
    }
    int reader = step.shown() == null ? NONE : transactions.at(step.shown());
    if (reader != NONE && transactions.lists()) {
      for (Object read : transactions.read(reader, key)) {
        int place =
            first.stream().mapToInt(list(read)::indexOf).filter(at -> at >= 0).min().orElse(NONE);
        boolean later =
            second.stream()
                .mapToInt(list(read)::indexOf)
                .anyMatch(at -> at > place || (at < 0 && level.reads() > LevelRules.UNCOMMITTED));
        if (place != NONE && later) {
          return true;
        }
      }
    } else if (reader != NONE) {
      // That a transaction read its own write says nothing about its place in the order.
      return level.reads() == LevelRules.ATOMIC
          && reader != from
          && readLastWrite(reader, to, key)
          && readLastWrite(reader, from);
    }
    if (versions.before(key, from, to)) {
      return level.reads() >= LevelRules.COMMITTED;
    }
    if (level.reads() < LevelRules.SNAPSHOT) {
      return false;
    }
    return transactions.lists()
        ? transactions.read(from, key).stream().anyMatch(read -> !list(read).containsAll(second))
            && transactions.firstRead(from, key) != NOT_READ
        : follows(key, null, from) && !follows(key, null, to);
  }

  private boolean isSecond(Step step, int to) {
    return step.assumed().size() == 2
        && transactions.at(step.assumed().get(1)) == to
        && committed(to);
  }

  /** Returns whether a writer is the one assumed first or follows it, and the second does not. */
  private boolean inChain(Step step, Object key, int writer) {
    if (step.assumed().size() != 2 || writer == NONE) {
      return false;
    }
    int first = transactions.at(step.assumed().get(0));
    int second = transactions.at(step.assumed().get(1));
    if (first == NONE || second == NONE || first == second || !committed(first)) {
      return false;
    }
    List<Object> values = transactions.written(first, key);
    if (values.isEmpty() || transactions.written(second, key).isEmpty()) {
      return false;
    }
    Object last = values.get(values.size() - 1);
    return (writer == first || follows(key, last, writer)) && !follows(key, last, second);
  }

  /**
   * Returns whether a transaction read a version of a register and then wrote the register, or
   * follows one that did. Nothing else was written in between.
   */
  private boolean follows(Object key, Object version, int writer) {
    if (successors == null) {
      successors = new HashMap<>();
      for (int each = 0; each < transactions.size(); each++) {
        for (Object operation : transactions.operations(each)) {
          Object read =
              transactions.lists() ? NOT_READ : transactions.firstRead(each, key(operation));
          if (!reads(operation) && read != NOT_READ) {
            successors.put(Arrays.asList(key(operation), read), each);
          }
        }
      }
    }
    Set<Integer> passed = new HashSet<>();
    Object value = version;
    while (true) {
      Integer next = successors.get(Arrays.asList(key, value));
      if (next == null || !passed.add(next)) {
        return false;
      }
      if (next == writer) {
        return true;
      }
      List<Object> values = transactions.written(next, key);
      value = values.get(values.size() - 1);
    }
  }
}
