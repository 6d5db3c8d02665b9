package dev.ordeal.environments.observed;

import dev.ordeal.environments.observed.Effect.Amount;
import java.util.List;
import java.util.Map;

/** Observes how far the time of day of nodes is ahead of the kernel's. */
final class ClockObserver implements Observer {
  private static final int ANSWER_MILLIS = 5_000;
  private static final int PATIENCE_SECONDS = 10;

  /** Less than half of the smallest fault, and time enough for a busy machine. */
  private static final long TOLERATED_MILLIS = 140;

  private final Nodes nodes;
  private final List<?> victims;
  private final long millis;

  ClockObserver(Nodes nodes, List<?> victims, long nanos) {
    this.nodes = nodes;
    this.victims = victims;
    this.millis = nanos / 1_000_000;
  }

  @Override
  public void before() {
    // No other fault affects this clock.
  }

  @Override
  public Map<String, Effect> during() {
    return nodes.each(node -> await(node, victims.contains(node) ? Amount.ALL : Amount.NONE));
  }

  @Override
  public Map<String, Effect> after() {
    return nodes.each(node -> await(node, Amount.NONE));
  }

  private Effect await(String node, Amount expected) {
    return Nodes.last(PATIENCE_SECONDS, () -> look(node), effect -> effect.amount() == expected);
  }

  private Effect look(String node) {
    Answer answer = Answer.to("AHEAD", nodes.address(node, ObserverTarget.FILES), ANSWER_MILLIS);
    if (!answer.isGiven()) {
      return new Effect(Amount.UNKNOWN, answer.text());
    }
    long ahead = Long.parseLong(answer.text());
    Amount amount = Amount.SOME;
    if (Math.abs(ahead) < TOLERATED_MILLIS) {
      amount = Amount.NONE;
    } else if (Math.abs(ahead - millis) < TOLERATED_MILLIS) {
      amount = Amount.ALL;
    }
    return new Effect(amount, "its time of day is %d ms ahead".formatted(ahead));
  }
}
