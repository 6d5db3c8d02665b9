package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.BusyLoop;
import dev.ordeal.simulator.linux.ptrace.Registers;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.linux.ptrace.Tracee;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A thread of a Linux program. A simulated thread runs it, and waits in its place. */
final class Task {
  static final int NAME_BYTES = 15;

  private final LinuxProcess process;
  private final Tracee tracee;
  private final TaskMemory memory = new TaskMemory(this);
  private final TaskSignals signals = new TaskSignals(this);
  private int id;
  private String name = "";
  private int nice;
  private Affinity affinity;
  private long idAddress;
  private long robustList;
  private boolean ended;
  private boolean isBeforeFirstCall;
  private boolean hasWaited;
  private boolean wasInterrupted;
  private Optional<BusyLoop> busyLoop = Optional.empty();

  /** The simulated thread and what it waits for; null unless it waits. */
  private Thread waiting;

  private BooleanSupplier awaited;

  Task(LinuxProcess process, int id, Tracee tracee) {
    this.process = process;
    this.id = id;
    this.tracee = tracee;
    affinity = Affinity.all(process.kernel());
  }

  int id() {
    return id;
  }

  /** Returns the name that {@code /proc} shows, with one character for each byte. */
  String name() {
    return name;
  }

  void setName(String text) {
    String bytes = Struct.asBytes(text);
    setShortName(bytes.substring(0, Math.min(bytes.length(), NAME_BYTES)));
  }

  void inheritName(Task parent) {
    setShortName(parent.name);
  }

  private void setShortName(String bytes) {
    name = bytes;
    if (id == process.id()) {
      process.setShortName(bytes);
    }
  }

  int nice() {
    return nice;
  }

  void setNice(int value) {
    nice = value;
  }

  Affinity affinity() {
    return affinity;
  }

  void setAffinity(Affinity processors) {
    affinity = processors;
  }

  boolean waits() {
    return waiting != null;
  }

  LinuxProcess process() {
    return process;
  }

  Kernel kernel() {
    return process.kernel();
  }

  TaskMemory memory() {
    return memory;
  }

  TaskSignals signals() {
    return signals;
  }

  /** Returns the real thread. If another task has killed it meanwhile, this unwinds the caller. */
  Tracee tracee() {
    checkAlive();
    return tracee;
  }

  private void checkAlive() {
    if (ended) {
      throw new TaskEndedException();
    }
  }

  boolean isEnded() {
    return ended;
  }

  /** Returns the pointer of set_tid_address(2), which may be null. */
  long idAddress() {
    return idAddress;
  }

  void setIdAddress(long address) {
    idAddress = address;
  }

  /** Returns the pointer of set_robust_list(2), which may be null. */
  long robustList() {
    return robustList;
  }

  void setRobustList(long address) {
    robustList = address;
  }

  /** Returns the loop in which it has once computed for too long. */
  Optional<BusyLoop> busyLoop() {
    return busyLoop;
  }

  void setBusyLoop(Optional<BusyLoop> loop) {
    busyLoop = loop;
  }

  /** Returns true once after each exec. */
  boolean takeFirstCall() {
    boolean isFirst = isBeforeFirstCall;
    isBeforeFirstCall = false;
    return isFirst;
  }

  /** Takes the id of its process, after an exec. */
  void becomeFirst() {
    isBeforeFirstCall = true;
    id = process.id();
    idAddress = 0;
    busyLoop = Optional.empty();
    robustList = 0;
  }

  /**
   * Waits for a condition, which {@link Kernel#wakeReady} tests. A signal ends the call, or
   * restarts it under SA_RESTART.
   */
  void await(BooleanSupplier ready) {
    await(ready, Deadline.NEVER, Errno.ERESTARTSYS);
  }

  /** Waits for a condition; returns false at the deadline. A signal ends the call with EINTR. */
  boolean await(BooleanSupplier ready, Deadline deadline) {
    return await(ready, deadline, Errno.EINTR);
  }

  private boolean await(BooleanSupplier ready, Deadline deadline, Errno atSignal) {
    if (!awaitUninterruptibly(() -> ready.getAsBoolean() || signals.interrupt(), deadline)) {
      return false;
    }
    if (signals.interrupt() && !ready.getAsBoolean()) {
      throw atSignal.error();
    }
    return true;
  }

  /** Waits for a condition, whatever signals come; returns false at the deadline. */
  boolean awaitUninterruptibly(BooleanSupplier ready, Deadline deadline) {
    checkAlive();
    while (!ready.getAsBoolean()) {
      if (kernel().clocks().until(deadline) == 0) {
        return false;
      }
      kernel().goMonitors().waits(this);
      waiting = Thread.currentThread();
      awaited = ready;
      kernel().clocks().park(deadline);
      while (kernel().restOfParentsNanos() > 0 && !ended && !process.children().isEmpty()) {
        kernel().park(kernel().restOfParentsNanos());
      }
      hasWaited = true;
      wasInterrupted |= process.isHosted() && Thread.interrupted();
      waiting = null;
      checkAlive();
    }
    return true;
  }

  /** Gives a Java thread back the interrupt or unpark that its system call may have used up. */
  void restoreWakeUps() {
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    } else if (hasWaited) {
      kernel().unpark(Thread.currentThread());
    }
  }

  void wakeIfReady() {
    if (waiting != null && (ended || awaited.getAsBoolean())) {
      kernel().unpark(waiting);
      waiting = null;
    }
  }

  void end() {
    ended = true;
    if (!kernel().isEnded()) {
      wakeIfReady();
    }
  }

  String inWords() {
    return "\""
        + this
        + "\" "
        + Sys.of(tracee.registers().get(Registers.CALL))
            .map(call -> "is in " + call)
            .orElse("runs");
  }

  @Override
  public String toString() {
    return process.name() + " " + id;
  }
}
