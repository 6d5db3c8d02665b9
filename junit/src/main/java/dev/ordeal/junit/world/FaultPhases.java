package dev.ordeal.junit.world;

import dev.ordeal.runner.Course;
import dev.ordeal.runner.TestStage;
import dev.ordeal.runner.walk.EventKind;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.Trigger;
import dev.ordeal.runner.walk.WalkStep.Scheduled;
import dev.ordeal.runner.walker.ScheduledFaults;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The phases in which a run of a test allows faults, and the events of its nodes within them. */
final class FaultPhases {
  private record Kind(String node, EventKind kind) {}

  private final ScheduledFaults scheduled;
  private final List<Scheduled> given;
  private final Map<Kind, Integer> counts = new LinkedHashMap<>();
  private final List<ProgramEvent> heard = new ArrayList<>();
  private final Set<String> drawnInPhase = new HashSet<>();
  private boolean wasOpen;

  /** Prepares a run in which these faults must land. */
  FaultPhases(TestStage stage, List<Scheduled> given, Consumer<Scheduled> beforeLanding) {
    this.scheduled = stage.newSchedule();
    scheduled.beforeLanding(beforeLanding);
    this.given = given;
    given.forEach(scheduled::add);
  }

  /**
   * Starts a phase with more faults. Triggers count from the first phase, as they do in a replay.
   */
  void open(List<Scheduled> drawn) {
    for (Scheduled line : drawn) {
      if (!drawnInPhase.add(StepText.of(line))) {
        continue;
      }
      Trigger trigger = line.trigger().orElse(new Trigger.AtTime(0));
      if (trigger instanceof Trigger.AtEvent event) {
        scheduled.addDrawn(line, heard.stream().filter(event::counts).count());
      } else if (trigger instanceof Trigger.AtTime time && time.nanos() >= scheduled.elapsed()) {
        scheduled.addDrawn(line, 0);
      }
    }
    wasOpen = true;
    scheduled.open();
  }

  /** Ends the phase. Drawn faults that still wait are dropped, since the next may allow others. */
  void close(Runnable then) {
    drawnInPhase.clear();
    scheduled.close(given, then);
  }

  int landed() {
    return scheduled.landed().size();
  }

  /** Hears an event of a node, and returns whether a fault lands before any thread goes on. */
  boolean hear(ProgramEvent event) {
    if (scheduled.isOpen()) {
      heard.add(event);
      Sends.kind(event)
          .ifPresent(kind -> counts.merge(new Kind(event.host(), kind), 1, Integer::sum));
    }
    return scheduled.hear(event);
  }

  /** Returns the faults that landed as steps, and the last moment of each kind as its events. */
  Course course() {
    List<String> moments = new ArrayList<>();
    if (wasOpen) {
      moments.add(new Trigger.AtTime(scheduled.elapsed()).words());
    }
    counts.forEach(
        (kind, n) -> moments.add(new Trigger.AtEvent(kind.node(), kind.kind(), n).words()));
    return new Course(
        List.of(),
        scheduled.missed(given),
        scheduled.landed().stream().map(Course.Taken::of).toList(),
        moments,
        List.of());
  }
}
