package dev.ordeal.check.proof;

import static dev.ordeal.check.proof.PlainTransactions.NONE;
import static dev.ordeal.check.proof.PlainTransactions.NOT_READ;
import static dev.ordeal.check.proof.PlainTransactions.key;
import static dev.ordeal.check.proof.PlainTransactions.list;
import static dev.ordeal.check.proof.PlainTransactions.reads;
import static dev.ordeal.check.proof.PlainTransactions.value;

import dev.ordeal.check.proof.TransactionWitness.Refuted;
import dev.ordeal.history.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Checks the claim that a read is wrong by itself. */
@SuppressWarnings("ReferenceEquality")
final class WrongRead {
  private final PlainTransactions transactions;
  private final LevelRules level;

  WrongRead(PlainTransactions transactions, LevelRules level) {
    this.transactions = transactions;
    this.level = level;
  }

  /** Returns why the claim is not true, or null if it is. */
  String refusal(Refuted claim) {
    Object key = JsonValue.canonical(claim.key());
    Object value = JsonValue.canonical(claim.value());
    List<Integer> involved = claim.transactions() == null ? List.of() : claim.transactions();
    if (key == null || involved.isEmpty() || involved.size() > 2) {
      return "a wrong read needs a key and one or two transactions";
    }
    int reader = transactions.at(involved.get(0));
    int other = transactions.at(involved.get(involved.size() - 1));
    if (reader == NONE || other == NONE || !transactions.ok(reader)) {
      return "no transaction of index " + involved + " read anything";
    }
    return isTrue(String.valueOf(claim.type()), key, value, reader, other)
        ? null
        : "the transactions of index " + involved + " show no " + claim.type();
  }

  private boolean isTrue(String type, Object key, Object value, int reader, int other) {
    List<Object> reads = transactions.read(reader, key);
    boolean saw = value != null && reads.stream().anyMatch(read -> transactions.shows(read, value));
    int reached = level.reads();
    return switch (type) {
      case "duplicate-elements" ->
          transactions.lists()
              && reads.stream()
                  .anyMatch(read -> list(read).indexOf(value) < list(read).lastIndexOf(value));
      case "garbage-read" ->
          value == null
              ? transactions.lists() && reads.stream().anyMatch(WrongRead::hasNull)
              : saw && transactions.writerOf(key, value) == NONE;
      case "own-writes-out-of-order" ->
          transactions.lists()
              && reads.stream().anyMatch(read -> isOutOfOrder(list(read), value, other, key));
      case "G1a" ->
          reached >= LevelRules.COMMITTED
              && saw
              && transactions.failed(other)
              && transactions.written(other, key).contains(value);
      case "G1b" ->
          reached >= LevelRules.COMMITTED
              && reader != other
              && reads.stream().anyMatch(read -> transactions.endsWith(read, value))
              && transactions.written(other, key).indexOf(value) >= 0
              && transactions.written(other, key).indexOf(value)
                  < transactions.written(other, key).size() - 1;
      case "incompatible-order" ->
          reached >= LevelRules.COMMITTED
              && transactions.lists()
              && reads.stream()
                  .anyMatch(one ->
                      transactions.read(other, key).stream()
                          .anyMatch(two -> !agree(list(one), list(two))));
      case "future-read" -> reached >= LevelRules.COMMITTED && readsLaterWrite(reader, key, value);
      case "internal" -> reached >= LevelRules.ATOMIC && contradictsItself(reader, key);
      case "lost-update" ->
          reached >= LevelRules.SNAPSHOT
              && reader != other
              && readsFirst(reader, key, value)
              && readsFirst(other, key, value);
      default -> false;
    };
  }

  private static boolean hasNull(Object read) {
    return list(read).stream().anyMatch(Objects::isNull);
  }

  /** Returns whether a list has an element without the one that its writer appended before. */
  private boolean isOutOfOrder(List<?> read, Object value, int writer, Object key) {
    List<Object> written = transactions.written(writer, key);
    int place = written.indexOf(value);
    int at = read.indexOf(value);
    return place > 0 && at >= 0 && !read.subList(0, at).contains(written.get(place - 1));
  }

  private static boolean agree(List<?> one, List<?> two) {
    int size = Math.min(one.size(), two.size());
    return one.subList(0, size).equals(two.subList(0, size));
  }

  private boolean readsLaterWrite(int reader, Object key, Object value) {
    boolean saw = false;
    for (Object operation : transactions.operations(reader)) {
      if (key(operation).equals(key)) {
        if (!reads(operation) && value(operation).equals(value)) {
          return saw;
        }
        saw |= reads(operation) && value != null && transactions.shows(value(operation), value);
      }
    }
    return false;
  }

  /** Replays the transaction alone, from what it read first. */
  private boolean contradictsItself(int reader, Object key) {
    Object known = null;
    boolean read = false;
    List<Object> own = new ArrayList<>();
    for (Object operation : transactions.operations(reader)) {
      if (!key(operation).equals(key)) {
        continue;
      }
      Object value = value(operation);
      if (!reads(operation)) {
        own.add(value);
        if (transactions.lists()) {
          List<Object> longer = new ArrayList<>(list(known));
          longer.add(value);
          known = longer;
        } else {
          known = value;
          read = true;
        }
        continue;
      }
      if (read) {
        boolean same =
            transactions.lists() ? list(known).equals(list(value)) : Objects.equals(known, value);
        if (!same) {
          return true;
        }
      } else if (!own.isEmpty()) {
        List<?> list = list(value);
        int begin = list.size() - own.size();
        if (begin < 0 || !list.subList(begin, list.size()).equals(own)) {
          return true;
        }
      }
      known = value;
      read = true;
    }
    return false;
  }

  /** Returns whether a transaction read this version of the key before it wrote the key. */
  private boolean readsFirst(int transaction, Object key, Object value) {
    Object read = transactions.firstRead(transaction, key);
    if (read == NOT_READ || transactions.written(transaction, key).isEmpty()) {
      return false;
    }
    if (value != null) {
      return transactions.endsWith(read, value);
    }
    return transactions.lists() ? list(read).isEmpty() : read == null;
  }
}
