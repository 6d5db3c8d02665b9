package dev.ordeal.simulator.linux.ptrace;

import java.io.File;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;

/**
 * Starts traced processes. Java cannot run code between fork and exec, so it starts a shell, stops
 * it, and makes the calls in its place. Until it is traced, the shell reads a pipe, and so ends
 * with this JVM.
 */
public final class Spawner {
  /** The limit on a program's stack, which decides where its libraries lie. */
  public static final long STACK_BYTES = 8 << 20;

  /** The limit on a program's descriptors, which every system grants. */
  public static final int MOST_DESCRIPTORS = 4096;

  public static final int RLIMIT_STACK = 3;
  public static final int RLIMIT_CORE = 4;
  public static final int RLIMIT_NOFILE = 7;

  private static final int O_RDWR = 2;
  private static final int SCHED_OTHER = 0;
  private static final int SCHED_BATCH = 3;
  private static final int O_CLOEXEC = 0x80000;
  private static final int ADDR_NO_RANDOMIZE = 0x40000;
  private static final int PR_SET_SECCOMP = 22;
  private static final int SECCOMP_MODE_FILTER = 2;
  private static final int PR_SET_NO_NEW_PRIVS = 38;
  private static final int USUAL_UMASK = 0b000_010_010;
  private static final int STANDARD_STREAMS = 3;
  private static final long ALL_DESCRIPTORS = 0xffff_ffffL;

  private final NativeAccess linux;
  private final Ptrace ptrace;
  private final NativeBuffer buffer;
  private final long shell;
  private final long arguments;
  private final long zero;
  private final long results;
  private final long memoryName;
  private final SharedPages pages;
  private final long fileActions;
  private boolean fixesAddresses;
  private boolean trapsCycleCounter;
  private int users;
  private int tracerThread;
  private BitSet processors;

  /**
   * Creates a spawner. Each time a program reads the clock, the clock advances by {@code
   * lookNanos}, which is at most 127.
   */
  public Spawner(NativeAccess linux, int lookNanos) {
    this.linux = linux;
    ptrace = new Ptrace(linux);
    buffer = new NativeBuffer(linux);
    shell = buffer.add(Struct.text("/bin/sh"));
    arguments = buffer.add(Struct.longs(shell, 0));
    zero = buffer.add(Struct.longs(0));
    results = buffer.add(new byte[2 * Integer.BYTES]);
    memoryName = buffer.add(Struct.text("ordeal"));
    pages = new SharedPages(linux, createMemory(SharedPages.BYTES), lookNanos);
    fileActions = buffer.rest();
  }

  /** Returns the way to the real kernel for the thread that traces. */
  public NativeAccess linux() {
    return linux;
  }

  /** Returns the tracer of its processes. */
  public Ptrace ptrace() {
    return ptrace;
  }

  /** Creates memory that programs can map. */
  public MemoryFile createMemory(long bytes) {
    return new MemoryFile(linux, memoryName, bytes);
  }

  /** Returns the memory that all its programs share with this JVM. */
  public SharedPages pages() {
    return pages;
  }

  /**
   * Returns whether the machine has agreed to give the last process the same addresses in each run.
   */
  public boolean fixesAddresses() {
    return fixesAddresses;
  }

  /** Returns whether the last process gets its cycle counter from virtual time. */
  public boolean trapsCycleCounter() {
    return trapsCycleCounter;
  }

  /**
   * Keeps the calling thread and its programs on one processor, where taking turns is twice as
   * fast.
   */
  public void confine() {
    if (users++ == 0) {
      tracerThread = (int) linux.call(Sys.GETTID, 0, 0, 0, 0);
      processors = ptrace.processors(tracerThread);
      ptrace.confine(tracerThread, ptrace.currentProcessor());
      changePolicy(SCHED_OTHER, SCHED_BATCH);
    }
  }

  /** Undoes one call of {@link #confine}. */
  public void release() {
    if (--users == 0) {
      ptrace.use(tracerThread, processors);
      changePolicy(SCHED_BATCH, SCHED_OTHER);
    }
  }

  /**
   * Under SCHED_BATCH, a thread that wakes another one is not preempted just before it would wait
   * anyway.
   */
  private void changePolicy(int from, int to) {
    if (linux.call(Sys.SCHED_GETSCHEDULER, tracerThread, 0, 0, 0) == from) {
      linux.call(Sys.SCHED_SETSCHEDULER, tracerThread, to, zero, 0);
    }
  }

  /**
   * Returns a stopped process that has inherited no descriptor, and is ready for {@link
   * Tracee#exec}.
   *
   * @throws TracingException if this machine forbids that
   */
  public Tracee spawn(Path directory, SeccompFilter filter) {
    int page = linux.callFunction("getpagesize");
    if (page != Vdso.PAGE_BYTES) {
      throw new TracingException(
          "Linux has pages of " + page / 1024 + " KiB here; boot a kernel with pages of 4 KiB");
    }
    Ptrace.require(linux.call(Sys.PIPE2, results, O_CLOEXEC, 0, 0), Sys.PIPE2);
    int reading = buffer.intAt(results);
    int writing = buffer.intAt(results + Integer.BYTES);
    try {
      int pid = startShell(reading);
      Tracee tracee = new Tracee(ptrace, pages, pid, pid, pid);
      try {
        seize(tracee);
        isolate(tracee, directory);
        if (filter.stopsByDefault()) {
          fixLimits(tracee);
        }
        install(tracee, filter);
        return tracee;
      } catch (TracingException e) {
        tracee.killProcess(List.of());
        throw e;
      }
    } finally {
      linux.call(Sys.CLOSE, reading, 0, 0, 0);
      linux.call(Sys.CLOSE, writing, 0, 0, 0);
    }
  }

  private int startShell(int input) {
    linux.callFunction("posix_spawn_file_actions_init", fileActions);
    linux.callFunction("posix_spawn_file_actions_adddup2", fileActions, input, 0);
    int error = linux.callFunction("posix_spawn", results, shell, fileActions, 0, arguments, zero);
    linux.callFunction("posix_spawn_file_actions_destroy", fileActions);
    if (error != 0) {
      throw new TracingException("starting /bin/sh failed with error " + error);
    }
    return buffer.intAt(results);
  }

  private void seize(Tracee tracee) {
    if (!ptrace.seize(tracee.id(), Ptrace.KILL_AT_EXIT)) {
      throw new TracingException("ptrace is not permitted");
    }
    ptrace.interrupt(tracee.id());
    tracee.await();
    ptrace.setOptions(tracee.id(), Ptrace.FOLLOW_ALL);
    ptrace.setSignalMask(tracee.id(), 0);
    tracee.mapPages();
    if (!ptrace.readMemory(tracee.id(), SharedPages.BASE, new byte[1])) {
      throw new TracingException("reading the memory of a traced process is not permitted");
    }
  }

  private void isolate(Tracee tracee, Path directory) {
    require(tracee, Sys.SETSID);
    require(tracee, Sys.CHDIR, pages.put(0, Struct.text(directory.toString())));
    closeDescriptors(tracee);
    for (int i = 0; i < STANDARD_STREAMS; i++) {
      require(tracee, Sys.OPENAT, Ptrace.AT_FDCWD, pages.put(0, Struct.text("/dev/null")), O_RDWR);
    }
    fixesAddresses = tracee.runAt(Vdso.RUN_CALL_ADDRESS, Sys.PERSONALITY, ADDR_NO_RANDOMIZE) >= 0;
    trapsCycleCounter = Cpu.CURRENT.trapCounter(tracee, pages);
  }

  private static void closeDescriptors(Tracee tracee) {
    if (tracee.runAt(Vdso.RUN_CALL_ADDRESS, Sys.CLOSE_RANGE, 0, ALL_DESCRIPTORS) < 0) {
      // Linux before 5.9 does not have that call.
      for (String number : new File("/proc/" + tracee.id() + "/fd").list()) {
        require(tracee, Sys.CLOSE, Long.parseLong(number));
      }
    }
  }

  /** A program that does not see the real machine must not depend on the caller's settings. */
  private void fixLimits(Tracee tracee) {
    require(tracee, Sys.UMASK, USUAL_UMASK);
    limit(tracee, RLIMIT_STACK, STACK_BYTES);
    limit(tracee, RLIMIT_NOFILE, MOST_DESCRIPTORS);
    limit(tracee, RLIMIT_CORE, 0);
  }

  private void limit(Tracee tracee, int resource, long value) {
    require(tracee, Sys.SETRLIMIT, resource, pages.put(0, Struct.longs(value, value)));
  }

  private void install(Tracee tracee, SeccompFilter filter) {
    byte[] code = filter.program();
    long program =
        pages.put(
            code.length,
            Struct.longs(code.length / SeccompFilter.INSTRUCTION_BYTES, pages.put(0, code)));
    require(tracee, Sys.PRCTL, PR_SET_NO_NEW_PRIVS, 1);
    require(tracee, Sys.PRCTL, PR_SET_SECCOMP, SECCOMP_MODE_FILTER, program);
  }

  private static void require(Tracee tracee, Sys call, long... arguments) {
    Ptrace.require(tracee.runAt(Vdso.RUN_CALL_ADDRESS, call, arguments), call);
  }

  /** Frees its memory. Call it once, when its programs are gone. */
  public void close() {
    pages.close();
    buffer.close();
    ptrace.close();
  }
}
