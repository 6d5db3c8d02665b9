package dev.ordeal.environments.local;

import dev.ordeal.environments.local.link.ConnectionProbe;
import dev.ordeal.environments.local.link.ConnectionProbe.Outcome;
import dev.ordeal.environments.local.link.Direction;
import dev.ordeal.environments.local.link.LinkNetwork;
import dev.ordeal.environments.local.link.Traffic;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Grudge;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks whether links are cut or restored, by the nodes' own traffic and by opening new
 * connections.
 */
final class CutObserver {
  /** Long enough for several heartbeats of most targets. */
  private static final Duration WINDOW = Duration.ofMillis(300);

  private static final Duration ANSWER = Duration.ofMillis(1_500);
  private static final long POLL_MILLIS = 10;

  /** The observation of one direction of a link. */
  record Observation(Direction direction, Status status, String words) {}

  private final LinkNetwork links;
  private final Function<String, NodeProcess> nodes;

  CutObserver(LinkNetwork links, Function<String, NodeProcess> nodes) {
    this.links = links;
    this.nodes = nodes;
  }

  /**
   * Checks for 300 ms that no bytes arrive in these directions and that new connections fail. The
   * status is at best {@link Status#UNOBSERVED} if one end does not run, or if two nodes have never
   * used their link, because no traffic can stop there. This does not apply to links of clients,
   * since most clients use only one node.
   */
  List<Observation> observeCut(Collection<Direction> directions)
      throws IOException, InterruptedException {
    if (directions.isEmpty()) {
      return List.of();
    }
    long until = System.nanoTime() + WINDOW.toNanos();
    Map<Direction, Traffic> before = links.traffic();
    Set<Direction> both = new LinkedHashSet<>(directions);
    directions.forEach(direction -> both.add(direction.opposite()));
    Map<Direction, Outcome> outcomes = tryConnections(both, WINDOW);
    Thread.sleep(Math.max(0, (until - System.nanoTime()) / 1_000_000));
    Map<Direction, Traffic> after = links.traffic();
    List<Observation> observations = new ArrayList<>();
    for (Direction direction : directions) {
      long arrived = after.get(direction).delivered() - before.get(direction).delivered();
      long held = after.get(direction).held();
      // Nodes do not connect to clients, so there may be only one.
      List<Outcome> tried =
          Stream.of(direction, direction.opposite())
              .map(outcomes::get)
              .filter(Objects::nonNull)
              .toList();
      boolean noConnection = tried.stream().allMatch(Outcome.SILENT::equals);
      String words =
          (arrived == 0 ? "nothing" : arrived + " bytes")
              + " in "
              + WINDOW.toMillis()
              + " ms, "
              + held
              + " bytes held, "
              + (noConnection
                  ? "no new connection"
                  : "new connections "
                      + tried.stream().map(CutObserver::word).collect(Collectors.joining("/")));
      Status status = cutStatus(arrived, held, noConnection);
      if (status == Status.INSTALLED
          && !Grudge.isClients(direction.from())
          && isUnused(after.get(direction))
          && isUnused(after.get(direction.opposite()))) {
        observations.add(
            judged(direction, Status.UNOBSERVED, "cut, but no node has ever sent anything there"));
      } else {
        observations.add(judged(direction, status, words));
      }
    }
    return observations;
  }

  private static boolean isUnused(Traffic traffic) {
    return traffic.delivered() == 0 && traffic.held() == 0;
  }

  private static Status cutStatus(long arrived, long held, boolean noConnection) {
    if (arrived == 0 && noConnection) {
      return Status.INSTALLED;
    }
    // If nothing was sent, missing bytes prove nothing.
    return noConnection || (arrived == 0 && held > 0) ? Status.PARTLY : Status.REFUSED;
  }

  /**
   * Checks that these directions work again: bytes of the nodes arrive, or a new connection is
   * answered. If one end does not run, this cannot be observed.
   *
   * @param before the traffic before the links were healed
   */
  List<Observation> observeHealed(Collection<Direction> directions, Map<Direction, Traffic> before)
      throws IOException, InterruptedException {
    Map<Direction, Observation> seen = new LinkedHashMap<>();
    List<Direction> open = new ArrayList<>();
    for (Direction direction : directions) {
      if (stoppedEnd(direction) == null) {
        open.add(direction);
      } else {
        seen.put(direction, judged(direction, Status.UNOBSERVED, "healed, but not observed"));
      }
    }
    long until = System.nanoTime() + WINDOW.toNanos();
    awaitBytes(open, before, seen);
    while (!open.isEmpty() && System.nanoTime() - until < 0) {
      Thread.sleep(POLL_MILLIS);
      awaitBytes(open, before, seen);
    }
    Map<Direction, Outcome> outcomes = tryConnections(open, ANSWER);
    awaitBytes(open, before, seen);
    for (Direction direction : open) {
      Outcome outcome = outcomes.get(direction);
      seen.put(
          direction,
          outcome == Outcome.ANSWERED
              ? new Observation(direction, Status.INSTALLED, "a new connection was answered")
              : new Observation(
                  direction,
                  Status.REFUSED,
                  "no bytes, and a new connection was " + word(outcome)));
    }
    return directions.stream().map(seen::get).toList();
  }

  private void awaitBytes(
      List<Direction> open, Map<Direction, Traffic> before, Map<Direction, Observation> seen) {
    Map<Direction, Traffic> now = links.traffic();
    open.removeIf(direction -> {
      long arrived = now.get(direction).delivered() - before.get(direction).delivered();
      if (arrived > 0) {
        seen.put(direction, new Observation(direction, Status.INSTALLED, arrived + " bytes"));
      }
      return arrived > 0;
    });
  }

  private Map<Direction, Outcome> tryConnections(Collection<Direction> directions, Duration time)
      throws IOException {
    Map<Direction, Outcome> outcomes = new LinkedHashMap<>();
    ConnectionProbe.along(links, directions, time)
        .forEach((direction, outcome) -> outcomes.put(direction, outcome.outcome()));
    return outcomes;
  }

  private Observation judged(Direction direction, Status status, String words) {
    String stoppedEnd = stoppedEnd(direction);
    if (stoppedEnd == null) {
      return new Observation(direction, status, words);
    }
    Status atMost = status == Status.INSTALLED ? Status.UNOBSERVED : status;
    return new Observation(direction, atMost, words + " (" + stoppedEnd + ")");
  }

  /** Describes the end that does not run; null if both do. */
  private String stoppedEnd(Direction direction) {
    for (String node : List.of(direction.from(), direction.to())) {
      NodeProcess process = nodes.apply(node);
      if (process != null && !process.runs()) {
        return node + " " + process.situation();
      }
    }
    return null;
  }

  private static String word(Outcome outcome) {
    return switch (outcome) {
      case SILENT -> "not made";
      case REFUSED -> "refused";
      case RESET -> "reset";
      case CONNECTED -> "made but not answered";
      case ANSWERED -> "answered";
    };
  }
}
