package dev.ordeal.check.transaction;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Makes small random histories of a store that reads old states, mixes states, loses transactions
 * and applies failed ones, each now and then. About half of them keep any one level.
 */
public final class RandomTransactions {
  private final Random random;
  private final boolean lists;
  private final double mistakes;
  private final List<Event> events = new ArrayList<>();

  /** Every state of each key so far. */
  private final Map<String, List<Object>> states = new HashMap<>();

  private final Map<String, Long> lastValues = new HashMap<>();

  private RandomTransactions(Random random, boolean lists) {
    this.random = random;
    this.lists = lists;
    this.mistakes = random.nextInt(4) * 0.3;
  }

  /** An open transaction. */
  private record Open(int process, List<List<Object>> asked, Map<String, Integer> snapshot) {}

  /** Returns the history of a seed. */
  public static History history(long seed, boolean lists, int transactions) {
    return new RandomTransactions(new Random(seed), lists).history(transactions);
  }

  private History history(int transactions) {
    List<Open> open = new ArrayList<>();
    List<Integer> free = new ArrayList<>(List.of(0, 1, 2));
    int nextProcess = 3;
    int keys = 1 + random.nextInt(2);
    for (int begun = 0; begun < transactions || !open.isEmpty(); ) {
      boolean begin = begun < transactions && !free.isEmpty() && random.nextInt(5) < 3;
      if (begin || open.isEmpty()) {
        int process = free.remove(/* index */ random.nextInt(free.size()));
        List<List<Object>> asked = operations(keys);
        Map<String, Integer> snapshot = new HashMap<>();
        states.forEach((key, all) -> snapshot.put(key, all.size() - 1));
        open.add(new Open(process, asked, snapshot));
        event(process, EventType.INVOKE, asked);
        begun++;
        continue;
      }
      Open ending = open.remove(random.nextInt(open.size()));
      int outcome = random.nextInt(20);
      if (outcome < 15) {
        event(ending.process, EventType.OK, apply(ending, true));
        free.add(ending.process);
      } else if (outcome < 17) {
        if (random.nextDouble() < mistakes) {
          apply(ending, true);
        }
        event(ending.process, EventType.FAIL, ending.asked);
        free.add(ending.process);
      } else {
        if (random.nextBoolean()) {
          apply(ending, true);
        }
        if (outcome < 19) {
          event(ending.process, EventType.INFO, ending.asked);
        }
        free.add(nextProcess++);
      }
    }
    return new History(events);
  }

  private List<List<Object>> operations(int keys) {
    List<List<Object>> operations = new ArrayList<>();
    int size = 1 + random.nextInt(4);
    for (int i = 0; i < size; i++) {
      String key = "k" + random.nextInt(keys);
      operations.add(
          random.nextBoolean()
              ? Arrays.asList("r", key, null)
              : List.of(lists ? "append" : "w", key, lastValues.merge(key, 1L, Long::sum)));
    }
    return operations;
  }

  /** Executes a transaction on one state or on several, and returns what it answers. */
  private List<List<Object>> apply(Open transaction, boolean writes) {
    List<List<Object>> answers = new ArrayList<>();
    Map<String, Object> own = new HashMap<>();
    boolean old = random.nextDouble() < mistakes;
    for (List<Object> operation : transaction.asked) {
      String key = (String) operation.get(1);
      List<Object> all =
          states.computeIfAbsent(key, name -> new ArrayList<>(Arrays.asList((Object) null)));
      if (random.nextDouble() < mistakes / 20) {
        all.add(lists ? with(all.get(all.size() - 1), 99L) : 99L);
      }
      int at = old ? Math.max(0, transaction.snapshot.getOrDefault(key, 0)) : all.size() - 1;
      if (random.nextDouble() < mistakes / 2) {
        at = random.nextInt(all.size());
      }
      boolean forgets = random.nextDouble() < mistakes / 8;
      Object now = forgets ? all.get(at) : own.getOrDefault(key, all.get(at));
      if (operation.get(0).equals("r")) {
        answers.add(Arrays.asList("r", key, now));
      } else {
        Object base = lists && !own.containsKey(key) ? all.get(all.size() - 1) : now;
        own.put(key, lists ? with(base, operation.get(2)) : operation.get(2));
        answers.add(operation);
      }
    }
    if (writes) {
      own.forEach((key, value) -> states.get(key).add(value));
    }
    return answers;
  }

  private Object with(Object list, Object element) {
    List<Object> longer = new ArrayList<>(list == null ? List.of() : (List<?>) list);
    boolean misplaced = !longer.isEmpty() && random.nextDouble() < mistakes / 5;
    longer.add(misplaced ? random.nextInt(longer.size()) : longer.size(), element);
    return longer;
  }

  private void event(int process, EventType type, Object value) {
    int index = events.size();
    events.add(
        new Event(
            index, 1000L * index, process, type, new Operation("txn", null, value), null, null));
  }
}
