package dev.ordeal.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Numbers the clients of another tool. A client that goes on after an operation of unknown outcome
 * becomes a new process, since that operation may still take effect. Names become numbers too.
 */
final class Clients {
  private static final int STEP = Call.SAME_CLIENT;

  private static final int MOST_NAMED = 5;

  /**
   * One of the operations that a client runs at the same time.
   *
   * @param client the number or name of the client
   * @param place from 1, the client itself being 0
   */
  record Lane(Object client, int place) {}

  /**
   * Where each search for a free number ended, so that the next one goes on from there. The key is
   * its start and step, as a list: the first hash of a record would slow down a short check.
   */
  private final Map<List<Integer>, Integer> found = new HashMap<>();

  private final ReadingNotes notes;
  private final Map<Object, Integer> processes = new HashMap<>();
  private final Set<Integer> taken = new HashSet<>();
  private final Set<Object> indeterminate = new HashSet<>();
  private final List<String> named = new ArrayList<>();
  private boolean replaced;

  Clients(ReadingNotes notes) {
    this.notes = notes;
  }

  /**
   * Returns the process that an event belongs to.
   *
   * @param named its number as an Integer, or its name
   */
  int process(Object named, EventType type, long line) {
    Object client = plain(named);
    Integer process = processes.get(client);
    if (process == null) {
      process = first(client);
    } else if (type == EventType.INVOKE && indeterminate.remove(client)) {
      process = next(client, process, line);
    }
    if (type == EventType.INFO) {
      indeterminate.add(client);
    }
    return process;
  }

  /**
   * Turns large numbers, such as those of threads, into names. As the number of a process, one
   * could pass for another client that went on.
   */
  private static Object plain(Object named) {
    return named instanceof Integer number && number >= STEP ? named.toString() : named;
  }

  private int first(Object client) {
    int free;
    if (client instanceof Lane lane) {
      // A multiple of STEP above the client itself, so that locks see the same client.
      Integer itself = processes.get(plain(lane.client()));
      free = itself == null ? free(0, 1) : free(itself % STEP + STEP, STEP);
    } else {
      free = client instanceof Integer number ? free(number, STEP) : free(0, 1);
    }
    processes.put(client, free);
    if (client instanceof String) {
      named.add(client + " is process " + free);
      if (named.size() == 1) {
        notes.atEnd(this::names);
      }
    }
    return free;
  }

  private int next(Object client, int process, long line) {
    int free = free(process, STEP);
    processes.put(client, free);
    if (!replaced) {
      replaced = true;
      notes.add(
          line,
          "client "
              + client
              + " goes on after an operation of unknown outcome (info), which may still take"
              + " effect; it counts as a new process from here on, "
              + free
              + ", and so do others like it");
    }
    return free;
  }

  private int free(int from, int step) {
    List<Integer> search = List.of(from, step);
    int free = found.getOrDefault(search, from);
    while (!taken.add(free)) {
      free = Math.floorMod((long) free + step, Integer.MAX_VALUE);
    }
    found.put(search, free);
    return free;
  }

  private String names() {
    int more = named.size() - MOST_NAMED;
    return "clients have numbers here: "
        + String.join(", ", named.subList(0, Math.min(MOST_NAMED, named.size())))
        + (more > 0 ? " and so on, " + named.size() + " in all" : "");
  }
}
