package dev.ordeal.simulator.linux;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The signals that wait for a thread. Its mask is the real one, which it changes without a stop.
 */
final class TaskSignals {
  private final Task task;
  private final List<Signal> pending = new ArrayList<>();

  /** The mask until the thread runs again; empty if nobody has asked for it yet. */
  private OptionalLong mask = OptionalLong.empty();

  TaskSignals(Task task) {
    this.task = task;
  }

  long mask() {
    if (mask.isEmpty()) {
      mask = OptionalLong.of(task.tracee().signalMask());
    }
    return mask.getAsLong();
  }

  /** Replaces the mask for the present call, and for the handler that interrupts it. */
  void maskDuringCall(long blocked) {
    mask = OptionalLong.of(blocked & ~Signal.bit(Signal.SIGKILL));
  }

  void useRealMask() {
    mask = OptionalLong.empty();
  }

  void send(Signal signal) {
    if (signal.number() == Signal.SIGKILL && !task.process().isInit()) {
      task.process().exit(ExitStatus.killedBy(Signal.SIGKILL));
    } else if (signal.isIn(mask()) || !shared().ignores(signal.number())) {
      signal.addTo(pending);
      task.wakeIfReady();
    }
  }

  boolean arePending() {
    return !pending.isEmpty() || !shared().pending().isEmpty();
  }

  /** Returns the set of all pending signals. */
  long pendingSet() {
    return arePending()
        ? all().mapToLong(signal -> Signal.bit(signal.number())).reduce(0, (a, b) -> a | b)
        : 0;
  }

  /** Returns whether a signal ends the thread's wait. */
  boolean interrupt() {
    return next().isPresent();
  }

  /** Returns the signal that the thread gets when it goes on. */
  Optional<Signal> next() {
    return arePending()
        ? all()
            .filter(signal -> !signal.isIn(mask()) && !shared().ignores(signal.number()))
            .findFirst()
        : Optional.empty();
  }

  /** Removes and returns that signal, and drops those that are ignored. */
  Optional<Signal> takeNext() {
    if (!arePending()) {
      return Optional.empty();
    }
    discard(signal -> !signal.isIn(mask()) && shared().ignores(signal.number()));
    return take(~mask());
  }

  /** Removes and returns a pending signal of a set. */
  Optional<Signal> take(long set) {
    Optional<Signal> found = all().filter(signal -> signal.isIn(set)).findFirst();
    if (found.isPresent() && !pending.remove(found.get())) {
      shared().pending().remove(found.get());
    }
    return found;
  }

  void discard(Predicate<Signal> unwanted) {
    pending.removeIf(unwanted);
    shared().pending().removeIf(unwanted);
  }

  private Stream<Signal> all() {
    return Stream.concat(pending.stream(), shared().pending().stream());
  }

  private ProcessSignals shared() {
    return task.process().signals();
  }
}
