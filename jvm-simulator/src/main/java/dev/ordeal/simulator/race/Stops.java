package dev.ordeal.simulator.race;

import dev.ordeal.simulator.thread.SimulatedThread;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Stops threads, lets them go on, and says what others did meanwhile. */
@SuppressWarnings("ReferenceEquality")
final class Stops {
  private static final int NAMED_PLACES = 3;

  private static final class Stop {
    private final Switch line;
    private final SimulatedThread thread;
    private final Object object;
    private final String words;
    private final long since;

    /** Who used the same data meanwhile, and where. */
    private final Map<String, Set<String>> others = new LinkedHashMap<>();

    private OptionalLong ended = OptionalLong.empty();
    private boolean overtaken;

    Stop(Switch line, SimulatedThread thread, Object object, String where, long since) {
      this.line = line;
      this.thread = thread;
      this.object = object;
      this.words = thread.owner() + " " + name(thread) + " stopped " + where;
      this.since = since;
    }
  }

  private final ThreadLoop loop;

  /** Those whose thread has not run again yet. */
  private final List<Stop> open = new ArrayList<>();

  /** The most telling stop of each switch, by its line. */
  private final Map<String, Stop> landed = new HashMap<>();

  Stops(ThreadLoop loop) {
    this.loop = loop;
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  /** Returns whether a thread that this switch has stopped waits for the running one here. */
  boolean awaits(Switch line, Object object) {
    return open.stream()
        .anyMatch(each -> each.line.equals(line) && isAwaited(each, line.at(), object));
  }

  private boolean isAwaited(Stop stop, Place place, Object object) {
    return stop.ended.isEmpty()
        && stop.object == object
        && stop.thread.owner() == loop.current().owner()
        && stop.line.until().filter(place::equals).isPresent();
  }

  /** Stops the running thread, unless it is in a class initialiser or below a native method. */
  void stop(Switch line, Object object, String where) {
    Stop stop = new Stop(line, loop.current(), object, where, loop.now());
    String text = line.toString();
    loop.suspend(() -> {
      open.add(stop);
      landed.putIfAbsent(text, stop);
      loop.at(loop.later(line.nanos()), () -> end(stop));
    });
    open.remove(stop);
  }

  private void end(Stop stop) {
    if (stop.ended.isEmpty()) {
      stop.ended = OptionalLong.of(loop.now());
      loop.proceed(stop.thread);
    }
    if (stop.thread.owner().isEnded()) {
      open.remove(stop);
    }
  }

  /** The running thread passes a place. */
  void pass(Place place, Object object) {
    for (int i = 0; i < open.size(); i++) {
      Stop stop = open.get(i);
      if (stop.object == object && stop.thread.owner() == loop.current().owner()) {
        boolean isAwaited = isAwaited(stop, place, object);
        if (isAwaited || isOfSameData(stop, place)) {
          note(stop, place, isAwaited);
        }
        if (isAwaited) {
          stop.overtaken = true;
          end(stop);
        }
      }
    }
  }

  private static boolean isOfSameData(Stop stop, Place other) {
    Place own = stop.line.at();
    return own.member().equals(other.member())
        || (!isOfField(own)
            && !isOfField(other)
            && (stop.object != stop.thread.owner() || other.action() == Place.Action.LOCK));
  }

  private static boolean isOfField(Place place) {
    return place.action() == Place.Action.READ || place.action() == Place.Action.WRITE;
  }

  private void note(Stop stop, Place place, boolean isAwaited) {
    if (stop.others.isEmpty()) {
      landed.put(stop.line.toString(), stop);
    }
    if (isAwaited || stop.others.values().stream().mapToInt(Set::size).sum() < NAMED_PLACES) {
      stop.others
          .computeIfAbsent(name(loop.current()), any -> new LinkedHashSet<>())
          .add(place.inWords());
    }
  }

  /** The JDK numbers pools for the whole JVM, so two runs of a seed would differ. */
  private static String name(SimulatedThread thread) {
    return '"' + thread.visible().getName().replaceAll("(?i)(?<=pool-)\\d+", "*") + '"';
  }

  Optional<RaceReport.Landed> landed(Switch line) {
    return Optional.ofNullable(landed.get(line.toString()))
        .map(stop -> new RaceReport.Landed(line.toString(), inWords(stop), stop.overtaken));
  }

  private String inWords(Stop stop) {
    long nanos = stop.ended.orElse(loop.now()) - stop.since;
    String length = nanos < 2 * Switch.BRIEF_NANOS ? "" : " for " + nanos / 1_000_000 + " ms";
    return stop.words
        + length
        + (stop.others.isEmpty()
            ? ", while other threads went on"
            : stop.others.entrySet().stream()
                .map(each -> each.getKey() + " ran " + String.join(", ", each.getValue()))
                .collect(Collectors.joining(" and ", ", and meanwhile ", "")));
  }
}
