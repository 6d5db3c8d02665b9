package dev.ordeal.environments.simulated;

import dev.ordeal.environments.SentMessage;
import dev.ordeal.harness.target.MessageText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Records the messages between simulated nodes for a diagram. An arriving message is recognized by
 * its content. Recording changes nothing in the simulation, but takes memory, so it must be
 * switched on.
 */
final class MessageLog {
  /** Identifies a message on its way. */
  private record Transit(String from, String to, Object message) {}

  private static final class Recorded {
    private final Transit transit;
    private final long sentNanos;
    private long receivedNanos = SentMessage.NEVER;

    private Recorded(Transit transit, long sentNanos) {
      this.transit = transit;
      this.sentNanos = sentNanos;
    }
  }

  private final List<Recorded> all = new ArrayList<>();

  /** The last message with each content. */
  private final Map<Transit, Recorded> last = new LinkedHashMap<>();

  private boolean recording;

  void begin() {
    recording = true;
  }

  void sent(long now, String from, String to, Object message) {
    if (recording) {
      Recorded recorded = new Recorded(new Transit(from, to, message), now);
      all.add(recorded);
      last.put(recorded.transit, recorded);
    }
  }

  void received(long now, String from, String to, Object message) {
    if (recording) {
      Recorded recorded = last.get(new Transit(from, to, message));
      if (recorded != null && recorded.receivedNanos == SentMessage.NEVER) {
        recorded.receivedNanos = now;
      }
    }
  }

  /** Returns the messages that can be described, in the order in which they were sent. */
  List<SentMessage> described(Function<Object, Optional<MessageText>> describe) {
    List<SentMessage> messages = new ArrayList<>();
    for (Recorded each : all) {
      describe
          .apply(each.transit.message())
          .map(text ->
              new SentMessage(
                  each.transit.from(), each.transit.to(), each.sentNanos, each.receivedNanos, text))
          .ifPresent(messages::add);
    }
    return messages;
  }
}
