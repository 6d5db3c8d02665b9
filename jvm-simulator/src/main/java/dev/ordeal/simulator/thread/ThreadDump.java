package dev.ordeal.simulator.thread;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Writes a thread dump in the style of {@code jstack}, adding what each thread waits for. */
final class ThreadDump {
  private ThreadDump() {}

  /** Returns the text for the threads of one process. Call it between steps. */
  static String of(List<SimulatedThread> threads) {
    boolean anyLocked = threads.stream().anyMatch(Locks::areAwaitedBy);
    List<Locks> holders = anyLocked ? threads.stream().map(Locks::heldBy).toList() : List.of();
    StringBuilder text = new StringBuilder();
    for (SimulatedThread thread : threads) {
      StackTraceElement[] stack = thread.virtual().getStackTrace();
      text.append(name(thread)).append(' ').append(thread.virtual().getState()).append('\n');
      awaited(thread, holders)
          .ifPresent(what ->
              text.append("    waits for %s in %s\n".formatted(what, StuckThreads.place(stack))));
      for (StackTraceElement frame : stack) {
        text.append("    at ").append(frame).append('\n');
      }
      text.append('\n');
    }
    return text.toString();
  }

  private static Optional<String> awaited(SimulatedThread thread, List<Locks> holders) {
    if (LockSupport.getBlocker(thread.virtual()) instanceof Awaited socket) {
      return socket.awaitedHost().map(host -> "its connection to " + host);
    }
    if (!Locks.areAwaitedBy(thread)) {
      return Optional.empty();
    }
    return Optional.of(
        holders.stream()
            .filter(Locks.of(thread)::waitsFor)
            .findFirst()
            .map(holder -> "a lock that " + name(holder.thread()) + " holds")
            .orElse("a lock"));
  }

  private static String name(SimulatedThread thread) {
    return '"' + thread.visible().getName() + '"';
  }
}
