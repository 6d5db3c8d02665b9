package dev.ordeal.runner.walker;

import dev.ordeal.runner.walk.EventKind;
import dev.ordeal.runner.walk.RoleEvent;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Counts the events of simulated programs, and triggers the faults that wait for one. */
public final class Traps implements Predicate<ProgramEvent> {
  /** A trap that is set. */
  static final class Trap {
    /** Limits memory: an aimed trap stores every event, and is disabled after this many. */
    private static final int EVENTS_MAX = 50_000;

    private final List<ProgramEvent> heard = new ArrayList<>();
    private WalkStep step;
    private int seen;
    private boolean sprung;

    private Trap(WalkStep step) {
      this.step = step;
    }

    /** Returns the trap's scenario step. An aimed trap has none until it is triggered. */
    WalkStep.AtEvent step() {
      return (WalkStep.AtEvent) step;
    }

    private boolean springsAt(ProgramEvent event, Optional<RoleEvent> known, boolean isFirst) {
      if (!(step instanceof WalkStep.Aimed aimed)) {
        return step().node().equals(event.host())
            && step().kind().matches(event)
            && ++seen == step().count();
      }
      if (heard.size() == EVENTS_MAX) {
        return false;
      }
      heard.add(event);
      Optional<WalkStep.Out> fault =
          known.isPresent() && known.get().kind().matches(event)
              ? aimed.choice().at(event.host(), known.get(), isFirst)
              : Optional.empty();
      if (fault.isPresent()) {
        // A pattern can also match events of other kinds, and a replay counts them.
        for (ProgramEvent each : heard) {
          seen += each.host().equals(event.host()) && known.get().kind().matches(each) ? 1 : 0;
        }
        step = new WalkStep.AtEvent(event.host(), known.get().kind(), seen, fault.get());
      }
      return fault.isPresent();
    }

    /** Returns the sentence that says that the trap's event never came. */
    String neverSprung() {
      return "The fault of '%s' was never injected: %s had %s such events."
          .formatted(StepText.of(step), step().node(), seen);
    }

    boolean hasSprung() {
      return sprung;
    }
  }

  private final List<String> nodes;
  private final List<Trap> set = new ArrayList<>();
  private final Set<EventKind> kinds = new LinkedHashSet<>();
  private final Map<ProgramEvent.Kind, long[]> counts = new EnumMap<>(ProgramEvent.Kind.class);
  private final Map<RoleEvent, List<WalkStep.Way>> faultsAt = new LinkedHashMap<>();
  private final Set<EventKind> ofStart = new HashSet<>();
  private final LeaderGuess leader;
  private Consumer<Trap> spring = trap -> {};

  private Predicate<ProgramEvent> scheduled = event -> false;

  public Traps(List<String> nodes) {
    this.nodes = nodes;
    this.leader = new LeaderGuess(nodes.size());
  }

  /** Notes that the first step begins. No fault can come before it. */
  void open() {
    ofStart.addAll(kinds);
    faultsAt.clear();
  }

  /** Returns the events since then. */
  public List<RoleEvent.Seen> seen() {
    return faultsAt.entrySet().stream()
        .map(each ->
            new RoleEvent.Seen(
                each.getKey(),
                !ofStart.contains(each.getKey().kind()),
                List.copyOf(each.getValue())))
        .toList();
  }

  /** Sets the listener of triggered traps. It must give the loop a task. */
  void onSpring(Consumer<Trap> listener) {
    spring = listener;
  }

  /** Passes each event on to the {@link ScheduledFaults}. */
  void alsoTell(Predicate<ProgramEvent> listener) {
    scheduled = listener;
  }

  Trap set(WalkStep step) {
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
    int node = nodes.indexOf(event.host());
    counts(event.kind())[node]++;
    event
        .peer()
        .filter(nodes::contains)
        .ifPresent(peer -> leader.noteMessage(node, nodes.indexOf(peer)));
    Optional<RoleEvent> known =
        EventKind.of(event).map(kind -> new RoleEvent(kind, leader.leads(node)));
    boolean isFirst = known.isPresent() && kinds.add(known.get().kind());
    known.ifPresent(each -> faultsAt.computeIfAbsent(each, first -> new ArrayList<>()));
    boolean any = scheduled.test(event);
    if (set.isEmpty()) {
      return any;
    }
    for (Trap trap : List.copyOf(set)) {
      if (trap.springsAt(event, known, isFirst)) {
        if (known.isPresent() && trap.step().nodes().contains(event.host())) {
          faultsAt.get(known.get()).add(trap.step().then().way());
        }
        trap.sprung = true;
        set.remove(trap);
        spring.accept(trap);
        any = true;
      }
    }
    return any;
  }
}
