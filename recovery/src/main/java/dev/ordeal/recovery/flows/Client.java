package dev.ordeal.recovery.flows;

import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.Exchange;
import java.util.Optional;

/** Sends the requests of flows to one copy of a stack. Its methods block. */
public interface Client {
  /** Sends a request, and returns its answer unless that takes too long. */
  Optional<Answer> send(Exchange request);

  void pause(long nanos);

  long now();
}
