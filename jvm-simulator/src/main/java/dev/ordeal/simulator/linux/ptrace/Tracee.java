package dev.ordeal.simulator.linux.ptrace;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A real thread under ptrace and a {@link SeccompFilter}. It is stopped, except within these
 * methods.
 */
public final class Tracee {

  /** Only the {@link SpinWatchdog} sends it, and no thread ever gets it. */
  static final int SIGSTOP = 19;

  private static final int SIGPIPE = 13;
  private static final int SIGCONT = 18;
  private static final int O_RDWR = 2;
  private static final int READ_WRITE_EXECUTE = 7;
  private static final int READ_AND_EXECUTE = 5;
  private static final int MAP_FIXED_NOREPLACE = 0x10_0000;
  private static final int CLONE_THREAD = 0x1_0000;
  private static final int PATH_ON_STACK = 256;
  private static final int PR_SET_TSC = 26;
  private static final int PR_TSC_SIGSEGV = 2;

  private final Ptrace ptrace;
  private final SharedPages pages;
  private final int process;
  private final int group;
  private final Registers registers = new Registers();
  private int id;
  private boolean hasThreads;

  /** Whether it has left the call at which its program stopped. */
  private boolean moved = true;

  Tracee(Ptrace ptrace, SharedPages pages, int id, int process, int group) {
    this.ptrace = ptrace;
    this.pages = pages;
    this.id = id;
    this.process = process;
    this.group = group;
  }

  /** Returns the real id of the thread. */
  public int id() {
    return id;
  }

  /** Returns the real id of its process. */
  public int process() {
    return process;
  }

  /** Returns its tracer. */
  public Ptrace ptrace() {
    return ptrace;
  }

  /** Returns the registers with which its program goes on. */
  public Registers registers() {
    return registers;
  }

  /** Returns the signals that it blocks. */
  public long signalMask() {
    return ptrace.signalMask(id);
  }

  /** Returns the {@code siginfo_t} of the signal at which it has stopped. */
  public byte[] signalInfo() {
    return ptrace.signalInfo(id);
  }

  /** Returns the eight bytes at its next instruction. */
  long nextCode() {
    return ptrace.peek(id, registers.get(Registers.INSTRUCTION));
  }

  // ---- running the program

  /** Lets the program go on with {@link #registers}, without the call at which it may stand. */
  public Stop resume(Ptrace.Until until) {
    restore();
    return proceed(until, 0);
  }

  /** Returns whether {@link #proceed} would run the call at which the program has stopped. */
  public boolean canProceed() {
    return !moved;
  }

  /** Lets the program go on exactly as it has stopped. */
  public Stop proceed(Ptrace.Until until) {
    return proceed(until, 0);
  }

  private Stop proceed(Ptrace.Until until, int signal) {
    start(until, signal);
    // If the process is killed, the end of its first thread is reported only after all others.
    Stop stop = await(id == process && hasThreads ? -group : id);
    ptrace.read(id, registers);
    moved = false;
    return stop;
  }

  /**
   * Lets the program go on in the handler of a signal.
   *
   * @param action the {@code struct sigaction} with the handler
   * @param mask replaces the thread's mask until the handler returns, as in sigsuspend(2)
   */
  public Stop deliver(int signal, byte[] info, byte[] action, long mask, Ptrace.Until until) {
    run(Sys.RT_SIGACTION, signal, pages.put(0, action), 0, Long.BYTES);
    Registers suspending = registers.copy();
    suspending.set(Registers.CALL, Sys.RT_SIGSUSPEND.number());
    suspending.setArguments(pages.put(0, Struct.longs(mask)), Long.BYTES);
    ptrace.write(id, suspending);
    // Sending SIGCONT would stop all traced threads of the process, so it replaces another signal.
    int sent = signal == SIGCONT ? SIGSTOP : signal;
    ptrace.signalThread(id, sent);
    while (go(Ptrace.Until.EVENT, 0).signal() != sent) {
      // The watchdog's signal came first.
    }
    restore();
    ptrace.setSignalInfo(id, info);
    return proceed(until, signal);
  }

  private void restore() {
    registers.set(Registers.CALL, Registers.NO_CALL);
    ptrace.write(id, registers);
  }

  private Stop go(Ptrace.Until until, int signal) {
    start(until, signal);
    return await();
  }

  private void start(Ptrace.Until until, int signal) {
    if (!ptrace.run(id, until, signal)) {
      throw lost();
    }
  }

  Stop await() {
    return await(id);
  }

  private Stop await(int whom) {
    return ptrace.await(whom).filter(stop -> !stop.isEnd()).orElseThrow(Tracee::lost);
  }

  private static TracingException lost() {
    return new TracingException("one of its processes was killed from outside the simulation");
  }

  // ---- calls of the tracer

  /**
   * Makes a real system call in this thread, which must not wait. Returns its result or the negated
   * error number.
   */
  public long run(Sys call, long... arguments) {
    prepare(Vdso.RUN_CALL_ADDRESS, call, arguments);
    nextEvent();
    return realRegisters().argument(0);
  }

  /** The same, more slowly, at any {@code syscall} instruction and with or without a filter. */
  long runAt(long instruction, Sys call, long... arguments) {
    prepare(instruction, call, arguments);
    nextCallStop();
    nextCallStop();
    return realRegisters().get(Registers.RESULT);
  }

  /**
   * Makes a real call at which the filter stops. Where it would wait, it returns as if a signal had
   * come.
   */
  public long attempt(Sys call, long... arguments) {
    if (moved
        || call.number() != registers.get(Registers.CALL)
        || !Arrays.equals(arguments, registers.arguments())) {
      prepare(Vdso.STOPPING_CALL_ADDRESS, call, arguments);
      nextEvent();
    }
    moved = true;
    ptrace.interrupt(id);
    nextCallStop();
    return realRegisters().get(Registers.RESULT);
  }

  /** Asks that reading the cycle counter faults; returns 0 or the negated error number. */
  long forbidCounter() {
    return runAt(Vdso.RUN_CALL_ADDRESS, Sys.PRCTL, PR_SET_TSC, PR_TSC_SIGSEGV);
  }

  private void prepare(long instruction, Sys call, long... arguments) {
    Registers calling = registers.copy();
    calling.set(Registers.CALL, Registers.NO_CALL);
    calling.set(Registers.LAYOUT.number(), call.number());
    Cpu.CURRENT.jump(calling, instruction);
    calling.setArguments(arguments);
    ptrace.write(id, calling);
    moved = true;
  }

  private Stop nextEvent() {
    Stop stop;
    do {
      stop = expected(go(Ptrace.Until.EVENT, 0));
    } while (stop.event() == Stop.NO_EVENT);
    return stop;
  }

  private void nextCallStop() {
    while (!expected(go(Ptrace.Until.CALL, 0)).isAtCall()) {
      // The filter or the watchdog has stopped it.
    }
  }

  private static Stop expected(Stop stop) {
    if (stop.event() == Stop.NO_EVENT
        && !stop.isAtCall()
        && stop.signal() != SIGSTOP
        && stop.signal() != SIGPIPE) {
      throw new TracingException("it got signal " + stop.signal() + " from the real kernel");
    }
    return stop;
  }

  private Registers realRegisters() {
    Registers now = new Registers();
    ptrace.read(id, now);
    return now;
  }

  /** Runs clone(2); returns the stopped child, in which the call returns 0. */
  public Optional<Tracee> fork(long flags, long stack, long threadPointer) {
    long[] arguments = {flags, stack, 0, 0, 0};
    arguments[Cpu.CURRENT.abi().cloning().threadPointer()] = threadPointer;
    prepare(Vdso.RUN_CALL_ADDRESS, Sys.CLONE, arguments);
    if (nextEvent().event() == Stop.SECCOMP) {
      return Optional.empty();
    }
    hasThreads |= (flags & CLONE_THREAD) != 0;
    int started = ptrace.started(id);
    Tracee child =
        new Tracee(ptrace, pages, started, (flags & CLONE_THREAD) == 0 ? started : process, group);
    child.await();
    child.registers.restore(registers);
    child.registers.set(Registers.RESULT, 0);
    Registers cloned = child.realRegisters();
    Registers.LAYOUT.setByClone().forEach(each -> child.registers.set(each, cloned.get(each)));
    nextEvent();
    return Optional.of(child);
  }

  /** Runs execve(2), which ends all other threads. Returns 0 or the negated error number. */
  public long exec(long path, long arguments, long environment) {
    prepare(Vdso.RUN_CALL_ADDRESS, Sys.EXECVE, path, arguments, environment);
    Stop stop;
    do {
      start(Ptrace.Until.EVENT, 0);
      // The kernel waits until the other threads are reaped, and gives this one the id of the
      // first.
      do {
        stop = ptrace.await(-group).orElseThrow(Tracee::lost);
      } while (stop.isEnd() && stop.thread() != process && stop.thread() != id);
    } while (expected(stop).event() == Stop.NO_EVENT);
    if (stop.event() != Stop.EXEC) {
      return realRegisters().argument(0);
    }
    id = process;
    nextCallStop();
    mapPages();
    return 0;
  }

  /** Maps the shared pages into a new program, by calls from a borrowed place in its code. */
  void mapPages() {
    ptrace.read(id, registers);
    if (!Cpu.CURRENT.has64Bits(this)) {
      throw new TracingException("it is a 32-bit program");
    }
    long place = registers.get(Registers.INSTRUCTION) & -Long.BYTES;
    long path = registers.get(Registers.STACK) - PATH_ON_STACK;
    byte[] code = Struct.longs(ptrace.peek(id, place));
    byte[] name = Struct.text(pages.file());
    ptrace.patch(id, place, Cpu.CURRENT.callInstruction());
    ptrace.patch(id, path, name);
    long file = Ptrace.require(runAt(place, Sys.OPENAT, Ptrace.AT_FDCWD, path, O_RDWR), Sys.OPENAT);
    int flags = SharedPages.MAP_SHARED | MAP_FIXED_NOREPLACE;
    Ptrace.require(
        runAt(
            place, Sys.MMAP, SharedPages.BASE, SharedPages.BYTES, READ_WRITE_EXECUTE, flags, file),
        Sys.MMAP);
    runAt(place, Sys.CLOSE, file);
    Ptrace.require(
        runAt(place, Sys.MPROTECT, SharedPages.BASE, Vdso.PAGE_BYTES, READ_AND_EXECUTE),
        Sys.MPROTECT);
    ptrace.patch(id, path, new byte[name.length]);
    ptrace.patch(id, place, code);
  }

  // ---- the end

  /**
   * Ends this thread. The first thread of a process just stays stopped, since it cannot be reaped
   * alone.
   */
  public void exit() {
    if (id != process) {
      prepare(Vdso.RUN_CALL_ADDRESS, Sys.EXIT);
      start(Ptrace.Until.EVENT, 0);
      reap(id);
    }
  }

  /** Kills its process, which has these threads, and waits until it is gone. */
  public void killProcess(List<Tracee> threads) {
    // If it was killed from outside and is reaped, another process may have its id.
    if (!ptrace.isChild(process)) {
      return;
    }
    ptrace.signal(process, Ptrace.SIGKILL);
    threads.stream().filter(thread -> thread.id != process).forEach(thread -> reap(thread.id));
    reap(process);
  }

  private void reap(int thread) {
    while (ptrace.await(thread).filter(stop -> !stop.isEnd()).isPresent()) {
      ptrace.run(thread, Ptrace.Until.EVENT, 0);
    }
  }
}
