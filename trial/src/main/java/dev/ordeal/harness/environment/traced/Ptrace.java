package dev.ordeal.harness.environment.traced;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;

/** The Linux calls by which one thread controls other processes; see ptrace(2). */
final class Ptrace {
  static final int EVENT_FORK = 1;
  static final int EVENT_VFORK = 2;
  static final int EVENT_CLONE = 3;
  static final int EVENT_EXEC = 4;

  static final int SIGKILL = 9;
  static final int SIGCONT = 18;

  /** The signal that reports a system call, given {@link #OPTIONS}. */
  static final int SYSTEM_CALL = 5 | 0x80;

  private static final int GETREGS = 12;
  private static final int SETREGS = 13;
  private static final int SYSCALL = 24;
  private static final int GETEVENTMSG = 0x4201;
  private static final int SEIZE = 0x4206;
  private static final int INTERRUPT = 0x4207;

  /** Marks system calls, follows new threads, processes and programs, and kills all at the end. */
  private static final int OPTIONS = 1 | 2 | 4 | 8 | 16 | 0x10_0000;

  private static final int WNOHANG = 1;

  /** The options __WALL and __WNOTHREAD: all threads that the calling thread traces. */
  private static final int OWN_THREADS = 0x4000_0000 | 0x2000_0000;

  private static final int PROCESSOR_MASK_BYTES = 128;
  private static final Pointer NOTHING = Pointer.NULL;

  static {
    Native.register(Ptrace.class, Platform.C_LIBRARY_NAME);
  }

  private final Memory status = new Memory(Integer.BYTES);
  private final Memory message = new Memory(Long.BYTES);

  private static native long ptrace(int request, int pid, Pointer address, Pointer data);

  private static native int waitpid(int pid, Pointer status, int options);

  private static native int kill(int pid, int signal);

  private static native int sched_setaffinity(int pid, long size, Pointer mask);

  private static native int sched_getaffinity(int pid, long size, Pointer mask);

  /** Begins to trace a process; returns false if that is not permitted. */
  static boolean seize(int pid) {
    return ptrace(SEIZE, pid, NOTHING, new Pointer(OPTIONS)) == 0;
  }

  /** Stops a thread, and wakes it from a system call that waits. */
  static void interrupt(int thread) {
    ptrace(INTERRUPT, thread, NOTHING, NOTHING);
  }

  /** Lets a stopped thread run to the beginning or end of its next system call. */
  static void run(int thread, int signal) {
    ptrace(SYSCALL, thread, NOTHING, new Pointer(signal));
  }

  static void read(int thread, Registers registers) {
    ptrace(GETREGS, thread, NOTHING, registers.memory());
  }

  static void write(int thread, Registers registers) {
    ptrace(SETREGS, thread, NOTHING, registers.memory());
  }

  static void signal(int pid, int signal) {
    kill(pid, signal);
  }

  /** Confines a thread, or a process and all that it starts, to one processor. */
  static void confine(int thread, int processor) {
    Memory mask = new Memory(PROCESSOR_MASK_BYTES);
    mask.clear();
    mask.setByte(processor / Byte.SIZE, (byte) (1 << processor % Byte.SIZE));
    use(thread, mask);
  }

  /** Returns the processors that a thread may use. */
  static Memory processors(int thread) {
    Memory mask = new Memory(PROCESSOR_MASK_BYTES);
    mask.clear();
    sched_getaffinity(thread, mask.size(), mask);
    return mask;
  }

  /** Lets a thread use these processors. */
  static void use(int thread, Memory processors) {
    sched_setaffinity(thread, processors.size(), processors);
  }

  /** Returns the thread or process that the last event of a thread is about. */
  int started(int thread) {
    ptrace(GETEVENTMSG, thread, NOTHING, message);
    return (int) message.getLong(0);
  }

  /**
   * Waits for any traced thread of the calling thread; {@link #status} says what happened.
   *
   * @param blocks whether to wait if nothing has happened yet
   * @return the thread; 0 if nothing has happened, negative if there is none
   */
  int await(boolean blocks) {
    return waitpid(-1, status, OWN_THREADS | (blocks ? 0 : WNOHANG));
  }

  /** Returns the status of the last thread that {@link #await} returned; see wait(2). */
  int status() {
    return status.getInt(0);
  }
}
