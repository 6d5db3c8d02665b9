package dev.ordeal.runner.clients;

import dev.ordeal.history.Event;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Context;
import dev.ordeal.workload.Generator;
import dev.ordeal.workload.Step;
import java.util.List;

/** Generates register operations for a store without cas: each cas becomes a write. */
record WithoutCas(Generator registers) implements Generator {

  @Override
  public Step next(Context context) {
    Step step = registers.next(context);
    if (step instanceof Step.Emit emit) {
      return new Step.Emit(emit.thread(), written(emit.operation()), new WithoutCas(emit.rest()));
    }
    return step instanceof Step.Later later
        ? new Step.Later(later.atNanos(), new WithoutCas(later.rest()))
        : step;
  }

  private static Operation written(Operation operation) {
    return operation.f().equals("cas")
        ? new Operation("write", operation.key(), ((List<?>) operation.value()).get(1))
        : operation;
  }

  @Override
  public boolean isDone(Context context) {
    return registers.isDone(context);
  }

  @Override
  public Generator update(Context context, Event event) {
    return new WithoutCas(registers.update(context, event));
  }
}
