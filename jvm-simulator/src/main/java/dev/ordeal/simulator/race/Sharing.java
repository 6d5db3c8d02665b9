package dev.ordeal.simulator.race;

import dev.ordeal.simulator.thread.SimulatedThread;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.nio.Buffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Finds the conflicts of a simulation. It never asks an object for its hash code, which the program
 * would notice. Instead it remembers the last few objects of each kind.
 */
@SuppressWarnings("ReferenceEquality")
final class Sharing {
  private static final int OBJECTS_OF_KIND = 32;
  private static final int USES_OF_OBJECT = 24;
  private static final int REPORTED_PAIRS = 500;
  private static final String LOCK = "<lock>";

  private static final class Use {
    private final PlaceState at;
    private final ThreadState by;
    private long pass;
    private long number;
    private long nanos;
    private int task;
    private boolean hasSteps;
    private Object[] locks;

    Use(PlaceState at, ThreadState by) {
      this.at = at;
      this.by = by;
    }
  }

  /** A field of a class, its monitor, or all its methods. */
  private record Kind(String type, String part) {}

  private record Used(Object object, List<Use> uses) {}

  private record Pair(Place earlier, Place later) {}

  private record Seen(PlaceState at, Conflict first, Conflict nearest) {}

  private final ThreadLoop loop;
  private final BiConsumer<PlaceState, Conflict> listener;
  private final Map<Kind, List<Used>> recent = new HashMap<>();
  private final Map<Pair, Seen> seen = new LinkedHashMap<>();
  private final Map<Integer, ThreadState> threads = new HashMap<>();
  private ThreadState running;
  private long uses;

  Sharing(ThreadLoop loop, BiConsumer<PlaceState, Conflict> listener) {
    this.loop = loop;
    this.listener = listener;
  }

  private ThreadState running() {
    if (running == null || running.thread != loop.current()) {
      running =
          threads.computeIfAbsent(
              loop.current().number(), any -> new ThreadState(loop.current(), null, uses));
    }
    return running;
  }

  void started(SimulatedThread child) {
    threads.put(child.number(), new ThreadState(child, running(), uses));
  }

  void nextTask() {
    running().tasks++;
  }

  /**
   * The running thread passes a place.
   *
   * @param subject null for a static member
   */
  void pass(PlaceState at, long pass, Object subject) {
    ThreadState thread = running();
    boolean takesLock =
        subject != null
            && (at.place.action() == Place.Action.LOCK || (at.locks && subject instanceof Lock));
    if (takesLock) {
      lock(thread, at, pass, subject);
    } else if (at.takesSample(loop)) {
      thread.dropReleased();
      sample(at, pass, subject);
    }
    thread.last = at;
    thread.lastPass = pass;
  }

  private void lock(ThreadState thread, PlaceState at, long pass, Object lock) {
    thread.dropReleased();
    boolean isHeld = thread.holds(lock);
    if (!isHeld && at.takesSample(loop)) {
      // A synchronized method has its monitor already, so a thread must stop where it is called.
      boolean isCalled =
          thread.last != null
              && thread.last.place.action() == Place.Action.CALL
              && at.place.action() == Place.Action.LOCK
              && thread.last.site.member().equals(at.site.member());
      use(
          isCalled ? thread.last : at,
          isCalled ? thread.lastPass : pass,
          new Kind(typeOf(lock), LOCK),
          lock,
          false);
    }
    if (!isHeld) {
      thread.take(lock);
    }
  }

  private void sample(PlaceState at, long pass, Object subject) {
    Site site = at.site;
    Object process = loop.current().owner();
    boolean calls = site.action() == Place.Action.CALL;
    if (at.isOfFiles) {
      use(at, pass, new Kind("files", ""), process, false);
    } else if (subject == null) {
      if (!calls) { // An instruction may name any subclass of the class that has the field.
        use(at, pass, new Kind(at.isOwn ? "static" : site.owner(), site.member()), process, false);
      }
    } else if (!calls && !subject.getClass().isArray()) {
      use(at, pass, new Kind(typeOf(subject), site.member()), subject, false);
    } else if (subject instanceof Lock) {
      use(at, pass, new Kind(typeOf(subject), LOCK), subject, false);
    } else if (!calls || JdkObjects.hasState(subject) || (at.isOwn && isOfLibrary(site, subject))) {
      Object whole = JdkObjects.behind(subject);
      boolean hasSteps = JdkObjects.hasSteps(whole) && !typeOf(subject).contains("$Synchronized");
      // All libraries together have too many lists and maps for one kind.
      use(at, pass, new Kind(typeOf(whole), at.isOwn ? "" : at.outermostClass), whole, hasSteps);
    }
  }

  private static boolean isOfLibrary(Site site, Object subject) {
    Class<?> type = subject.getClass();
    return type.getClassLoader() != null
        && !type.isHidden()
        && !site.watched().isOwn(type.getName())
        && !site.watched().isSkipped(type.getName());
  }

  private static String typeOf(Object object) {
    return object.getClass().isHidden() ? "lambda" : object.getClass().getName();
  }

  private void use(PlaceState at, long pass, Kind kind, Object object, boolean hasSteps) {
    ThreadState thread = running();
    List<Use> earlier = usesOf(kind, object);
    // Even a get changes some of the JDK's objects.
    boolean always =
        kind.part.equals(LOCK) || object instanceof LinkedHashMap || object instanceof Buffer;
    Use own = null;
    for (int i = 0; i < earlier.size(); i++) {
      Use each = earlier.get(i);
      if ((always || at.mayWrite || each.at.mayWrite) && mayOvertake(thread, each)) {
        add(each, at, thread);
      }
      own = each.at == at && each.by == thread ? each : own;
    }
    if (own == null) {
      if (earlier.size() == USES_OF_OBJECT) {
        earlier.remove(0);
      }
      own = new Use(at, thread);
      earlier.add(own);
    }
    own.pass = pass;
    own.number = ++uses;
    own.nanos = loop.now();
    own.task = thread.tasks;
    own.hasSteps = hasSteps;
    own.locks = thread.locks();
  }

  private List<Use> usesOf(Kind kind, Object object) {
    List<Used> objects = recent.computeIfAbsent(kind, any -> new ArrayList<>());
    int index = objects.size() - 1;
    while (index >= 0 && objects.get(index).object != object) {
      index--;
    }
    Used used = index < 0 ? new Used(object, new ArrayList<>()) : objects.remove(index);
    if (objects.size() == OBJECTS_OF_KIND) {
      // The older half turns over slowly, or short-lived objects would push out the shared ones.
      objects.remove(
          objects.get(0).uses.get(0).by.thread.owner().isEnded() || uses % OBJECTS_OF_KIND == 0
              ? 0
              : OBJECTS_OF_KIND / 2);
    }
    objects.add(used);
    return used.uses;
  }

  private static boolean mayOvertake(ThreadState thread, Use use) {
    if (use.by == thread
        ? !use.at.isOwn || use.task == thread.tasks
        : use.by.thread.owner() != thread.thread.owner()
            || thread.isStartedAfter(use.by, use.number)) {
      return false;
    }
    for (Object lock : use.locks) {
      if (thread.holds(lock)) {
        return false;
      }
    }
    return true;
  }

  private void add(Use use, PlaceState later, ThreadState thread) {
    Pair pair = new Pair(use.at.place, later.place);
    Seen before = seen.get(pair);
    long gap = loop.now() - use.nanos;
    boolean same = use.by == thread;
    if (before == null
        || (same == before.nearest.sameThread() ? gap <= before.nearest.gapNanos() : !same)) {
      Conflict conflict =
          new Conflict(
              pair.earlier,
              use.pass,
              pair.later,
              gap,
              thread.thread.number() == 0 || loop.hasFirstSleptSince(use.nanos),
              same,
              use.hasSteps);
      seen.put(pair, new Seen(use.at, before == null ? conflict : before.first, conflict));
      listener.accept(use.at, conflict);
    }
  }

  /** Returns the first and the nearest of each pair: the user's code first, then rare places. */
  List<Conflict> conflicts() {
    return seen.values().stream()
        .sorted(
            Comparator.comparing((Seen each) -> !each.at.isOwn)
                .thenComparingLong(each -> each.at.passes))
        .limit(REPORTED_PAIRS)
        .flatMap(each -> Stream.of(each.first, each.nearest).distinct())
        .toList();
  }
}
