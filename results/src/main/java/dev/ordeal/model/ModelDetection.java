package dev.ordeal.model;

import dev.ordeal.history.Call;
import dev.ordeal.history.Calls;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds out from what clients did what model a history is about, where that leaves no choice. */
public final class ModelDetection {
  private static final String REGISTER = "cas-register";
  private static final String SET = "set";
  private static final String COUNTER = "counter";
  private static final String KEY_VALUE = "kv";
  private static final String MAP = "map";
  private static final String MAP_OLD_VALUE = "map-old-value";
  private static final String TRANSACTIONS = "multi-register";

  private ModelDetection() {}

  /**
   * Returns the model.
   *
   * @throws IllegalArgumentException if none knows all functions, or if it may be one of several;
   *     the message says who knows them
   */
  public static Model<?> of(History history) {
    requireTimes(history);
    Set<String> functions = functions(history.calls());
    if (!functions.isEmpty() && areTransactions(history)) {
      return Models.named(TRANSACTIONS);
    }
    List<String> possible = new ArrayList<>();
    for (Map.Entry<String, Set<String>> known : Vocabulary.MODELS.entrySet()) {
      if (known.getValue().containsAll(functions)) {
        possible.add(known.getKey());
      }
    }
    if (possible.contains(REGISTER)) {
      return Models.named(REGISTER);
    }
    if (possible.isEmpty()) {
      throw new IllegalArgumentException(Vocabulary.advice(functions));
    }
    if (functions.contains("get") || functions.contains("put")) {
      return Models.named(
          possible.contains(MAP) ? map(history, possible.contains(KEY_VALUE)) : KEY_VALUE);
    }
    if (possible.size() > 1) {
      possible.remove(MAP);
    }
    if (possible.contains(SET) && possible.contains(COUNTER)) {
      possible.removeIf(model -> !model.equals(byWhatWasRead(history)));
    }
    if (possible.size() == 1) {
      return Models.named(possible.get(0));
    }
    throw new IllegalArgumentException(
        "what does "
            + String.join(" and ", functions)
            + " may be a "
            + String.join(", ", possible.isEmpty() ? List.of(SET, COUNTER) : possible)
            + "; --model says which");
  }

  /**
   * Returns the model that was asked for, or the detected one if that is null. The values of {@code
   * kv} are strings, so a history of other values is judged as a map.
   *
   * @throws IllegalArgumentException if no model was asked for and none can be detected
   */
  public static Model<?> of(History history, Model<?> asked) {
    if (asked == null) {
      return of(history);
    }
    requireTimes(history);
    boolean map =
        asked instanceof KeyValue
            && Vocabulary.MODELS.get(MAP).containsAll(functions(history.calls()))
            && !hasOnlyStrings(history);
    return map ? Models.named(MAP) : asked;
  }

  private static void requireTimes(History history) {
    if (!history.calls().timed()) {
      throw new IllegalArgumentException(
          "the history does not say when transactions ran; only --checker transactions can judge"
              + " it");
    }
  }

  /** Returns whether all values of clients are lists of reads and writes, whatever f says. */
  private static boolean areTransactions(History history) {
    boolean any = false;
    for (Event event : history.events()) {
      if (!event.isNemesis() && event.type() == EventType.INVOKE) {
        if (!(event.operation().value() instanceof List<?> steps)
            || !MultiRegister.knows(event.operation().f())) {
          return false;
        }
        for (Object step : steps) {
          if (!MultiRegister.isStep(step)) {
            return false;
          }
          any = true;
        }
      }
    }
    return any;
  }

  /** Returns which kind of map has such values and answers. */
  private static String map(History history, boolean maybeStrings) {
    if (answersOldValues(history)) {
      return MAP_OLD_VALUE;
    }
    return maybeStrings && hasOnlyStrings(history) ? KEY_VALUE : MAP;
  }

  private static boolean hasOnlyStrings(History history) {
    for (Event event : history.events()) {
      Object value = event.operation().value();
      boolean counts = !event.isNemesis() && value != null;
      boolean says = event.type() == EventType.INVOKE || event.operation().f().equals("get");
      if (counts && says && !(value instanceof String)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether puts return the old value. Then each result is nothing or the value of another
   * put on the same key. Some clients repeat the argument instead, or record that all is well.
   */
  private static boolean answersOldValues(History history) {
    Map<String, Set<Object>> written = new HashMap<>();
    Calls calls = history.calls();
    for (Call call : calls) {
      if (call.operation().f().equals("put")) {
        written
            .computeIfAbsent(call.operation().key(), key -> new HashSet<>())
            .add(call.operation().value());
      }
    }
    boolean any = false;
    for (Call call : calls) {
      boolean answered = call.outcome() == Call.Outcome.OK && call.result() != null;
      if (call.operation().f().equals("put") && answered) {
        if (call.result().equals(call.operation().value())
            || !written.get(call.operation().key()).contains(call.result())) {
          return false;
        }
        any = true;
      }
    }
    return any;
  }

  private static Set<String> functions(Calls calls) {
    BitSet numbers = new BitSet();
    for (int call = 0; call < calls.size(); call++) {
      numbers.set(calls.f(call));
    }
    Set<String> functions = new TreeSet<>();
    for (int i = numbers.nextSetBit(0); i >= 0; i = numbers.nextSetBit(i + 1)) {
      functions.add(calls.function(i));
    }
    return functions;
  }

  private static String byWhatWasRead(History history) {
    for (Event event : history.events()) {
      if (event.type() == EventType.OK
          && event.operation().f().equals("read")
          && event.operation().value() != null) {
        return event.operation().value() instanceof List ? SET : COUNTER;
      }
    }
    return null;
  }
}
