package dev.ordeal.workload;

import dev.ordeal.history.Call;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Executes the operations of a workload on a store that has only registers. It reads the value,
 * replaces it by compare-and-set, and starts over if another client was faster.
 *
 * @param registers knows {@code read} and {@code cas}
 */
public record EmulatedClient(Client registers, Emulation emulation) implements Client {
  private static final int ATTEMPTS = 20;

  @Override
  public CompletionStage<Completion> invoke(Operation operation) {
    return execute(operation, ATTEMPTS);
  }

  private static CompletionStage<Completion> completed(Completion completion) {
    return CompletableFuture.completedFuture(completion);
  }

  private CompletionStage<Completion> execute(Operation operation, int attempts) {
    if (attempts == 0) {
      return completed(
          Completion.fail(operation.value(), "another client was faster " + ATTEMPTS + " times"));
    }
    return registers
        .invoke(new Operation("read", operation.key(), null))
        .thenCompose(read ->
            read.type() == EventType.OK
                ? change(operation, read.value(), attempts)
                // A read changes nothing, so the operation surely had no effect.
                : completed(
                    Completion.fail(operation.value(), "the read before failed: " + read.error())));
  }

  private CompletionStage<Completion> change(Operation operation, Object present, int attempts) {
    Emulation.Change change;
    try {
      change = emulation.apply(present, operation);
    } catch (RefusedException e) {
      return completed(Completion.fail(operation.value(), Call.REFUSED + e.getMessage()));
    } catch (ClassCastException e) {
      return completed(Completion.fail(operation.value(), Call.DAMAGED + present));
    }
    if (change.next() == null || Objects.equals(change.next(), present)) {
      return completed(Completion.ok(change.result()));
    }
    return registers
        .invoke(new Operation("cas", operation.key(), Arrays.asList(present, change.next())))
        .thenCompose(cas -> {
          if (cas.type() == EventType.OK) {
            return completed(Completion.ok(change.result()));
          }
          return cas.type() == EventType.FAIL && isMismatch(cas)
              ? execute(operation, attempts - 1)
              : completed(new Completion(cas.type(), operation.value(), cas.error()));
        });
  }

  private static boolean isMismatch(Completion cas) {
    return cas.error() != null && cas.error().startsWith(Call.CAS_MISMATCH);
  }

  @Override
  public void close() {
    registers.close();
  }
}
