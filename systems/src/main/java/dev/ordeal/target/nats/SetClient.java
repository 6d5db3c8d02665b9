package dev.ordeal.target.nats;

import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.harness.target.StoredText;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.RefusedException;
import io.nats.client.JetStreamApiException;
import java.io.IOException;
import java.util.List;

/**
 * Adds numbers to sets by messages, and reads a set by reading all messages, through one server.
 */
final class SetClient extends BlockingClient<DataStream> {
  private final StreamAccess access;

  SetClient(StreamAccess access) {
    this.access = access;
  }

  @Override
  protected DataStream connect() throws IOException, InterruptedException {
    return new DataStream(access);
  }

  @Override
  protected Object execute(DataStream stream, Operation operation)
      throws IOException, JetStreamApiException, InterruptedException, RefusedException {
    if (operation.f().equals("add")) {
      stream.store(operation.key(), operation.value().toString());
      return operation.value();
    }
    List<String> numbers = stream.all(operation.key());
    return numbers.stream().map(StoredText::number).toList();
  }
}
