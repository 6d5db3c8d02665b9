package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.AuxiliaryVector;
import dev.ordeal.simulator.linux.ptrace.Cpu;
import dev.ordeal.simulator.linux.ptrace.Registers;
import dev.ordeal.simulator.linux.ptrace.Spawner;
import dev.ordeal.simulator.linux.ptrace.SpinWatchdog;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.linux.ptrace.Tracee;
import dev.ordeal.simulator.process.HostClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * The simulated Linux under one run of a program: its processes, threads, signals, clocks and
 * random numbers. A subclass schedules the threads, and adds the calls on descriptors.
 */
abstract sealed class Kernel permits HostKernel, StdioKernel {
  /**
   * The user and group of programs on a host. It is not root, as which some servers refuse to run.
   */
  static final int USER = 65534;

  private final SplittableRandom random;
  private final Clocks clocks;
  private final CallTable table = new CallTable();
  private final FutexCalls futexes = new FutexCalls();
  private final GoMonitors goMonitors = new GoMonitors(this);

  /** Those that run, and those that their parents have not waited for yet. */
  private final List<LinuxProcess> processes = new ArrayList<>();

  private final List<Task> tasks = new ArrayList<>();
  private final ProcessIds ids;
  private long inodeNumbers;

  Kernel(SplittableRandom random, HostClock clock, ProcessIds ids) {
    this.random = random;
    this.ids = ids;
    clocks = new Clocks(this, clock);
    new TimeCalls(this).register(table);
    new SignalCalls(this).register(table);

    futexes.register(table);
    new ProcessCalls(this, futexes).register(table);
    new MachineCalls(this).register(table);
  }

  /**
   * Starts a simulated thread. If it fails, that is never the program's fault, so the simulation
   * ends with a problem.
   */
  abstract void startThread(String name, Runnable body);

  /** Blocks the calling thread until {@link #unpark}, or for {@code nanos} of virtual time. */
  abstract void park(long nanos);

  abstract void unpark(Thread thread);

  /** Returns for how much longer a process that has children stays asleep after a wait. */
  long restOfParentsNanos() {
    return 0;
  }

  /** Returns whether its simulated threads are gone, and must not be woken. */
  boolean isEnded() {
    return false;
  }

  /** Returns the virtual time. */
  abstract long now();

  /** Advances virtual time by the cost of a thread's clock reads. By default they are free. */
  void pass(long nanos) {}

  /** Returns the timer slack to add to a wait, at most {@code nanos}. */
  long slack(long nanos) {
    return 0;
  }

  /** Returns the least length of a sleep, or of a wait at a futex. */
  long shortestWait() {
    return 0;
  }

  /** Called at each stop of a thread. It may take time, and end the thread's turn. */
  abstract void worked();

  /** Called before a system call that takes time. It may hold the thread. */
  void beforeCall(Task task, Sys call) {}

  /** Returns whether a fault holds one of its threads. */
  boolean holdsThread() {
    return false;
  }

  /** Called by a thread whose process has made {@link Progress}. */
  void progressed() {}

  /**
   * Returns whether a thread must yield after computing for {@code usedNanos} without a system
   * call. Ends the thread if it is over its budget.
   */
  abstract boolean mustRest(Task task, long usedNanos, int rests);

  /** Called when a process has ended by itself. */
  abstract void ended(LinuxProcess process, ExitStatus status);

  /**
   * Notes that a program has asked for something that is not simulated; returns the error for it.
   */
  abstract ErrnoException refuse(String what, Errno error);

  /** Records a difference from a real machine, if the run has notes. */
  void note(String difference) {}

  /** Returns the name of its node. */
  abstract String name();

  /** Returns the name that programs see. */
  String hostName() {
    return name();
  }

  abstract Spawner spawner();

  abstract SpinWatchdog watchdog();

  /** Makes the real execve(2), and gives the new program simulated time and random numbers. */
  AuxiliaryVector exec(Call call, String path, long arguments, long environment)
      throws IOException {
    Tracee tracee = call.task().tracee();
    Errno.check(tracee.exec(call.scratch(path), arguments, environment));
    AuxiliaryVector vector =
        new AuxiliaryVector(tracee.ptrace(), tracee.id(), tracee.registers().get(Registers.STACK));
    vector.replaceVdso();
    vector.seed(random);
    Cpu.CURRENT.afterExec(tracee, vector);
    if (!spawner().trapsCycleCounter()) {
      note(
          "programs can read this machine's cycle counter, unless they are in Go; timers that use it follow real time. On arm64, Linux 6.12 prevents that");
    }
    return vector;
  }

  /** Called before the first instruction of a new program. */
  void executed(Task task, String path) throws IOException {}

  /** Returns the real file of the program that a process runs. */
  Path programOf(LinuxProcess process) {
    return Path.of("/proc/" + process.realId() + "/exe");
  }

  /** Does several requests of ptrace with at most one change of threads. */
  <T> T inTracer(Supplier<T> work) {
    return spawner().linux().inTracer(work);
  }

  Clocks clocks() {
    return clocks;
  }

  CallTable table() {
    return table;
  }

  FutexCalls futexes() {
    return futexes;
  }

  GoMonitors goMonitors() {
    return goMonitors;
  }

  int processors() {
    return 1;
  }

  SplittableRandom random() {
    return random;
  }

  byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }

  List<LinuxProcess> processes() {
    return processes;
  }

  List<Task> tasks() {
    return tasks;
  }

  Optional<Task> task(int id) {
    return tasks.stream().filter(task -> task.id() == id).findFirst();
  }

  /** Returns a number for a socket, a pipe or the like. */
  long nextInodeNumber() {
    return ++inodeNumbers;
  }

  int nextId() {
    return ids.next();
  }

  /** Wakes the tasks whose conditions hold now. */
  void wakeReady() {
    if (!isEnded()) {
      for (Task task : tasks) {
        task.wakeIfReady();
      }
    }
  }

  void destroyProcesses() {
    processes.forEach(LinuxProcess::destroy);
    processes.clear();
  }

  boolean isContainer() {
    return false;
  }
}
