package dev.ordeal.recovery;

import dev.ordeal.check.explain.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Counts what the graceful stops of one check do to the requests that are under way. */
public final class GracefulStops {
  private record Stop(String node, long nanos) {}

  /** A quicker request may have ended before the engine has sent the stop signal. */
  private static final long OUTLASTS_SIGNAL_NANOS = 100_000_000L;

  private final long headStartNanos;
  private final List<Stop> stops = new ArrayList<>();
  private final Set<String> killed = new TreeSet<>();
  private final List<String> errors = new ArrayList<>();
  private int underWay;

  /**
   * Creates one that ignores commands with a shorter head start, which may not have connected yet.
   */
  public GracefulStops(long headStartNanos) {
    this.headStartNanos = headStartNanos;
  }

  public void began(String node, long nanos) {
    stops.add(new Stop(node, nanos));
  }

  /** Returns whether a request of this length is surely under way after half of it. */
  public boolean canMeet(long requestNanos) {
    return requestNanos / 2 >= headStartNanos;
  }

  public void hadToKill(String service) {
    killed.add(service);
  }

  /**
   * Hears that a write or a run of the tests has just ended.
   *
   * @param isExpected says whether it may fail at the stop of a node, as if it ran within that one
   */
  public void requestEnded(long beganNanos, Predicate<String> isExpected, Optional<String> error) {
    List<Stop> met =
        stops.stream().filter(stop -> stop.nanos >= beganNanos + headStartNanos).toList();
    if (!met.isEmpty() && met.stream().map(Stop::node).noneMatch(isExpected)) {
      underWay++;
      error.ifPresent(errors::add);
    }
  }

  /** Hears how a repeated request has ended that the stopped service had when its stop began. */
  public void servedRequestEnded(long nanos, Optional<String> error) {
    if (error.isPresent() || nanos >= OUTLASTS_SIGNAL_NANOS) {
      underWay++;
      error.ifPresent(errors::add);
    }
  }

  /** Counts the requests that began while a service that should serve had its pods replaced. */
  public void podsReplaced(Outcomes requests, long fromNanos, long untilNanos) {
    for (Outcomes.Sample each : requests.samples()) {
      if (each.beganNanos() <= untilNanos && each.endedNanos() >= fromNanos) {
        underWay++;
        if (each.isError()) {
          errors.add(
              "the first %s %s after the fault began"
                  .formatted(
                      each.fate() == Outcomes.Fate.FAILED ? "failed" : "hung",
                      Phrases.seconds(Math.max(0, each.beganNanos() - fromNanos))));
        }
      }
    }
  }

  /** Returns the words for a cell; none if the stops did no harm. */
  public String brief() {
    List<String> parts = new ArrayList<>();
    if (!errors.isEmpty()) {
      parts.add(errors.size() + " dropped");
    }
    if (!killed.isEmpty()) {
      parts.add("killed");
    }
    return String.join(", ", parts);
  }

  boolean hasDropped() {
    return !errors.isEmpty();
  }

  List<String> harms() {
    List<String> all = new ArrayList<>();
    if (!errors.isEmpty()) {
      all.add(
          "a graceful stop dropped %s of %s under way: %s"
              .formatted(errors.size(), Phrases.count(underWay, "request"), errors.get(0)));
    }
    killed.forEach(service ->
        all.add("service " + service + " did not stop within its grace period, and was killed"));
    return all;
  }

  /** Says so if no request can have shown whether a stop drops any. */
  public Optional<String> lackOfRequests() {
    return stops.isEmpty() || underWay > 0
        ? Optional.empty()
        : Optional.of(
            "No request was under way at the stop, so none could be dropped. The setting no-downtime needs a request that takes over a second, or over 100 ms if Ordeal can repeat it.");
  }
}
