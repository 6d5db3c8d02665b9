package dev.ordeal.simulator;

import dev.ordeal.simulator.event.ProgramDefect;
import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.simulator.kept.LateHashes;
import dev.ordeal.simulator.net.HostNetwork;
import dev.ordeal.simulator.net.Internet;
import dev.ordeal.simulator.process.HostDisk;
import dev.ordeal.simulator.race.Switcher;
import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.Interleaving;
import dev.ordeal.simulator.thread.StepTrace;
import dev.ordeal.simulator.thread.ThreadLoop;
import dev.ordeal.simulator.thread.Timer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * A simulated world of hosts that run Java programs. All of it happens in the thread that calls
 * {@link #run}. A JVM has one at a time, and must have been started by {@link SimulatorJvm}.
 */
public final class Simulation implements AutoCloseable {
  /** How often disks write back what was not forced. */
  private static final long WRITE_BACK_NANOS = 10_000_000_000L;

  /** Set by the agent when it has prepared this JVM. */
  private static volatile boolean prepared;

  private final ThreadLoop loop;
  private final StepWatchdog watchdog;
  private final Internet internet;
  private final SplittableRandom random;
  private final SplittableRandom hostSeeds;
  private final List<Host> hosts = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();

  private Simulation(long seed, Interleaving interleaving) {
    random = new SplittableRandom(seed);
    hostSeeds = new SplittableRandom(~seed);
    loop = new ThreadLoop(random.nextLong(), interleaving, this::report);
    internet = new Internet(loop, random.nextLong());
    watchdog = new StepWatchdog(loop);
  }

  /** Returns whether this JVM can simulate; see {@link SimulatorJvm}. */
  public static boolean isAvailable() {
    return prepared;
  }

  /** Called by the agent. */
  public static void setPrepared() {
    ThreadLoop.prepare();
    prepared = true;
  }

  /** Begins a simulation in which threads take turns at random. */
  public static Simulation begin(long seed) {
    return begin(seed, Interleaving.random(seed));
  }

  /**
   * Begins a simulation.
   *
   * @param seed decides all that is left to chance
   * @throws IllegalStateException if this JVM cannot simulate, or does already
   */
  public static Simulation begin(long seed, Interleaving interleaving) {
    if (!prepared) {
      throw new IllegalStateException(
          "this JVM cannot simulate Java programs: start it with SimulatorJvm");
    }
    Simulation simulation = new Simulation(seed, interleaving);
    CurrentLoop.set(simulation.loop);
    return simulation;
  }

  /**
   * Adds a host.
   *
   * @param directory holds its files; created if it is missing
   */
  public Host addHost(String name, Path directory) throws IOException {
    Files.createDirectories(directory);
    HostNetwork network = internet.addHost(name);
    Path links = directory.resolveSibling("." + directory.getFileName() + "-forced");
    HostDisk disk = new HostDisk(directory.toRealPath(), links, random.split());
    Host host = new Host(loop, network, disk, hostSeeds.nextLong());
    hosts.add(host);
    writeBack(disk);
    return host;
  }

  private void writeBack(HostDisk disk) {
    loop.at(
        loop.now() + WRITE_BACK_NANOS,
        () -> {
          disk.writeBack();
          writeBack(disk);
        });
  }

  /**
   * Runs work outside the simulation, such as fetching libraries. If it is called between steps,
   * threads that the work creates get real ids. Simulated ids would shift those of later threads,
   * and with them the random numbers of programs.
   */
  public <T, E extends Exception> T outside(Host.Loading<T, E> work) throws E {
    if (loop.current() != null) {
      return work.load();
    }
    CurrentLoop.set(null);
    try {
      return work.load();
    } finally {
      CurrentLoop.set(loop);
    }
  }

  /** Returns the virtual time in nanoseconds since the simulation began. */
  public long now() {
    return loop.now();
  }

  /** Runs a task at a virtual time, outside of all hosts. */
  public Timer schedule(long atNanos, Runnable task) {
    return loop.schedule(atNanos, task);
  }

  /** Runs a task soon; the only method besides {@link #stop} for other threads. */
  public void execute(Runnable task) {
    loop.execute(task);
  }

  /**
   * Sets who is told of the events of all programs, in place of an earlier listener. It is called
   * while the program's thread stands still, on the thread that runs the simulation.
   *
   * <p>If it returns true, what it has given to {@link #execute} runs before any thread takes
   * another step. If it returns false, the run goes on as without a listener. A thread that cannot
   * be stopped, as in a class initialiser or below a native method, has no events.
   */
  public void watch(Predicate<ProgramEvent> listener) {
    loop.watch(listener);
  }

  /**
   * Runs until a time is reached, {@link #stop} is called, or nothing is left that could happen.
   *
   * @return whether the time was reached
   */
  public boolean run(long untilNanos) {
    try {
      return loop.run(untilNanos);
    } finally {
      hosts.forEach(Host::saveLog);
    }
  }

  /** Runs on from within a task, until a condition holds or {@link #run} would return. */
  public void runUntil(BooleanSupplier isDone) {
    loop.run(Long.MAX_VALUE, isDone);
  }

  /** Makes {@link #run} return. */
  public void stop() {
    loop.stop();
  }

  /** Returns whether {@link #stop} was called. */
  public boolean isStopped() {
    return loop.isStopped();
  }

  /** Returns the record of all steps, by which two runs are compared. */
  public StepTrace trace() {
    return loop.trace();
  }

  /**
   * Returns what makes the run wrong or not repeatable, in words: something that cannot be
   * simulated, or a thread from outside that took part.
   */
  public List<String> problems() {
    synchronized (problems) {
      return List.copyOf(problems);
    }
  }

  /**
   * Returns notes on limits of the simulation that programs ran into without being stopped, such as
   * native code that can reach the real clock.
   */
  public List<String> notes() {
    List<String> notes = new ArrayList<>(loop.notes());
    List<String> idle =
        hosts.stream().flatMap(host -> host.idleOptions().stream()).distinct().toList();
    if (!idle.isEmpty()) {
      notes.add(
          "these options of java have no effect in the simulation: " + String.join(" ", idle));
    }
    return notes;
  }

  /** Returns those {@link #notes} that may explain why a program has failed. */
  public List<String> suspectedGaps() {
    return loop.suspectedGaps();
  }

  /**
   * Sets the budget: after so many steps the simulation stops with a {@link #problems problem}. A
   * step that computes for long or makes many system calls counts as several.
   */
  public void limitSteps(long steps) {
    loop.budget().limit(steps);
  }

  /** Saves processor time: slows threads and connections that poll, and reuses RSA keys. */
  public void takeShortcuts() {
    loop.takeShortcuts();
  }

  /** Returns whether the caller may leave work out, and if so notes that as a used shortcut. */
  public boolean tryShortcut() {
    if (loop.takesShortcuts()) {
      loop.usedShortcut();
    }
    return loop.takesShortcuts();
  }

  /** Returns whether {@link #takeShortcuts} has changed anything so far. */
  public boolean hasUsedShortcut() {
    return loop.hasUsedShortcut();
  }

  /** Counts exceptions as work, so that a thread which retries without a pause soon must rest. */
  public void countExceptions() {
    loop.countExceptions();
  }

  /** Returns whether the simulation has stopped since its budget of steps is used up. */
  public boolean isOverBudget() {
    return loop.budget().isSpent();
  }

  /** Returns whether it is over budget by its steps, and not by a thread that never ends one. */
  public boolean isOutOfSteps() {
    return loop.budget().isOutOfSteps();
  }

  /** Returns how many system calls the Linux programs have made. */
  public long linuxCalls() {
    return loop.budget().linuxCalls();
  }

  /**
   * Returns what has gone wrong within programs, the earliest first. Threads count as stuck if they
   * are so now, or were when their process was killed. Call it between steps.
   */
  public List<ProgramDefect> defects() {
    return hosts.stream()
        .flatMap(host -> host.defects().stream())
        .sorted(Comparator.comparingLong(ProgramDefect::atNanos))
        .toList();
  }

  private void report(String problem) {
    synchronized (problems) {
      if (!problems.contains(problem)) {
        problems.add(problem);
      }
    }
    loop.stop();
  }

  /** Ends all programs and frees their memory. */
  @Override
  public void close() {
    endHosts();
    Switcher.end();
    LateHashes.forget();
  }

  /** Closes a simulation of Linux programs, and leaves the JVM's state to one that is suspended. */
  void endHosts() {
    watchdog.close();
    hosts.forEach(Host::kill);
    loop.close();
    CurrentLoop.set(null);
    hosts.forEach(Host::closeLog);
  }
}
