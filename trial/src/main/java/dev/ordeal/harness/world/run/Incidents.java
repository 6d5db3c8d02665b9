package dev.ordeal.harness.world.run;

import dev.ordeal.harness.runner.Course;
import dev.ordeal.harness.runner.TestStage;
import dev.ordeal.harness.runner.WalkFaults;
import dev.ordeal.harness.walk.EventKind;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Injects a run's faults at their moments, ends them, and counts the run's events. */
final class Incidents {
  private static final long DELAY_NANOS = 1_500_000_000L;
  private static final long FSYNC_NANOS = 500_000_000L;

  private static final class Waiting {
    private final Incident incident;
    private int seen;

    Waiting(Incident incident) {
      this.incident = incident;
    }

    boolean counts(ProgramEvent event) {
      return incident.moment() instanceof Moment.AtEvent at
          && at.node().equals(event.host())
          && at.kind().matches(event);
    }
  }

  private record Kind(String node, EventKind kind) {}

  private final TestStage stage;
  private final WalkFaults faults;
  private final List<Incident> given;
  private final List<Waiting> waiting = new ArrayList<>();
  private final List<Incident> inForce = new ArrayList<>();
  private final List<Course.Taken> landed = new ArrayList<>();
  private final Map<Kind, Integer> counts = new LinkedHashMap<>();
  private final List<ProgramEvent> heard = new ArrayList<>();
  private Runnable whenEnded = () -> {};
  private boolean wasOpen;
  private boolean open;
  private long openedAt;

  /** How long faults were allowed before {@link #openedAt}. */
  private long earlierNanos;

  /** Prepares a run in which these faults must land. */
  Incidents(TestStage stage, List<Incident> given) {
    this.given = given;
    given.forEach(incident -> waiting.add(new Waiting(incident)));
    this.stage = stage;
    this.faults = stage.faults();
  }

  /** Starts a phase with faults, and adds these to the pending ones. */
  void open(List<Incident> more) {
    earlierNanos = elapsed();
    more.forEach(this::await);
    openedAt = stage.now();
    open = true;
    wasOpen = true;
    for (Waiting each : waiting) {
      if (each.incident.moment() instanceof Moment.AtTime time) {
        stage.after(
            Math.max(0, time.nanos() - earlierNanos),
            () -> {
              if (open && elapsed() >= time.nanos() && waiting.remove(each)) {
                land(each.incident);
              }
            });
      }
    }
  }

  /** Moments count from the first {@link #open}, as they do when the run is repeated. */
  private void await(Incident incident) {
    if (incident.moment() instanceof Moment.AtTime time && time.nanos() < earlierNanos) {
      return;
    }
    Waiting each = new Waiting(incident);
    each.seen = (int) heard.stream().filter(each::counts).count();
    waiting.add(each);
  }

  /**
   * Ends the phase, and continues when the active faults have run their length. Pending drawn
   * faults are dropped, since the test may allow other faults or victims next.
   */
  void close(Runnable then) {
    waiting.removeIf(each -> !given.contains(each.incident));
    earlierNanos = elapsed();
    open = false;
    if (inForce.isEmpty()) {
      then.run();
    } else {
      whenEnded = then;
    }
  }

  private long elapsed() {
    return earlierNanos + (open ? stage.now() - openedAt : 0);
  }

  /** Hears an event of a node, and returns whether a fault lands before any thread goes on. */
  boolean hear(ProgramEvent event) {
    if (!open) {
      return false;
    }
    heard.add(event);
    Sends.kind(event)
        .ifPresent(kind -> counts.merge(new Kind(event.host(), kind), 1, Integer::sum));
    boolean any = false;
    for (Waiting each : List.copyOf(waiting)) {
      if (each.incident.moment() instanceof Moment.AtEvent at
          && each.counts(event)
          && ++each.seen == at.count()) {
        waiting.remove(each);
        // A dropped fault must not end the thread's step, because a replay omits it.
        if (canLand(each.incident)) {
          stage.deployment().loop().execute(() -> land(each.incident));
          any = true;
        }
      }
    }
    return any;
  }

  /** A node gets one fault at a time, so that each fault lasts its stated length. */
  private boolean canLand(Incident incident) {
    List<String> nodes = incident.nodes();
    boolean busy =
        inForce.stream()
            .anyMatch(
                other ->
                    (isSlow(other) && isSlow(incident))
                        || other.nodes().stream().anyMatch(nodes::contains));
    return !busy
        && faults.in().containsAll(nodes)
        && (incident.harm() != Harm.RESET
            || nodes.stream().anyMatch(stage.deployment().testBed()::hasConnections));
  }

  private void land(Incident incident) {
    List<String> nodes = incident.nodes();
    if (!canLand(incident)) {
      return;
    }
    landed.add(new Course.Taken(incident.words(), stage.now()));
    if (incident.harm() == Harm.RESET) {
      reset(nodes);
      return;
    }
    inForce.add(incident);
    switch (incident.harm()) {
      case DELAY ->
          faults.slow(new WalkStep.Slow(WalkStep.Part.LINKS, nodes, DELAY_NANOS), () -> {});
      case SLOW_DISK ->
          faults.slow(new WalkStep.Slow(WalkStep.Part.DISK, nodes, FSYNC_NANOS), () -> {});
      default ->
          faults.out(
              new WalkStep.Out(WalkStep.Way.valueOf(incident.harm().name()), nodes), () -> {});
    }
    stage.after(incident.nanos(), () -> end(incident));
  }

  /** Resets the connections of these nodes, and records a fault if they had any. */
  void reset(List<String> nodes) {
    int count = nodes.stream().mapToInt(stage.deployment().testBed()::resetConnections).sum();
    if (count > 0) {
      faults.note(Harm.RESET.word(), nodes, count + " connections were reset");
    }
  }

  private static boolean isSlow(Incident incident) {
    return incident.harm() == Harm.DELAY || incident.harm() == Harm.SLOW_DISK;
  }

  private void end(Incident incident) {
    inForce.remove(incident);
    if (isSlow(incident)) {
      faults.fast(() -> {});
    } else {
      faults.back(incident.nodes(), () -> {});
    }
    if (inForce.isEmpty()) {
      Runnable then = whenEnded;
      whenEnded = () -> {};
      then.run();
    }
  }

  /** Returns the faults that landed as steps, and the last moment of each kind as its events. */
  Course course() {
    List<String> moments = new ArrayList<>();
    if (wasOpen) {
      moments.add(new Moment.AtTime(elapsed()).words());
    }
    counts.forEach(
        (kind, n) -> moments.add(new Moment.AtEvent(kind.node(), kind.kind(), n).words()));
    List<String> doubts =
        given.stream()
            .map(Incident::words)
            .filter(line -> landed.stream().noneMatch(step -> step.line().equals(line)))
            .map(line -> "The fault '" + line + "' never landed.")
            .toList();
    return new Course(List.of(), doubts, landed, moments, List.of());
  }
}
