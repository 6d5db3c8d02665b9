package dev.ordeal.harness.environment.traced;

import dev.ordeal.simulator.linux.ptrace.Ptrace;
import dev.ordeal.simulator.linux.ptrace.Stop;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Lets the threads of traced programs run, one program and one thread at a time, until all threads
 * of that program wait. The kernel tells when they do, so no delay has to be guessed. All calls
 * must come from one thread.
 */
final class Tracer {

  private final Ptrace ptrace;
  private final SystemCalls calls;

  /** By id, in the order of their first stops. */
  private final Map<Integer, TracedThread> threads = new LinkedHashMap<>();

  Tracer(Ptrace ptrace, LongSupplier now) {
    this.ptrace = ptrace;
    this.calls = new SystemCalls(ptrace, now);
  }

  /** Begins to trace a process, which must have stopped itself. */
  boolean seize(int pid, TracedProgram program) {
    if (!ptrace.seize(pid, Ptrace.FOLLOW_ALL)) {
      return false;
    }
    threads.put(pid, new TracedThread(pid, program, new TracedThread.Group(), ptrace));
    ptrace.signal(pid, Ptrace.SIGCONT);
    ptrace.interrupt(pid);
    return true;
  }

  /** Returns the threads of a program. */
  List<TracedThread> threads(TracedProgram program) {
    return all(thread -> thread.program == program);
  }

  private List<TracedThread> all(Predicate<TracedThread> wanted) {
    List<TracedThread> found = new ArrayList<>();
    for (TracedThread thread : threads.values()) {
      if (wanted.test(thread)) {
        found.add(thread);
      }
    }
    return found;
  }

  /** Lets a program run until all of its threads wait, or until it has ended. */
  @SuppressWarnings("ThreadPriorityCheck") // The program may need the processor of this thread.
  void settle(TracedProgram program) {
    TracedThread current = null;
    while (true) {
      if (current != null && runs(current)) {
        handle(ptrace.awaitAny(true)); // Its next stop is sure to come.
        if (isAlive(current)
            && current.held
            && !waits(current)
            && current.call != SystemCalls.YIELD) {
          run(current);
        }
        continue;
      }
      while (handle(ptrace.awaitAny(false))) {}
      TracedThread first = null;
      boolean busy = false;
      for (TracedThread thread : threads(program)) {
        if (thread.held) {
          first = first == null ? thread : first;
        } else if (thread.group.ending || !waits(thread) || !thread.state.isAsleep()) {
          busy = true;
          break;
        }
      }
      if (busy) {
        Thread.yield();
        continue;
      }
      if (handle(ptrace.awaitAny(false))) {
        continue;
      }
      if (first == null) {
        return;
      }
      current = next(program, current, first);
      run(current);
    }
  }

  /** Returns the thread that goes on: the same one, unless it has ended or yields. */
  private TracedThread next(TracedProgram program, TracedThread current, TracedThread first) {
    if (current == null || !isAlive(current) || !current.held) {
      return first;
    }
    if (current.call != SystemCalls.YIELD || current.inCall) {
      return current;
    }
    boolean passed = false;
    for (TracedThread thread : threads(program)) {
      if (passed && thread.held) {
        return thread;
      }
      passed |= thread == current;
    }
    return first;
  }

  private boolean isAlive(TracedThread thread) {
    return threads.get(thread.id) == thread;
  }

  private boolean runs(TracedThread thread) {
    return isAlive(thread) && !thread.held && !waits(thread);
  }

  private static boolean waits(TracedThread thread) {
    return thread.inCall && thread.mayWait;
  }

  private void run(TracedThread thread) {
    thread.held = false;
    ptrace.run(thread.id, Ptrace.Until.CALL, thread.signal);
  }

  /** Handles an event of a thread; returns false if there was none. */
  private boolean handle(Optional<Stop> event) {
    if (event.isEmpty()) {
      return false;
    }
    Stop stop = event.get();
    int id = stop.thread();
    int status = stop.status();
    TracedThread thread = threads.get(id);
    if (stop.isEnd()) {
      if (thread != null) {
        forget(thread);
        thread.group.ending |= thread.call == SystemCalls.EXIT_GROUP || (status & 0x7f) != 0;
        thread.program.ended(thread, status);
      }
      return true;
    }
    if (thread == null) {
      thread = adopt(id);
      if (thread == null) {
        return true;
      }
    }

    thread.signal = 0;
    switch (stop.event()) {
      case Stop.NO_EVENT -> {
        if (!stop.isAtCall()) {
          thread.signal = stop.signal();
        } else if (thread.inCall) {
          calls.leave(thread);
        } else {
          calls.enter(thread);
        }
      }
      case Stop.CLONE, Stop.FORK, Stop.VFORK -> {
        int started = ptrace.started(id);
        if (!threads.containsKey(started)) {
          add(started, thread);
        }
      }
      case Stop.EXEC -> thread = replaced(thread);
      default -> {
        // It was interrupted, and goes on.
      }
    }
    thread.held = true;
    return true;
  }

  /** A new thread can stop before the event of the one that started it. */
  private TracedThread adopt(int id) {
    int process = Processes.groupOf(id);
    for (TracedThread other : threads.values()) {
      if (other.id == process || other.id == Processes.parentOf(id)) {
        return add(id, other);
      }
    }
    return null;
  }

  private TracedThread add(int id, TracedThread starter) {
    boolean isThread = Processes.groupOf(id) == Processes.groupOf(starter.id);
    TracedThread.Group group = isThread ? starter.group : new TracedThread.Group();
    TracedThread thread = new TracedThread(id, starter.program, group, ptrace);
    threads.put(id, thread);
    return thread;
  }

  /** A program replaces itself by another: its other threads are gone, its memory is new. */
  private TracedThread replaced(TracedThread thread) {
    TracedThread fresh =
        new TracedThread(thread.id, thread.program, new TracedThread.Group(), ptrace);
    all(other -> other.group == thread.group && other != thread).forEach(this::forget);
    threads.put(thread.id, fresh);
    fresh.inCall = true;
    fresh.call = thread.call;
    calls.prepareProgram(fresh);
    thread.state.close();

    return fresh;
  }

  /** Closes what belongs to a thread that is gone. */
  private void forget(TracedThread thread) {
    threads.remove(thread.id);
    thread.state.close();
  }

  /** Wakes a thread whose deadline has passed. */
  void wake(TracedThread thread) {
    thread.isDue = true;
    thread.deadline = TracedThread.NEVER;
    ptrace.interrupt(thread.id);
  }

  /** Kills all processes of a program and waits until they are gone. */
  void kill(TracedProgram program) {
    List<TracedThread> all = threads(program);
    all.forEach(thread -> ptrace.signal(thread.id, Ptrace.SIGKILL));
    while (!threads(program).isEmpty()) {
      Optional<Stop> stop = ptrace.awaitAny(true);
      if (stop.isEmpty()) {
        threads(program).forEach(this::forget);
        return;
      }
      handle(stop);
      TracedThread thread = threads.get(stop.get().thread());
      if (thread != null && thread.held && thread.program == program) {
        run(thread);
      }
    }
  }
}
