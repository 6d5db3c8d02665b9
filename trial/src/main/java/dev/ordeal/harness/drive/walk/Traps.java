package dev.ordeal.harness.drive.walk;

import dev.ordeal.harness.walk.EventKind;
import dev.ordeal.harness.walk.StepText;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Counts the events of simulated programs, and triggers the faults that wait for one. */
public final class Traps implements Predicate<ProgramEvent> {
  /** A trap that is set. */
  static final class Trap {
    private final WalkStep.AtEvent step;
    private int seen;
    private boolean sprung;

    private Trap(WalkStep.AtEvent step) {
      this.step = step;
    }

    WalkStep.AtEvent step() {
      return step;
    }

    /** Returns the sentence that says that the trap's event never came. */
    String neverSprung() {
      return "The fault of '%s' never landed: %s had %s such events."
          .formatted(StepText.of(step), step.node(), seen);
    }

    boolean hasSprung() {
      return sprung;
    }
  }

  private final List<String> nodes;
  private final List<Trap> set = new ArrayList<>();
  private final Set<EventKind> kinds = new LinkedHashSet<>();
  private final Map<ProgramEvent.Kind, long[]> counts = new EnumMap<>(ProgramEvent.Kind.class);
  private Consumer<Trap> spring = trap -> {};

  private Predicate<ProgramEvent> scheduled = event -> false;

  public Traps(List<String> nodes) {
    this.nodes = nodes;
  }

  /** Sets the listener of triggered traps. It must give the loop a task. */
  void onSpring(Consumer<Trap> listener) {
    spring = listener;
  }

  /** Passes each event on to the {@link ScheduledFaults}. */
  void alsoTell(Predicate<ProgramEvent> listener) {
    scheduled = listener;
  }

  Trap set(WalkStep.AtEvent step) {
    Trap trap = new Trap(step);
    set.add(trap);
    return trap;
  }

  boolean isAnySet() {
    return !set.isEmpty();
  }

  /** Removes all traps that were not triggered. */
  void remove() {
    set.clear();
  }

  /** Returns the kinds of events so far, in the order of their first time. */
  List<EventKind> kinds() {
    return List.copyOf(kinds);
  }

  /** Returns how many events of the given kind a node has had. */
  long count(String node, ProgramEvent.Kind kind) {
    return counts(kind)[nodes.indexOf(node)];
  }

  private long[] counts(ProgramEvent.Kind kind) {
    return counts.computeIfAbsent(kind, first -> new long[nodes.size()]);
  }

  @Override
  public boolean test(ProgramEvent event) {
    if (!nodes.contains(event.host())) {
      return false;
    }
    counts(event.kind())[nodes.indexOf(event.host())]++;
    EventKind.of(event).ifPresent(kinds::add);
    boolean any = scheduled.test(event);
    if (set.isEmpty()) {
      return any;
    }
    for (Trap trap : List.copyOf(set)) {
      WalkStep.AtEvent step = trap.step;
      if (step.node().equals(event.host())
          && step.kind().matches(event)
          && ++trap.seen == step.count()) {
        trap.sprung = true;
        set.remove(trap);
        spring.accept(trap);
        any = true;
      }
    }
    return any;
  }
}
