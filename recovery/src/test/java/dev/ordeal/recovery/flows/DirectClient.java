package dev.ordeal.recovery.flows;

import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.calls.Resender;
import java.util.Optional;

/**
 * Sends requests to an application that answers at once, in a time that only its pauses advance.
 */
public final class DirectClient implements Client {
  private final Resender sender;
  private long nowNanos;

  public DirectClient(Resender sender) {
    this.sender = sender;
  }

  @Override
  public Optional<Answer> send(Exchange request) {
    return sender.send(request, request).flatMap(any -> request.answer());
  }

  @Override
  public void pause(long nanos) {
    nowNanos += nanos;
  }

  @Override
  public long now() {
    return nowNanos;
  }
}
