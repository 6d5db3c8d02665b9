package dev.ordeal.check.invariant;

import dev.ordeal.history.Call;
import dev.ordeal.history.Operation;

/** Tells the call of another tool in the words of an invariant. */
final class Retold {
  private Retold() {}

  /** Returns a call of the same client at the same time, with another operation and result. */
  static Call as(Call call, Operation operation, Object result) {
    return new Call(
        operation,
        result,
        call.outcome(),
        call.callIndex(),
        call.returnIndex(),
        call.callTime(),
        call.returnTime(),
        call.process(),
        call.node(),
        call.error());
  }
}
