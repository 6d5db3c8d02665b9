package dev.ordeal.harness.confirm;

import dev.ordeal.history.Event;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.nemesis.OperatorAction;
import java.util.List;
import java.util.Optional;

/** What a client or the nemesis did in a simulated trial. */
sealed interface Move {
  /** Returns its time in the trial. */
  long atNanos();

  /**
   * An operation.
   *
   * @param success its completion, if that was ok
   */
  record Call(long atNanos, long index, int thread, Operation operation, Optional<Event> success)
      implements Move {
    /** Returns whether the operation is idempotent. */
    boolean isRepeatable() {
      return isRead() || List.of("write", "delete").contains(operation.f());
    }

    boolean isRead() {
      return List.of("read", "get", "watch").contains(operation.f());
    }
  }

  /**
   * A fault begins.
   *
   * @param replaces the number of a fault that this one replaces with no gap in between
   */
  record Begin(
      long atNanos, long index, int number, FaultInjection fault, Optional<Integer> replaces)
      implements Move {}

  /** A fault ends. */
  record End(long atNanos, long index, int number) implements Move {}

  /** Returns its place in the history. */
  long index();

  /**
   * Returns the action that it begins. That takes time in the simulation too, so faults may land
   * before its end.
   */
  default Optional<OperatorAction> action() {
    return this instanceof Begin begin && begin.fault() instanceof OperatorAction action
        ? Optional.of(action)
        : Optional.empty();
  }
}
