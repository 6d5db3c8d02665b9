package dev.ordeal.runner.clients;

import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import dev.ordeal.workload.SizedValue;
import java.util.concurrent.CompletionStage;

/**
 * Writes the text of a {@link SizedValue} in place of its name, and names the texts that it reads.
 */
record SizedValueClient(Client client) implements Client {
  @Override
  public CompletionStage<Completion> invoke(Operation operation) {
    Operation sent =
        SizedValue.named(operation.value())
            .map(value -> operation.withValue(value.text()))
            .orElse(operation);
    return client
        .invoke(sent)
        .thenApply(done ->
            done.value() instanceof String text
                ? new Completion(done.type(), SizedValue.nameOf(text), done.error())
                : done);
  }

  @Override
  public void close() {
    client.close();
  }
}
