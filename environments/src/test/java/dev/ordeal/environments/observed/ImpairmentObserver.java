package dev.ordeal.environments.observed;

import dev.ordeal.environments.observed.Nodes.Beats;
import dev.ordeal.environments.observed.Nodes.Link;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Observes links that are late, lose beats or change them. */
final class ImpairmentObserver extends LinkObserver {
  private static final int PATIENCE_SECONDS = 20;

  /** Far less than what a fault loses. */
  private static final double LOST = 0.05;

  /** Enough to see a share of 20 %. */
  private static final int MANY = 120;

  private static final int SOME = 40;
  private static final int FEW = 3;

  /** {@code delay}, {@code loss} or {@code corrupt}. */
  private final String kind;

  /** The nodes, the direction, and how much is affected. */
  private final Map<String, Object> details;

  ImpairmentObserver(Nodes nodes, String kind, Map<String, Object> details) {
    super(nodes);
    this.kind = kind;
    this.details = details;
  }

  private boolean concerns(Link link) {
    List<?> victims = (List<?>) details.get("nodes");
    String way = (String) details.get("way");
    return (!way.equals("to") && victims.contains(link.from()))
        || (!way.equals("from") && victims.contains(link.to()));
  }

  private long number(String name) {
    return ((Number) details.get(name)).longValue();
  }

  private boolean isAffected(Beats beats) {
    return switch (kind) {
      case "delay" ->
          beats.fastestMicros() < 0
              || (beats.fastestMicros() + nodes.toleranceMicros()) * 1_000 >= number("nanos");
      case "loss" -> beats.lost() >= beats.all() * LOST;
      default -> beats.changed() > 0;
    };
  }

  private int enough() {
    return kind.equals("delay") ? FEW : kind.equals("loss") ? MANY : SOME;
  }

  /** The effect is whole if all links that should be affected are, and no others. */
  @Override
  public Map<String, Effect> during() {
    long since = Nodes.nowMicros();
    Nodes.await(
        PATIENCE_SECONDS,
        () ->
            beatsSince(since).entrySet().stream()
                .allMatch(each ->
                    each.getValue().all() >= enough()
                        && (concerns(each.getKey()) || !isAffected(each.getValue()))));
    Map<Link, Beats> beats = beatsSince(since);
    return effects(beats, true);
  }

  /** Looks at a later time if there was an effect, as a busy machine delays and loses beats too. */
  @Override
  public Map<String, Effect> after() {
    int tries = kind.equals("corrupt") ? 1 : 3;
    Map<String, Effect> effects = Map.of();
    for (int i = 0; i < tries; i++) {
      long since = Nodes.nowMicros();
      Nodes.await(
          PATIENCE_SECONDS,
          () -> beatsSince(since).values().stream().allMatch(each -> each.all() >= enough()));
      effects = effects(beatsSince(since), false);
      if (effects.values().stream().allMatch(Effect::isNone)) {
        return effects;
      }
    }
    return effects;
  }

  private Map<String, Effect> effects(Map<Link, Beats> beats, boolean inForce) {
    Map<String, Effect> effects = new LinkedHashMap<>();
    for (String node : nodes.names()) {
      Map<Link, Beats> own = new LinkedHashMap<>(beats);
      own.keySet()
          .removeIf(
              link -> !concerns(link) || !(link.from().equals(node) || link.to().equals(node)));
      List<Boolean> parts = own.values().stream().map(this::isAffected).toList();
      effects.put(
          node,
          own.isEmpty()
              ? new Effect(Effect.Amount.UNKNOWN, "its links were silent before")
              : Effect.of(parts, own.toString()));
    }
    if (inForce) {
      beats.forEach((link, seen) -> {
        if (!concerns(link) && isAffected(seen)) {
          effects.put(link.to(), new Effect(Effect.Amount.SOME, link + " is affected: " + seen));
        }
      });
    }
    return effects;
  }
}
