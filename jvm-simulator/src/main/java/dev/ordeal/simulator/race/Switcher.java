package dev.ordeal.simulator.race;

import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.SimulatedThread;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Hears of the places that the threads of one simulation pass, and carries out its switches. */
@SuppressWarnings("ReferenceEquality")
public final class Switcher {
  /** What it does besides the given switches. */
  public enum Mode {
    REPLAY,
    /** Reports conflicts. */
    LEARN,
    /** Adds switches at conflicts. */
    DRAW
  }

  /** Chooses the watched classes of a process. */
  public interface Scope {
    WatchedClasses of(String host, Predicate<String> hasClass);
  }

  private static final Scope NOTHING = (host, hasClass) -> WatchedClasses.NONE;
  private static Scope scope = NOTHING;

  /** Static, since a place must cost next to nothing while this is null. */
  private static Switcher active;

  /** The JDK object within which a thread is to stop; mostly null. */
  private static Object entered;

  private record Entry(Switch line, SimulatedThread thread) {}

  private final ThreadLoop loop;
  private final Mode mode;
  private final List<Switch> lines;
  private final Stops stops;
  private final Sharing sharing;
  private final SwitchDraw draw;
  private final Map<Place, PlaceState> places = new HashMap<>();
  private PlaceState[] bySite = {};
  private Entry entry;
  private int stepsLeft;
  private boolean stuck;

  private Switcher(ThreadLoop loop, Mode mode, List<Switch> given, long seed) {
    this.loop = loop;
    this.mode = mode;
    this.lines = new ArrayList<>(given);
    this.stops = new Stops(loop);
    this.draw = new SwitchDraw(seed);
    this.sharing = new Sharing(loop, this::seen);
  }

  /** Begins to switch the threads of the running simulation, which has no process yet. */
  public static Switcher begin(Scope watched, Mode mode, List<Switch> given, long seed) {
    Switcher switcher = new Switcher(CurrentLoop.get(), mode, given, seed);
    scope = watched;
    active = mode == Mode.REPLAY && given.isEmpty() ? null : switcher;
    return switcher;
  }

  /** Called at the end of each simulation. */
  public static void end() {
    scope = NOTHING;
    active = null;
    entered = null;
  }

  /** Returns what the running simulation watches. */
  public static Scope scope() {
    return scope;
  }

  /** Gives the running simulation up, since a class initialiser waits for a stopped thread. */
  public static void giveUp() {
    active.stuck = true;
    active.loop.budget().exhaust(Switch.STUCK);
  }

  /** Returns what has happened so far. */
  public RaceReport report() {
    return new RaceReport(
        lines.stream().flatMap(line -> stops.landed(line).stream()).toList(),
        mode == Mode.LEARN ? sharing.conflicts() : List.of(),
        stuck);
  }

  /**
   * Called by watched classes before each {@link Site}.
   *
   * @param subject null for a static member
   */
  public static void before(Object subject, int site) {
    if (active != null) {
      active.reach(subject, site);
    }
  }

  /** Called by some of the JDK's objects before each of their steps. */
  public static void step(Object self) {
    if (self == entered) {
      stepOfEntered();
    }
  }

  /** The running thread has started another. */
  public static void started(SimulatedThread child) {
    if (active != null && child != null && active.isSimulated()) {
      active.sharing.started(child);
    }
  }

  /** The running thread is between two tasks of a pool. */
  public static void nextTask() {
    if (active != null && active.isSimulated()) {
      active.sharing.nextTask();
    }
  }

  private boolean isSimulated() {
    SimulatedThread thread = loop.current();
    return thread != null && thread.virtual() == Thread.currentThread() && !thread.isForJvm();
  }

  private void reach(Object subject, int site) {
    if (!isSimulated()) {
      return;
    }
    // What the JDK does for us must draw none of the process's random numbers.
    SimulatedThread thread = loop.current();
    thread.nestForJvm(1);
    try {
      PlaceState at = site < bySite.length && bySite[site] != null ? bySite[site] : add(site);
      long pass = ++at.passes;
      for (int i = 0; i < at.switches.size(); i++) {
        apply(at.switches.get(i), pass, objectOf(at, subject));
      }
      if (!stops.isEmpty()) {
        stops.pass(at.place, objectOf(at, subject));
      }
      if (mode != Mode.REPLAY && !draw.isDone()) {
        sharing.pass(at, pass, subject);
      }
    } finally {
      thread.nestForJvm(-1);
    }
  }

  private PlaceState add(int number) {
    Site site = Site.numbered(number);
    PlaceState state =
        places.computeIfAbsent(
            site.place(),
            place -> {
              PlaceState fresh = new PlaceState(site, place);
              lines.stream().filter(line -> line.at().equals(place)).forEach(fresh.switches::add);
              return fresh;
            });
    if (number >= bySite.length) {
      bySite = Arrays.copyOf(bySite, 2 * number + 1);
    }
    bySite[number] = state;
    return state;
  }

  /** The process stands for all that is static. */
  private Object objectOf(PlaceState at, Object subject) {
    return subject == null || subject instanceof Class || at.isOfFiles
        ? loop.current().owner()
        : JdkObjects.behind(subject);
  }

  private void apply(Switch line, long pass, Object object) {
    if (entered != null && entry.line.equals(line) && entry.thread == loop.current()) {
      entered = null; // Its last call had fewer steps.
    }
    if (pass < line.first() || pass > line.last() || stops.awaits(line, object)) {
      return;
    }
    if (line.step().isEmpty()) {
      stops.stop(line, object, "at " + line.at().inWords());
    } else if (JdkObjects.hasSteps(object)) {
      JdkObjects.addSteps(object);
      entry = new Entry(line, loop.current());
      stepsLeft = line.step().getAsInt();
      entered = object;
    }
  }

  private static void stepOfEntered() {
    Switcher switcher = active;
    if (switcher != null
        && switcher.isSimulated()
        && switcher.loop.current() == switcher.entry.thread
        && --switcher.stepsLeft == 0) {
      Object object = entered;
      entered = null;
      switcher.stopWithin(switcher.entry, object);
    }
  }

  private void stopWithin(Entry call, Object object) {
    call.thread.nestForJvm(1);
    try {
      List<StackTraceElement> frames =
          Stream.of(new Throwable().getStackTrace())
              .dropWhile(frame -> frame.getClassName().equals(Switcher.class.getName()))
              .toList();
      Place at = call.line.at();
      boolean isSameCall =
          frames.stream()
              .filter(frame -> !frame.getClassName().startsWith("java."))
              .limit(1)
              .anyMatch(frame ->
                  Place.of(
                          frame.getClassName() + "." + frame.getMethodName(),
                          Math.max(0, frame.getLineNumber()),
                          at.action(),
                          at.member())
                      .equals(at));
      if (isSameCall) {
        stops.stop(
            call.line,
            object,
            "within %s.%s at %s"
                .formatted(
                    JdkObjects.jdkClass(object).getSimpleName(),
                    frames.get(0).getMethodName(),
                    at.inWords()));
      }
    } finally {
      call.thread.nestForJvm(-1);
    }
  }

  private void seen(PlaceState at, Conflict conflict) {
    if (mode == Mode.DRAW) {
      draw.at(at, conflict)
          .ifPresent(line -> {
            lines.add(line);
            at.switches.add(line);
          });
    }
  }
}
