package dev.ordeal.node.store;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;

/**
 * The keys of a store. Executes operations on them.
 *
 * <p>The version of a key is the slot of its last change. Snapshots of older programs have no
 * versions, so replicas that were restored from them know fewer than others. Therefore versions
 * begin in a slot of the log that only newer programs write. Every key then gets that slot as its
 * version, on all replicas.
 */
final class Keyspace {

  private record Versioned(String value, long version) {}

  private final StoreRules rules;
  private final Map<String, Versioned> values = new LinkedHashMap<>();

  /** What keys held before the current transaction changed them; null if there is none. */
  private Map<String, Optional<Versioned>> before;

  private boolean hasVersions;

  Keyspace(StoreRules rules) {
    this.rules = rules;
  }

  boolean hasVersions() {
    return hasVersions;
  }

  /** Gives all keys this slot as their version, unless they have versions already. */
  void beginVersions(long slot) {
    if (!hasVersions) {
      hasVersions = true;
      values.replaceAll((key, held) -> new Versioned(held.value(), slot));
    }
  }

  void restore(StoreImage.Part part) {
    hasVersions = part.hasVersions();
    part.values()
        .forEach(each -> values.put(each.key(), new Versioned(each.value(), each.version())));
  }

  void forEach(Consumer<StoreImage.StoredValue> action) {
    values.forEach((key, held) ->
        action.accept(new StoreImage.StoredValue(key, held.value(), held.version())));
  }

  Optional<String> read(String key) {
    return Optional.ofNullable(values.get(key)).map(Versioned::value);
  }

  private long version(String key) {
    Versioned held = values.get(key);
    return held == null ? 0 : held.version();
  }

  Outcome execute(long slot, Op op) {
    return switch (op.kind()) {
      case READ -> new Outcome.Ok(read(op.key()), slot, version(op.key()));
      case WRITE -> write(slot, op.key(), ((Op.Write) op).value());
      case CAS -> compareAndSet(slot, (Op.Cas) op);
      case DELETE -> {
        change(op.key(), null);
        yield new Outcome.Ok(Optional.empty(), slot);
      }
      case UPDATE -> update(slot, (Op.Update) op);
      case CAS_VERSION -> compareVersion(slot, (Op.CasVersion) op);
      case TRANSACTION -> transaction(slot, (Op.Transaction) op);
    };
  }

  /** The outcome does not repeat the value, because the store keeps the last one of each client. */
  private Outcome write(long slot, String key, String value) {
    change(key, new Versioned(value, hasVersions ? slot : 0));
    return new Outcome.Ok(Optional.empty(), slot);
  }

  private Outcome compareAndSet(long slot, Op.Cas cas) {
    Optional<String> actual = read(cas.key());
    return Objects.equals(actual, cas.expected())
        ? write(slot, cas.key(), cas.value())
        : mismatch(actual);
  }

  private Outcome update(long slot, Op.Update update) {
    Optional<String> present = read(update.key());
    Optional<Change.Effect> effect = update.change().apply(present, update.argument());
    if (effect.isEmpty()) {
      return mismatch(present);
    }
    write(slot, update.key(), effect.get().next());
    return new Outcome.Ok(effect.get().result(), slot);
  }

  private Outcome compareVersion(long slot, Op.CasVersion cas) {
    beginVersions(slot);
    long actual = version(cas.key());
    if (actual != cas.version()) {
      return mismatch(Optional.of(Long.toString(actual)));
    }
    return cas.value().isPresent()
        ? write(slot, cas.key(), cas.value().get())
        : new Outcome.Ok(Optional.empty(), slot);
  }

  private Outcome transaction(long slot, Op.Transaction transaction) {
    if (!transaction.isRead()) {
      beginVersions(slot);
    }
    before = new LinkedHashMap<>();
    StringJoiner results = new StringJoiner(",", "[", "]");
    int written = 0;
    for (int step = 0; step < transaction.steps().size(); step++) {
      Op op = transaction.steps().get(step);
      Outcome outcome = execute(slot, op);
      if (outcome instanceof Outcome.Ok ok) {
        results.add(TransactionResult.of(op, ok));
        written += op.isRead() ? 0 : read(op.key()).map(String::length).orElse(0);
      }
      boolean isTooLong = results.length() + written > Op.Transaction.VALUES_LENGTH_MAX;
      if (isTooLong || outcome instanceof Outcome.Fail) {
        undo();
        return mismatch(
            Optional.of(
                isTooLong
                    ? TransactionResult.tooLong(step)
                    : TransactionResult.failed(step, (Outcome.Fail) outcome)));
      }
    }
    before = null;
    return new Outcome.Ok(Optional.of(results.toString()), slot);
  }

  private void undo() {
    Map<String, Optional<Versioned>> undone = before;
    before = null;
    if (!rules.undoesFailedTransactions()) {
      return;
    }
    undone.forEach((key, held) -> change(key, held.orElse(null)));
  }

  /** Replaces what a key holds; null removes it. */
  private void change(String key, Versioned next) {
    Versioned last = next == null ? values.remove(key) : values.put(key, next);
    if (before != null) {
      before.putIfAbsent(key, Optional.ofNullable(last));
    }
  }

  private static Outcome mismatch(Optional<String> actual) {
    return new Outcome.Fail(Outcome.FailReason.CAS_MISMATCH, actual);
  }
}
