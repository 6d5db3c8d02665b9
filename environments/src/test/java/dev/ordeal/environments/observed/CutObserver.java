package dev.ordeal.environments.observed;

import dev.ordeal.environments.observed.Effect.Amount;
import dev.ordeal.environments.observed.Nodes.Beats;
import dev.ordeal.environments.observed.Nodes.Link;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** Observes a partition: whom each node hears, and which clients reach it. */
final class CutObserver extends LinkObserver {
  private static final String CLIENTS = "clients of ";
  private static final int SILENCE_MILLIS = 300;
  private static final int PATIENCE_SECONDS = 10;

  /** From each node to the senders that it must not hear. */
  private final Map<?, ?> deaf;

  CutObserver(Nodes nodes, Map<?, ?> deaf) {
    super(nodes);
    this.deaf = deaf;
  }

  private boolean isCut(String from, String to) {
    return deaf.get(to) instanceof Collection<?> senders && senders.contains(from);
  }

  private boolean cutsClients() {
    return deaf.values().stream().anyMatch(senders -> senders.toString().contains(CLIENTS));
  }

  /** The effect is whole if a node hears exactly those that it should. */
  @Override
  public Map<String, Effect> during() {
    long since = Nodes.nowMicros();
    Nodes.sleep(SILENCE_MILLIS);
    Nodes.await(
        PATIENCE_SECONDS,
        () ->
            beatsSince(since).entrySet().stream()
                .filter(each -> !isCut(each.getKey().from(), each.getKey().to()))
                .allMatch(each -> each.getValue().arrived() > 0));
    Map<Link, Beats> beats = beatsSince(since);
    return nodes.each(node -> {
      Map<String, Boolean> heard = heard(node, beats);
      if (heard.isEmpty()) {
        return new Effect(Amount.UNKNOWN, "its links were silent before");
      }
      boolean anySilent =
          heard.entrySet().stream()
              .anyMatch(each -> !each.getValue() && isCut(each.getKey(), node));
      boolean asIntended =
          heard.entrySet().stream().allMatch(each -> each.getValue() != isCut(each.getKey(), node));
      Amount amount = asIntended ? Amount.ALL : anySilent ? Amount.SOME : Amount.NONE;
      return new Effect(amount, words(heard));
    });
  }

  @Override
  public Map<String, Effect> after() {
    long since = Nodes.nowMicros();
    Nodes.await(
        PATIENCE_SECONDS,
        () -> beatsSince(since).values().stream().allMatch(each -> each.arrived() > 0));
    Map<Link, Beats> beats = beatsSince(since);
    return nodes.each(node -> {
      Map<String, Boolean> heard = heard(node, beats);
      return Effect.of(heard.values().stream().map(is -> !is).toList(), words(heard));
    });
  }

  /** Returns for each sender whether the node hears it. */
  private Map<String, Boolean> heard(String node, Map<Link, Beats> beats) {
    Map<String, Boolean> heard = new LinkedHashMap<>();
    for (String sender : nodes.names()) {
      Beats arriving = beats.get(new Link(sender, node));
      if (arriving != null) {
        heard.put(sender, arriving.arrived() > 0);
        if (cutsClients()) {
          Answer answer =
              Answer.to("WHO", nodes.views().get(sender).address(node, ObserverTarget.FILES));
          heard.put(CLIENTS + sender, answer.isGiven());
        }
      }
    }
    return heard;
  }

  private static String words(Map<String, Boolean> heard) {
    return "hears " + heard;
  }
}
