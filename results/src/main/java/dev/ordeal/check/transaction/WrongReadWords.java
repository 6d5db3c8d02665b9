package dev.ordeal.check.transaction;

import dev.ordeal.model.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Says in one sentence what is wrong with a read that is wrong by itself. */
final class WrongReadWords {
  private final Transactions transactions;
  private final Contradiction found;
  private final IntFunction<String> names;

  WrongReadWords(Transactions transactions, Contradiction found, IntFunction<String> names) {
    this.transactions = transactions;
    this.found = found;
    this.names = names;
  }

  /** Returns the sentence without its final period. */
  String sentence() {
    String reader = names.apply(found.transactions().get(0));
    String other = names.apply(found.transactions().get(found.transactions().size() - 1));
    String key = ValueWords.key(transactions.key(found.key()));
    String value = found.element() == null ? "nothing" : Action.inWords(found.element());
    String read = reader + " read " + value + " from " + key;
    return switch (found.type()) {
      case DUPLICATE_ELEMENTS -> reader + " read " + value + " twice in " + key;
      case GARBAGE_READ ->
          (found.element() == null ? reader + " read null from " + key : read)
              + ", which nobody wrote";
      case WRITES_OUT_OF_ORDER -> read + " without what " + other + " had written there before it";
      case G1A -> read + ", which " + other + " wrote, but " + other + " failed";
      case G1B -> read + ", which " + other + " replaced before it ended";
      case INCOMPATIBLE_ORDER ->
          reader
              + " and "
              + other
              + " read "
              + key
              + " with the same elements in different orders"
              + " or places";
      case FUTURE_READ -> read + " before it wrote that itself";
      case INTERNAL -> reader + " " + internal(key);
      case LOST_UPDATE ->
          reader
              + " and "
              + other
              + " both read "
              + value
              + " from "
              + key
              + " and then both wrote it, so that one of them did not see the other's write";
      default -> throw new IllegalStateException(found.type() + " has cycles");
    };
  }

  /** Says which step of its own transaction the first such read of the key contradicts. */
  private String internal(String key) {
    int reader = found.transactions().get(0);
    List<Object> own = new ArrayList<>();
    for (int at = transactions.first(reader); at < transactions.first(reader + 1); at++) {
      if (transactions.keyAt(at) != found.key()) {
        continue;
      }
      if (transactions.writeAt(at) != Transactions.NONE) {
        own.add(transactions.writes().value(transactions.writeAt(at)));
      } else if (own.isEmpty() || shows(at, own)) {
        own.clear();
      } else if (transactions.lists()) {
        return "appended %s to %s and then read %s, so it did not see its own %s at the end"
            .formatted(
                own.stream().map(Action::inWords).collect(Collectors.joining(", ")),
                key,
                ValueWords.list(transactions.listAt(at), null),
                own.size() == 1 ? "append" : "appends");
      } else {
        Object read = transactions.valueAt(at);
        return "wrote %s to %s and then read %s, so it did not see its own write"
            .formatted(
                Action.inWords(own.get(own.size() - 1)),
                key,
                read == null ? "nothing" : Action.inWords(read));
      }
    }
    return "read " + key + " twice, and the results differ by more than its own writes";
  }

  /** Returns whether a read ends with these writes. */
  private boolean shows(int read, List<Object> own) {
    if (!transactions.lists()) {
      return own.get(own.size() - 1).equals(transactions.valueAt(read));
    }
    List<?> list = transactions.listAt(read);
    return list.size() >= own.size()
        && own.equals(list.subList(list.size() - own.size(), list.size()));
  }
}
