package dev.ordeal.environments;

import dev.ordeal.harness.target.MessageText;

/**
 * A message between two nodes of a simulated cluster.
 *
 * @param from the sender
 * @param to the receiver
 * @param sentNanos when it was sent, in the environment's time
 * @param receivedNanos when it was first handled, or {@link #NEVER}
 * @param text its content
 */
public record SentMessage(
    String from, String to, long sentNanos, long receivedNanos, MessageText text) {
  /** The time of receipt of a lost message. */
  public static final long NEVER = Long.MAX_VALUE;

  /** Returns the message with times that count from the start of the trial. */
  public SentMessage since(long begunAtNanos) {
    return new SentMessage(
        from,
        to,
        sentNanos - begunAtNanos,
        receivedNanos == NEVER ? NEVER : receivedNanos - begunAtNanos,
        text);
  }
}
