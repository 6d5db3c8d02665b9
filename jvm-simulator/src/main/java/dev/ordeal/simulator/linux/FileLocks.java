package dev.ordeal.simulator.linux;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The advisory locks on a file. No real lock is taken. */
final class FileLocks {
  /** In the order of F_RDLCK, F_WRLCK and F_UNLCK. */
  enum Type {
    SHARED,
    EXCLUSIVE,
    NONE
  }

  /**
   * A lock on the bytes from {@code from} to before {@code to}.
   *
   * @param owner a process or a description
   * @param isFlock whether it is of flock(2), whose locks do not meet those of fcntl(2)
   */
  record Lock(Object owner, boolean isFlock, Type type, long from, long to) {
    private boolean overlaps(Lock other) {
      return isFlock == other.isFlock && from < other.to && other.from < to;
    }

    private Lock over(long newFrom, long newTo) {
      return new Lock(owner, isFlock, type, newFrom, newTo);
    }
  }

  private final List<Lock> held = new ArrayList<>();

  /** They may belong to different programs of the host. */
  private final List<Task> waiters = new ArrayList<>();

  /** Waits until no lock stands in the way. */
  void await(Task task, Lock wanted) {
    waiters.add(task);
    try {
      task.await(() -> obstacle(wanted).isEmpty());
    } finally {
      waiters.remove(task);
    }
  }

  private void wake() {
    waiters.stream().filter(task -> !task.kernel().isEnded()).forEach(Task::wakeIfReady);
  }

  /** Returns a lock of another owner that stands in the way. */
  Optional<Lock> obstacle(Lock wanted) {
    return held.stream()
        .filter(lock ->
            wanted.type != Type.NONE && !lock.owner.equals(wanted.owner) && lock.overlaps(wanted))
        .filter(lock -> lock.type == Type.EXCLUSIVE || wanted.type == Type.EXCLUSIVE)
        .findFirst();
  }

  /** Replaces what the owner has in that range. */
  void set(Lock wanted) {
    for (Lock old : List.copyOf(held)) {
      if (old.owner.equals(wanted.owner) && old.overlaps(wanted)) {
        held.remove(old);
        held.add(old.over(old.from, wanted.from));
        held.add(old.over(wanted.to, old.to));
      }
    }
    held.add(wanted);
    held.removeIf(lock -> lock.type == Type.NONE || lock.from >= lock.to);
    wake();
  }

  void releaseAll(Object owner) {
    if (held.removeIf(lock -> lock.owner.equals(owner))) {
      wake();
    }
  }
}
