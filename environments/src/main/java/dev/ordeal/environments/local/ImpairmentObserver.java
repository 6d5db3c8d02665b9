package dev.ordeal.environments.local;

import dev.ordeal.environments.local.link.ConnectionProbe;
import dev.ordeal.environments.local.link.ConnectionProbe.Outcome;
import dev.ordeal.environments.local.link.Direction;
import dev.ordeal.environments.local.link.LinkNetwork;
import dev.ordeal.environments.local.link.Traffic;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Impairment;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Measures the effect of impairments: a delay by how long new connections take to be answered, and
 * corruption by counting changed chunks of the nodes' own traffic.
 */
final class ImpairmentObserver {
  private static final double MILLIS = 1_000_000;
  private static final long POLL_MILLIS = 10;

  /** How long to wait for an answer, in addition to the delay. */
  private static final Duration ANSWER = Duration.ofMillis(1_500);

  /** Long enough for several heartbeats of most targets, and to reconnect. */
  private static final Duration WINDOW = Duration.ofSeconds(1);

  /** How many connections to try, if there is time, before links are taken to be delayed. */
  private static final int ROUNDS = 10;

  /** How long to wait for a fast connection after the end of a delay. */
  private static final Duration UNDELAYED_WINDOW = Duration.ofSeconds(3);

  private static final Duration CLEAN_WINDOW = Duration.ofMillis(300);

  private final LinkNetwork links;
  private final Function<String, NodeProcess> nodes;

  ImpairmentObserver(LinkNetwork links, Function<String, NodeProcess> nodes) {
    this.links = links;
    this.nodes = nodes;
  }

  /**
   * Opens new connections in each direction, several times, and takes the fastest, since a busy
   * machine delays some too. A round trip takes at least as long as the delays of both directions
   * together.
   */
  Map<String, Effect> observeDelay(
      Impairment asked, boolean begun, Map<String, Set<Direction>> byNode) throws IOException {
    Duration patience = ANSWER.plusNanos(begun ? 2 * (asked.nanos() + asked.jitterNanos()) : 0);
    long until = System.nanoTime() + (begun ? WINDOW : UNDELAYED_WINDOW).toNanos();
    Map<Direction, Long> fastest = new LinkedHashMap<>();
    int rounds = 0;
    boolean isKnown;
    do {
      ConnectionProbe.along(links, all(byNode), patience)
          .forEach((direction, result) -> {
            if (result.outcome() == Outcome.ANSWERED) {
              fastest.merge(direction, result.nanos(), Math::min);
            }
          });
      rounds++;
      isKnown =
          begun
              ? rounds == ROUNDS
              : fastest.values().stream().allMatch(nanos -> nanos < asked.nanos());
    } while (!isKnown && System.nanoTime() - until < 0);
    Map<String, Effect> effects = new LinkedHashMap<>();
    byNode.forEach((node, directions) -> {
      List<Long> own = directions.stream().filter(fastest::containsKey).map(fastest::get).toList();
      effects.put(node, delayed(node, asked, begun, own, directions.size()));
    });
    return effects;
  }

  private Effect delayed(
      String node, Impairment asked, boolean begun, List<Long> nanos, int links) {
    if (nanos.isEmpty()) {
      return new Effect(
          Status.UNOBSERVED, "no new connection over its links was answered" + stopped(node));
    }
    long least = Collections.min(nanos);
    long most = Collections.max(nanos);
    String words =
        String.format(
            Locale.ROOT,
            "new connections over %d of %d links were answered after %.1f to %.1f ms",
            nanos.size(),
            links,
            least / MILLIS,
            most / MILLIS);
    if (begun ? least < asked.nanos() : most >= asked.nanos()) {
      return new Effect(Status.REFUSED, words);
    }
    return new Effect(Status.INSTALLED, words);
  }

  /**
   * Watches the nodes' traffic for up to a second, until chunks were corrupted on links of each
   * node. After the end of a corruption, checks for 300 ms that no chunk is.
   */
  Map<String, Effect> observeCorruption(boolean begun, Map<String, Set<Direction>> byNode)
      throws InterruptedException {
    Map<Direction, Traffic> before = links.traffic();
    long until = System.nanoTime() + (begun ? WINDOW : CLEAN_WINDOW).toNanos();
    boolean open = true;
    while (open && System.nanoTime() - until < 0) {
      Thread.sleep(POLL_MILLIS);
      Map<Direction, Traffic> now = links.traffic();
      open =
          !begun
              || byNode.values().stream()
                  .anyMatch(directions -> corrupted(directions, before, now) == 0);
    }
    Map<Direction, Traffic> after = links.traffic();
    Map<String, Effect> effects = new LinkedHashMap<>();
    byNode.forEach((node, directions) ->
        effects.put(node, corruption(node, begun, directions, before, after)));
    return effects;
  }

  private Effect corruption(
      String node,
      boolean begun,
      Set<Direction> directions,
      Map<Direction, Traffic> before,
      Map<Direction, Traffic> after) {
    long corrupted = corrupted(directions, before, after);
    long chunks = 0;
    for (Direction direction : directions) {
      chunks += after.get(direction).chunks() - before.get(direction).chunks();
    }
    if (chunks == 0) {
      return new Effect(Status.UNOBSERVED, "no traffic on its links" + stopped(node));
    }
    String words =
        "%s of %s chunks on %s links were corrupted"
            .formatted(corrupted, chunks, directions.size());
    if (begun) {
      return new Effect(corrupted > 0 ? Status.INSTALLED : Status.PARTLY, words);
    }
    return new Effect(corrupted == 0 ? Status.INSTALLED : Status.REFUSED, words);
  }

  private static long corrupted(
      Set<Direction> directions, Map<Direction, Traffic> before, Map<Direction, Traffic> after) {
    long corrupted = 0;
    for (Direction direction : directions) {
      corrupted += after.get(direction).corrupted() - before.get(direction).corrupted();
    }
    return corrupted;
  }

  private static Set<Direction> all(Map<String, Set<Direction>> byNode) {
    Set<Direction> all = new LinkedHashSet<>();
    byNode.values().forEach(all::addAll);
    return all;
  }

  private String stopped(String node) {
    NodeProcess process = nodes.apply(node);
    return process == null || process.runs() ? "" : " (" + node + " " + process.situation() + ")";
  }
}
