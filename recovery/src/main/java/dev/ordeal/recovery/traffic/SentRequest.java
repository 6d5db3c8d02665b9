package dev.ordeal.recovery.traffic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.RequestSender;
import dev.ordeal.recovery.TrafficClock;
import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.calls.Resender;
import java.io.ByteArrayOutputStream;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A request that is being sent. Thread-safe. */
final class SentRequest implements CallTaps.Observer {
  /** After this long, its user gives up. */
  static final long PATIENCE_NANOS = 10_000_000_000L;

  /**
   * How it has ended.
   *
   * @param answer empty if its connection has failed, or its time is up
   */
  record Reply(long beganNanos, long endedNanos, Optional<Answer> answer, boolean isTimedOut) {
    long nanos() {
      return endedNanos - beganNanos;
    }

    /** Describes the answer by its status alone, since its body may be secret. */
    String words() {
      return answer.map(each -> "got " + each.status()).orElse("got no answer");
    }
  }

  private enum End {
    BY_SERVER,
    BY_TIME
  }

  private final long beganNanos;

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final CompletableFuture<End> end = new CompletableFuture<>();
  private final CompletableFuture<Reply> reply;
  private volatile boolean isDelivered;

  SentRequest(Exchange recorded, Resender sender, TrafficClock clock) {
    beganNanos = clock.now();
    Optional<RequestSender.Sent> handle = sender.send(recorded, this);
    if (handle.isEmpty()) {
      end.complete(End.BY_SERVER);
    }
    CompletableFuture<End> timed = end; // The timer must not keep the bytes of the answer.
    clock.after(PATIENCE_NANOS, () -> timed.complete(End.BY_TIME));
    reply =
        end.thenApply(how -> {
          handle.ifPresent(RequestSender.Sent::end);
          return new Reply(
              beganNanos,
              clock.now(),
              Answer.of(bytes.toByteArray()).filter(any -> how == End.BY_SERVER),
              how == End.BY_TIME);
        });
  }

  CompletableFuture<Reply> reply() {
    return reply;
  }

  long beganNanos() {
    return beganNanos;
  }

  /** Returns whether its service has accepted the connection and got all its bytes. */
  boolean isDelivered() {
    return isDelivered;
  }

  @Override
  public void sent(byte[] none) {
    isDelivered = true;
  }

  @Override
  public void answered(byte[] part) {
    bytes.writeBytes(part);
    if (bytes.size() >= Answer.MOST_BYTES || Answer.isWhole(bytes.toString(ISO_8859_1))) {
      end.complete(End.BY_SERVER);
    }
  }

  @Override
  public void closed(boolean byCaller) {
    end.complete(End.BY_SERVER);
  }
}
