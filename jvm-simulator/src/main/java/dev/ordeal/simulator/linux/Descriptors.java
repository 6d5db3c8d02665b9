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
  private final LinuxProcess process;

  Descriptors(LinuxProcess process) {
    this.process = process;
  }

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
      release(old.description);
    }
  }

  void remove(int number) {
    Description old = get(number);
    entries.remove(number);
    release(old);
  }

  /** A process loses its locks on a file when it closes any descriptor of it. */
  private void release(Description closed) {
    if (closed instanceof OpenFile file) {
      file.unlock(process);
    }
    closed.release();
  }

  void setClosesOnExec(int number, boolean closes) {
    entries.put(number, new Entry(get(number), closes));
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
