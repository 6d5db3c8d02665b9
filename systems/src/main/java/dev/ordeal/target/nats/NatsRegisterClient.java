package dev.ordeal.target.nats;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.target.JsonRegisterClient;
import dev.ordeal.workload.RefusedException;
import io.nats.client.JetStreamApiException;
import io.nats.client.api.MessageInfo;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;

/** Reads and writes registers through one server. */
final class NatsRegisterClient extends JsonRegisterClient<DataStream> {
  private static final int ATTEMPTS = 10;

  private final StreamAccess access;
  private final NatsReads reads;
  private final Deletion deletion;

  NatsRegisterClient(StreamAccess access, NatsReads reads, Deletion deletion) {
    this.deletion = deletion;
    this.access = access;
    this.reads = reads;
  }

  @Override
  protected DataStream connect() throws IOException, InterruptedException {
    return new DataStream(access);
  }

  @Override
  protected String read(DataStream stream, String key)
      throws IOException, JetStreamApiException, InterruptedException, RefusedException {
    Optional<MessageInfo> latest =
        reads == NatsReads.QUORUM ? stream.confirmedLatest(key) : stream.latest(key);
    return latest.map(NatsRegisterClient::text).orElse(null);
  }

  @Override
  protected void write(DataStream stream, String key, String text)
      throws IOException, JetStreamApiException {
    stream.store(key, text);
  }

  @Override
  protected void deleteKey(DataStream stream, String key)
      throws IOException, JetStreamApiException, InterruptedException, RefusedException {
    stream.delete(key, deletion);
  }

  @Override
  protected boolean storesEmptyText() {
    return true;
  }

  @Override
  protected boolean compareAndSet(DataStream stream, String key, String expected, String text)
      throws IOException, JetStreamApiException, InterruptedException, RefusedException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Optional<MessageInfo> latest = stream.latest(key);
      if (!holds(latest, expected) && reads == NatsReads.QUORUM) {
        // A leader that was deposed may have answered.
        latest = stream.confirmedLatest(key);
      }
      if (!holds(latest, expected)) {
        return false;
      }
      // Another message in between is no mismatch yet: it may have the same text.
      if (stream.storeAfter(latest.map(MessageInfo::getSeq).orElse(0L), key, text)) {
        return true;
      }
    }
    throw new RefusedException("another client was faster " + ATTEMPTS + " times");
  }

  private static boolean holds(Optional<MessageInfo> latest, String expected) {
    return Objects.equals(expected, latest.map(NatsRegisterClient::text).orElse(null));
  }

  private static String text(MessageInfo message) {
    return message.getData() == null ? "" : new String(message.getData(), UTF_8);
  }
}
