package dev.ordeal.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The functions of models, and other names of these functions. */
final class Vocabulary {
  /** The functions of each built-in model; where several know some, the first one is meant. */
  static final Map<String, Set<String>> MODELS = models();

  /** Other names of functions; one name can stand for several. */
  private static final Map<String, List<String>> OTHER_NAMES = otherNames();

  private Vocabulary() {}

  private static Map<String, Set<String>> models() {
    Map<String, Set<String>> models = new LinkedHashMap<>();
    // Histories of reads alone are of a register; it comes first.
    models.put("cas-register", Set.of("read", "write", "cas", "delete"));
    models.put("multi-register", Set.of("txn"));
    models.put("kv", Set.of("get", "put", "append"));
    models.put("map", Set.of("get", "put", "remove", "delete", "put-if-absent", "replace", "cas"));
    models.put("mutex", Set.of("acquire", "release"));
    models.put("stack", Set.of("push", "pop"));
    models.put("fifo-queue", Set.of("enqueue", "dequeue"));
    models.put("priority-queue", Set.of("enqueue", "dequeue"));
    models.put("unordered-queue", Set.of("enqueue", "dequeue"));
    models.put("set", Set.of("add", "remove", "contains", "read"));
    models.put("counter", Set.of("add", "inc", "dec", "read"));
    return models;
  }

  private static Map<String, List<String>> otherNames() {
    Map<String, List<String>> names = new TreeMap<>();
    name(names, "acquire", "lock", "try-lock", "trylock", "acquire-lock", "take-lock", "wait");
    name(names, "release", "unlock", "release-lock", "free", "signal");
    name(names, "enqueue", "offer", "publish", "send", "produce", "enq", "insert");
    name(names, "dequeue", "poll", "take", "receive", "consume", "deq");
    name(names, "read", "get", "load", "fetch", "query", "select", "r");
    name(names, "write", "put", "set", "store", "update", "save", "w");
    name(names, "cas", "compare-and-set", "compare-and-swap", "compareandset", "test-and-set");
    name(names, "get", "read", "load", "fetch", "lookup");
    name(names, "put", "write", "set", "store", "upsert");
    name(names, "delete", "remove", "del", "clear");
    name(names, "remove", "delete", "del");
    name(names, "add", "insert", "increment-by", "incr-by", "add-and-get");
    name(names, "inc", "increment", "incr", "increment-and-get");
    name(names, "dec", "decrement", "decr", "decrement-and-get");
    name(names, "contains", "has", "exists", "is-member");
    name(names, "txn", "transaction", "tx", "transact");
    name(names, "push", "lpush");
    name(names, "pop", "lpop");
    return names;
  }

  private static void name(Map<String, List<String>> names, String known, String... others) {
    for (String other : others) {
      names.computeIfAbsent(other, o -> new ArrayList<>()).add(known);
    }
  }

  /** Returns an error message for functions that no single model has, and the option that helps. */
  static String advice(Set<String> functions) {
    String what = "no model knows " + String.join(" and ", functions);
    Set<String> known = new TreeSet<>();
    for (Map.Entry<String, Set<String>> model : MODELS.entrySet()) {
      Map<String, String> renamed = renamed(functions, model.getValue());
      if (renamed != null) {
        return what
            + (functions.size() > 1 ? " together" : "")
            + "; a "
            + model.getKey()
            + " knows "
            + String.join(", ", new TreeSet<>(model.getValue()))
            + ": give them its names with --map "
            + pairs(renamed);
      }
      if (functions.stream().anyMatch(model.getValue()::contains)) {
        known.add(model.getKey() + " (" + String.join(", ", new TreeSet<>(model.getValue())) + ")");
      }
    }
    return what
        + (functions.size() > 1 ? " together" : "")
        + "; "
        + (known.isEmpty()
            ? "'ordeal list models' and 'ordeal list checkers' say what there is"
            : "some are known to " + String.join(", ", known))
        + "; --map NAME=NAME gives a function the name that a model knows";
  }

  /** Returns other names that make all functions known to a model, or null if there are none. */
  private static Map<String, String> renamed(Set<String> functions, Set<String> model) {
    Map<String, String> renamed = new TreeMap<>();
    for (String f : functions) {
      if (!model.contains(f)) {
        String plain = f.toLowerCase(Locale.ROOT).replace('_', '-');
        List<String> names = new ArrayList<>(OTHER_NAMES.getOrDefault(plain, List.of()));
        names.add(plain);
        names.retainAll(model);
        if (names.isEmpty()) {
          return null;
        }
        renamed.put(f, names.get(0));
      }
    }
    return renamed;
  }

  private static String pairs(Map<String, String> renamed) {
    List<String> pairs = new ArrayList<>();
    renamed.forEach((from, to) -> pairs.add(from + "=" + to));
    return String.join(",", pairs);
  }
}
