package dev.ordeal.runner.clients;

import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import dev.ordeal.workload.Emulation;
import dev.ordeal.workload.RefusedException;
import java.util.concurrent.CompletionStage;

/**
 * Executes the operations of a workload on a store that knows them.
 *
 * <p>A store may return null for an object that was never changed, because it cannot know whether
 * the object is a set, a counter or a text. This client then returns the initial value that the
 * workload's emulation gives to the object.
 */
record DirectClient(Client client, Emulation emulation) implements Client {

  @Override
  public CompletionStage<Completion> invoke(Operation operation) {
    return client.invoke(operation).thenApply(completion -> complete(operation, completion));
  }

  private Completion complete(Operation operation, Completion completion) {
    if (completion.type() != EventType.OK || completion.value() != null) {
      return completion;
    }
    try {
      Emulation.Change untouched = emulation.apply(null, operation);
      return untouched.next() == null ? Completion.ok(untouched.result()) : completion;
    } catch (RefusedException e) {
      return completion;
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
