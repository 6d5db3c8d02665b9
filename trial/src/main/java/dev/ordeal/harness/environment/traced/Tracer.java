package dev.ordeal.harness.environment.traced;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Lets the threads of traced programs run, one program and one thread at a time, until all threads
 * of that program wait. The kernel tells when they do, so no delay has to be guessed. All calls
 * must come from one thread.
 */
final class Tracer {
  private static final int STOPPED = 0x7f;

  private final Ptrace ptrace = new Ptrace();
  private final SystemCalls calls;

  /** By id, in the order of their first stops. */
  private final Map<Integer, TracedThread> threads = new LinkedHashMap<>();

  Tracer(LongSupplier now) {
    this.calls = new SystemCalls(now);
  }

  /** Begins to trace a process, which must have stopped itself. */
  boolean seize(int pid, TracedProgram program) {
    if (!Ptrace.seize(pid)) {
      return false;
    }
    threads.put(pid, new TracedThread(pid, program, new ProcessMemory(pid)));
    Ptrace.signal(pid, Ptrace.SIGCONT);
    Ptrace.interrupt(pid);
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
        handle(ptrace.await(true)); // Its next stop is sure to come.
        if (isAlive(current)
            && current.held
            && !waits(current)
            && current.call != SystemCalls.YIELD) {
          run(current);
        }
        continue;
      }
      while (handle(ptrace.await(false))) {}
      TracedThread first = null;
      boolean busy = false;
      for (TracedThread thread : threads(program)) {
        if (thread.held) {
          first = first == null ? thread : first;
        } else if (thread.memory.isEnding() || !waits(thread) || !thread.state.isAsleep()) {
          busy = true;
          break;
        }
      }
      if (busy) {
        Thread.yield();
        continue;
      }
      if (handle(ptrace.await(false))) {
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

  private static void run(TracedThread thread) {
    thread.held = false;
    Ptrace.run(thread.id, thread.signal);
  }

  /** Handles an event of this thread; returns false if there was no event. */
  private boolean handle(int id) {
    if (id <= 0) {
      return false;
    }
    int status = ptrace.status();
    TracedThread thread = threads.get(id);
    if ((status & 0xff) != STOPPED) {
      if (thread != null) {
        forget(thread);
        thread.memory.markEnding(thread.call == SystemCalls.EXIT_GROUP || (status & 0x7f) != 0);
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
    int signal = status >> 8 & 0xff;
    thread.signal = 0;
    switch (status >> 16) {
      case 0 -> {
        if (signal != Ptrace.SYSTEM_CALL) {
          thread.signal = signal;
        } else if (thread.inCall) {
          calls.leave(thread);
        } else {
          calls.enter(thread);
        }
      }
      case Ptrace.EVENT_CLONE, Ptrace.EVENT_FORK, Ptrace.EVENT_VFORK -> {
        int started = ptrace.started(id);
        if (!threads.containsKey(started)) {
          add(started, thread);
        }
      }
      case Ptrace.EVENT_EXEC -> thread = replaced(thread);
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
    ProcessMemory memory = isThread ? starter.memory : new ProcessMemory(id);
    TracedThread thread = new TracedThread(id, starter.program, memory);
    threads.put(id, thread);
    return thread;
  }

  /** A program replaces itself by another: its other threads are gone, its memory is new. */
  private TracedThread replaced(TracedThread thread) {
    TracedThread fresh = new TracedThread(thread.id, thread.program, new ProcessMemory(thread.id));
    all(other -> other.memory == thread.memory && other != thread).forEach(this::forget);
    threads.put(thread.id, fresh);
    fresh.inCall = true;
    fresh.call = thread.call;
    calls.prepareProgram(fresh);
    thread.state.close();
    thread.memory.close();
    return fresh;
  }

  /** Closes what belongs to a thread that is gone. */
  private void forget(TracedThread thread) {
    threads.remove(thread.id);
    thread.state.close();
    if (all(other -> other.memory == thread.memory).isEmpty()) {
      thread.memory.close();
    }
  }

  /** Wakes a thread whose deadline has passed. */
  void wake(TracedThread thread) {
    thread.isDue = true;
    thread.deadline = TracedThread.NEVER;
    Ptrace.interrupt(thread.id);
  }

  /** Kills all processes of a program and waits until they are gone. */
  void kill(TracedProgram program) {
    List<TracedThread> all = threads(program);
    all.forEach(thread -> Ptrace.signal(thread.id, Ptrace.SIGKILL));
    while (!threads(program).isEmpty()) {
      int id = ptrace.await(true);
      if (id < 0) {
        threads(program).forEach(this::forget);
        return;
      }
      handle(id);
      TracedThread thread = threads.get(id);
      if (thread != null && thread.held && thread.program == program) {
        run(thread);
      }
    }
  }
}
