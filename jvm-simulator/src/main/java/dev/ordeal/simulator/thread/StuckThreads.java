package dev.ordeal.simulator.thread;

import static java.util.stream.Collectors.joining;

import dev.ordeal.simulator.event.ProgramDefect;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Finds threads of a process that will never go on. In doubt it finds none. */
public final class StuckThreads {
  private static final long SECOND = 1_000_000_000;

  private static final long GENEROUS_NANOS = 60 * SECOND;

  private static final int FRAMES = 3;

  private StuckThreads() {}

  /** Returns the deadlocks and the spinning threads of a process now. Call it between steps. */
  public static List<ProgramDefect> of(ThreadLoop loop, ThreadOwner owner) {
    List<SimulatedThread> threads = loop.threads(owner);
    List<ProgramDefect> found = new ArrayList<>();
    List<Locks> waiting =
        threads.stream()
            .filter(Locks::areAwaitedBy)
            .filter(thread -> !mayBeInterrupted(thread, loop.now()))
            .map(Locks::of)
            .toList();
    for (int i = 0; i < waiting.size(); i++) {
      // Only the first thread of a cycle finds it.
      cycle(waiting.subList(i, waiting.size())).map(StuckThreads::deadlock).ifPresent(found::add);
    }
    for (SimulatedThread thread : threads) {
      if (thread.load().spins()) {
        found.add(spin(thread));
      }
    }
    return found;
  }

  /** A program may end such a wait by an interrupt, so it gets time for that. */
  private static boolean mayBeInterrupted(SimulatedThread thread, long now) {
    return now - thread.load().stoppedAt() < GENEROUS_NANOS
        && Arrays.stream(thread.virtual().getStackTrace())
            .anyMatch(frame -> frame.getMethodName().equals("lockInterruptibly"));
  }

  /** Returns the threads that lead from the first one back to it, each waiting for the next. */
  private static Optional<List<SimulatedThread>> cycle(List<Locks> waiting) {
    List<SimulatedThread> path = new ArrayList<>();
    Optional<Locks> next = Optional.of(waiting.get(0));
    while (next.isPresent() && !path.contains(next.get().thread())) {
      path.add(next.get().thread());
      next = waiting.stream().filter(next.get()::waitsFor).findFirst();
    }
    return next.filter(last -> last.thread() == path.get(0)).map(last -> path);
  }

  private static ProgramDefect deadlock(List<SimulatedThread> cycle) {
    List<String> waits = new ArrayList<>();
    for (int i = 0; i < cycle.size(); i++) {
      SimulatedThread thread = cycle.get(i);
      waits.add(
          "%s waits in %s for a lock that %s holds"
              .formatted(name(thread), place(thread), name(cycle.get((i + 1) % cycle.size()))));
    }
    String host = cycle.get(0).owner().toString();
    return new ProgramDefect(
        host,
        ProgramDefect.Kind.DEADLOCK,
        cycle.stream().mapToLong(thread -> thread.load().stoppedAt()).max().orElseThrow(),
        "Threads of " + host + " wait for each other: " + String.join("; ", waits) + ".");
  }

  private static ProgramDefect spin(SimulatedThread thread) {
    return new ProgramDefect(
        thread.owner().toString(),
        ProgramDefect.Kind.SPIN,
        thread.load().restsUntil() - thread.load().spunNanos(),
        "Thread %s of %s spins in %s: for %s s it has neither waited nor made a system call."
            .formatted(
                name(thread), thread.owner(), place(thread), thread.load().spunNanos() / SECOND));
  }

  private static String name(SimulatedThread thread) {
    return '"' + thread.visible().getName() + '"';
  }

  private static String place(SimulatedThread thread) {
    return place(thread.virtual().getStackTrace());
  }

  /** Returns the top frames of a program's own code, the innermost first. */
  public static String place(StackTraceElement[] stack) {
    String frames =
        Arrays.stream(stack)
            .filter(frame -> frame.getClassLoaderName() != null || isOfProgram(frame))
            .limit(FRAMES)
            .map(StuckThreads::inWords)
            .collect(joining(" < "));
    return frames.isEmpty() ? "the JDK" : frames;
  }

  /** The JDK has modules, and the simulator's class loader has no name. */
  private static boolean isOfProgram(StackTraceElement frame) {
    return frame.getModuleName() == null && !frame.getClassName().startsWith("dev.ordeal.");
  }

  private static String inWords(StackTraceElement frame) {
    String type = frame.getClassName();
    return type.substring(type.lastIndexOf('.') + 1)
        + "."
        + frame.getMethodName()
        + (frame.getLineNumber() > 0 ? ":" + frame.getLineNumber() : "");
  }
}
