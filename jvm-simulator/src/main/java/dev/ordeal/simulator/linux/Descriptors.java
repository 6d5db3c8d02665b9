package dev.ordeal.simulator.linux;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The descriptors of a process. The real process has the same numbers open, so the real kernel
 * chooses them.
 */
final class Descriptors {
  private record Entry(Description description, boolean closesOnExec) {}

  private final Map<Integer, Entry> entries = new TreeMap<>();

  Optional<Description> find(int number) {
    return Optional.ofNullable(entries.get(number)).map(Entry::description);
  }

  /** Returns what a descriptor refers to, or fails with EBADF. */
  Description get(int number) {
    return entry(number).description;
  }

  boolean closesOnExec(int number) {
    return entry(number).closesOnExec;
  }

  private Entry entry(int number) {
    Entry entry = entries.get(number);
    if (entry == null) {
      throw Errno.EBADF.error();
    }
    return entry;
  }

  /** Records a descriptor that the real process has opened, in place of any with its number. */
  void put(int number, Description description, boolean closesOnExec) {
    description.retain();
    Entry old = entries.put(number, new Entry(description, closesOnExec));
    if (old != null) {
      old.description.release();
    }
  }

  void remove(int number) {
    Description old = get(number);
    entries.remove(number);
    old.release();
  }

  List<Integer> numbers() {
    return List.copyOf(entries.keySet());
  }

  void inherit(Descriptors parent) {
    parent.entries.forEach((number, entry) -> put(number, entry.description, entry.closesOnExec));
  }

  void closeForExec() {
    numbers().stream().filter(this::closesOnExec).forEach(this::remove);
  }

  void closeAll() {
    numbers().forEach(this::remove);
  }
}
