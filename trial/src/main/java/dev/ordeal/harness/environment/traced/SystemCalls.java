package dev.ordeal.harness.environment.traced;

import dev.ordeal.simulator.linux.ptrace.AuxiliaryVector;
import dev.ordeal.simulator.linux.ptrace.GoClock;
import dev.ordeal.simulator.linux.ptrace.Ptrace;
import dev.ordeal.simulator.linux.ptrace.Registers;
import dev.ordeal.simulator.linux.ptrace.Struct;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;

/**
 * Gives traced programs the time, random numbers and process ids of the simulation instead of the
 * kernel's. A call with a time limit waits without one, and is woken when the limit has passed in
 * virtual time. The numbers of the calls are those of Linux on x86-64.
 */
final class SystemCalls {
  private static final int READ = 0;
  private static final int WRITE = 1;
  private static final int OPEN = 2;
  private static final int CLOSE = 3;
  private static final int POLL = 7;
  private static final int SELECT = 23;
  static final int YIELD = 24;
  private static final int WRITEV = 20;
  private static final int PAUSE = 34;
  private static final int SLEEP = 35;
  private static final int GETPID = 39;
  private static final int KILL = 62;
  private static final int GETTIMEOFDAY = 96;
  private static final int GETPPID = 110;
  private static final int PERSONALITY = 135;
  private static final int TKILL = 200;
  private static final int TIME = 201;
  private static final int FUTEX = 202;
  private static final int CLOCK_GETTIME = 228;
  private static final int CLOCK_NANOSLEEP = 230;
  static final int EXIT_GROUP = 231;
  private static final int EPOLL_WAIT = 232;
  private static final int TGKILL = 234;
  private static final int OPENAT = 257;
  private static final int PSELECT = 270;
  private static final int PPOLL = 271;
  private static final int EPOLL_PWAIT = 281;
  private static final int GETRANDOM = 318;
  private static final int EPOLL_PWAIT2 = 441;

  /** Calls that wait without a time limit: pause, wait4, waitid, rt_sigtimedwait, accept, recv. */
  private static final Set<Long> WAITING = Set.of(34L, 61L, 247L, 128L, 45L, 47L, 43L, 288L);

  /** Timers that would fire in real time. */
  private static final Map<Long, String> UNKNOWN =
      Map.of(37L, "alarm", 38L, "setitimer", 223L, "timer_settime", 286L, "timerfd_settime");

  private static final Set<String> RANDOM_FILES = Set.of("/dev/urandom", "/dev/random");

  /**
   * Where each JVM writes a file that is named after its process id. Nodes of two trials are told
   * the same id, so they would write the same file.
   */
  private static final String JVM_FILES = "/tmp/hsperfdata_";

  private static final int STDIN = 0;
  private static final int STDOUT = 1;
  private static final long NANOS_PER_SECOND = 1_000_000_000;
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long NANOS_PER_MICRO = 1_000;

  /** The date at which every simulation begins, in November 2023. */
  private static final long CALENDAR_NANOS = 1_700_000_000L * NANOS_PER_SECOND;

  /** The monotonic clock at the beginning. Programs may take 0 for a time that is not set. */
  private static final long MONOTONIC_NANOS = NANOS_PER_SECOND;

  private static final int NO_RANDOM_ADDRESSES = 0x004_0000;

  private static final long TRY_AGAIN = -11;
  private static final long TIMED_OUT = -110;
  private static final int FD_SETS_BYTES_MAX = 128;

  private final Ptrace ptrace;
  private final LongSupplier now;
  private final Registers registers = new Registers();

  SystemCalls(Ptrace ptrace, LongSupplier now) {
    this.ptrace = ptrace;
    this.now = now;
  }

  /** Prepares a program that a thread is about to begin. */
  void prepareProgram(TracedThread thread) {
    ptrace.read(thread.id, registers);
    AuxiliaryVector vector = new AuxiliaryVector(ptrace, thread.id, registers.get(Registers.STACK));
    vector.hideVdso();
    vector.seed(thread.program.random());
    GoClock.stop(ptrace, thread.id);
  }

  private static boolean isCalendar(long clock) {
    return clock == 0 || clock == 5 || clock == 11;
  }

  private long time(long clock) {
    return (isCalendar(clock) ? CALENDAR_NANOS : MONOTONIC_NANOS) + now.getAsLong();
  }

  /** Handles the begin of a call. */
  void enter(TracedThread thread) {
    ptrace.read(thread.id, registers);
    thread.inCall = true;
    thread.call = registers.get(Registers.CALL);
    thread.arguments[0] = registers.get(Registers.RDI);
    thread.arguments[1] = registers.get(Registers.RSI);
    thread.arguments[2] = registers.get(Registers.RDX);
    thread.arguments[3] = registers.get(Registers.R10);
    thread.deadline = TracedThread.NEVER;
    thread.timeoutRegister = 0;
    thread.isDue = false;
    thread.mayWait = false;
    if (thread.program.needsPersonality()) {
      thread.interrupted = registers.copy();
      registers.set(Registers.CALL, PERSONALITY);
      registers.set(Registers.RDI, NO_RANDOM_ADDRESSES);
      ptrace.write(thread.id, registers);
      return;
    }
    if (change(thread)) {
      ptrace.write(thread.id, registers);
    }
  }

  /** Notes what the call waits for; returns whether registers have changed. */
  private boolean change(TracedThread thread) {
    ThreadMemory memory = thread.memory;
    String unknown = UNKNOWN.get(thread.call);
    if (unknown != null && thread.arguments[0] + thread.arguments[1] != 0) {
      thread.program.cannot("uses " + unknown);
    }
    if (WAITING.contains(thread.call)) {
      thread.mayWait = true;
      return false;
    }
    return switch ((int) thread.call) {
      case READ -> {
        thread.mayWait = true;
        yield false;
      }
      case WRITE, WRITEV -> {
        thread.mayWait = thread.arguments[0] == STDOUT; // Until the harness reads it.
        yield false;
      }
      case KILL, TKILL, TGKILL ->
          thread.program.isToldPid(thread.arguments[0])
              && changed(Registers.RDI, thread.program.pid());
      case SLEEP -> sleep(thread, memory.readTime(thread.arguments[0], 1));
      case CLOCK_NANOSLEEP -> {
        long asked = memory.readTime(thread.arguments[2], 1);
        boolean isMoment = (thread.arguments[1] & 1) != 0;
        yield sleep(thread, isMoment ? asked - time(thread.arguments[0]) : asked);
      }
      case OPEN -> refuse(thread, thread.arguments[0]);
      case OPENAT -> refuse(thread, thread.arguments[1]);
      case FUTEX -> waitForFutex(thread);
      case EPOLL_WAIT, EPOLL_PWAIT -> waitMillis(thread, Registers.R10);
      case EPOLL_PWAIT2 -> waitTime(thread, Registers.R10, 1);
      case POLL -> waitMillis(thread, Registers.RDX);
      case PPOLL -> waitTime(thread, Registers.RDX, 1);
      case SELECT -> waitTime(thread, Registers.R8, NANOS_PER_MICRO);
      case PSELECT -> waitTime(thread, Registers.R8, 1);
      default -> false;
    };
  }

  private boolean changed(int register, long value) {
    registers.set(register, value);
    return true;
  }

  /** Makes the call fail if it opens a file that the program must not share; it can do without. */
  private boolean refuse(TracedThread thread, long path) {
    return thread.memory.readText(path).startsWith(JVM_FILES)
        && changed(Registers.CALL, Registers.NO_CALL);
  }

  /** Turns a sleep into a pause, which only ends when it is woken. */
  private boolean sleep(TracedThread thread, long nanos) {
    thread.mayWait = true;
    thread.deadline = now.getAsLong() + Math.max(0, nanos);
    return changed(Registers.CALL, PAUSE);
  }

  private boolean waitForFutex(TracedThread thread) {
    int operation = (int) thread.arguments[1] & 127;
    boolean waits = Set.of(0, 6, 9, 11, 13).contains(operation);
    thread.mayWait = waits;
    if (!waits || thread.arguments[3] == 0) {
      return false;
    }
    long time = thread.memory.readTime(thread.arguments[3], 1);
    boolean isCalendar = (thread.arguments[1] & 256) != 0;
    long origin = isCalendar ? CALENDAR_NANOS : MONOTONIC_NANOS;
    return waitUntil(
        thread, Registers.R10, operation == 0 ? now.getAsLong() + time : time - origin, 0);
  }

  /** Handles a call that waits for files, with a register for the time limit in milliseconds. */
  private boolean waitMillis(TracedThread thread, int register) {
    thread.mayWait = true;
    int millis = (int) registers.get(register);
    return millis > 0
        && waitUntil(thread, register, now.getAsLong() + millis * NANOS_PER_MILLI, -1);
  }

  /**
   * Handles a call that waits for files, with a register for the address of the time limit.
   *
   * @param nanosPerUnit the unit of the second number there; the first one has seconds
   */
  private boolean waitTime(TracedThread thread, int register, long nanosPerUnit) {
    thread.mayWait = true;
    long address = registers.get(register);
    long nanos = address == 0 ? 0 : thread.memory.readTime(address, nanosPerUnit);
    return nanos > 0 && waitUntil(thread, register, now.getAsLong() + nanos, 0);
  }

  /** Removes the time limit of a call, which is woken at the deadline instead. */
  private boolean waitUntil(TracedThread thread, int register, long deadline, long forEver) {
    thread.deadline = Math.max(now.getAsLong(), deadline);
    thread.timeoutRegister = register;
    thread.timeout = registers.get(register);
    return changed(register, forEver);
  }

  /** Handles the end of a call. */
  void leave(TracedThread thread) {
    thread.inCall = false;
    if (thread.interrupted != null) {
      registers.restore(thread.interrupted);
      thread.interrupted = null;
      registers.repeatCall(registers.get(Registers.CALL));
      ptrace.write(thread.id, registers);
      return;
    }
    boolean waited = thread.deadline != TracedThread.NEVER || thread.isDue;
    if (!waited && !isAnswered(thread)) {
      return;
    }
    ptrace.read(thread.id, registers);
    boolean changed = waited ? endWait(thread) : answer(thread);
    if (changed) {
      ptrace.write(thread.id, registers);
    }
  }

  private static boolean isAnswered(TracedThread thread) {
    return switch ((int) thread.call) {
      case GETPID, GETPPID, CLOCK_GETTIME, GETTIMEOFDAY, TIME, GETRANDOM, OPEN, OPENAT, CLOSE ->
          true;
      case READ ->
          thread.arguments[0] == STDIN
              || thread.program.randomFiles().contains(thread.arguments[0]);
      default -> false;
    };
  }

  private boolean endWait(TracedThread thread) {
    long result = registers.get(Registers.RESULT);
    if (thread.timeoutRegister == 0) {
      registers.set(Registers.RESULT, 0);
    } else {
      registers.set(thread.timeoutRegister, thread.timeout);
      if (thread.isDue && result < 0 && result != TRY_AGAIN) {
        registers.set(Registers.RESULT, thread.call == FUTEX ? TIMED_OUT : 0);
        if (thread.call == SELECT || thread.call == PSELECT) {
          clearSets(thread);
        }
      }
    }
    thread.isDue = false;
    thread.deadline = TracedThread.NEVER;
    return true;
  }

  /** A select that times out has found no file to be ready. */
  private static void clearSets(TracedThread thread) {
    int bytes = Math.min(FD_SETS_BYTES_MAX, ((int) thread.arguments[0] + 63) / 64 * Long.BYTES);
    for (int set = 1; set < thread.arguments.length; set++) {
      if (thread.arguments[set] != 0) {
        thread.memory.write(thread.arguments[set], new byte[bytes]);
      }
    }
  }

  /** Answers a call in the kernel's place; returns whether registers have changed. */
  private boolean answer(TracedThread thread) {
    long result = registers.get(Registers.RESULT);
    long first = thread.arguments[0];
    switch ((int) thread.call) {
      case GETPID -> {
        return changed(Registers.RESULT, thread.program.toldPid());
      }
      case GETPPID -> { // The shell bash seeds $RANDOM with it.
        return changed(Registers.RESULT, TracedProgram.TOLD_PARENT);
      }
      case TIME -> {
        return changed(Registers.RESULT, time(0) / NANOS_PER_SECOND);
      }
      case CLOCK_GETTIME -> {
        // Clocks 2, 3 and those below 0 measure processor time.
        if (first >= 0 && first != 2 && first != 3) {
          tell(thread, thread.arguments[1], time(first), 1);
        }
      }
      case GETTIMEOFDAY -> tell(thread, first, time(0), NANOS_PER_MICRO);
      case GETRANDOM -> fill(thread, first, result);
      case READ -> {
        if (first == STDIN) {
          thread.program.consumed(result);
        } else {
          fill(thread, thread.arguments[1], result);
        }
      }
      case OPEN -> opened(thread, first, result);
      case OPENAT -> opened(thread, thread.arguments[1], result);
      default -> thread.program.randomFiles().remove(first); // It was closed.
    }
    return false;
  }

  private static void tell(TracedThread thread, long address, long time, long unit) {
    if (address != 0) {
      thread.memory.write(
          address, Struct.longs(time / NANOS_PER_SECOND, time % NANOS_PER_SECOND / unit));
    }
  }

  private static void opened(TracedThread thread, long path, long file) {
    if (file >= 0 && RANDOM_FILES.contains(thread.memory.readText(path))) {
      thread.program.randomFiles().add(file);
    }
  }

  private static void fill(TracedThread thread, long address, long bytes) {
    if (bytes > 0) {
      SplittableRandom random = thread.program.random();
      byte[] drawn = new byte[Math.toIntExact(bytes)];
      random.nextBytes(drawn);
      thread.memory.write(address, drawn);
    }
  }
}
