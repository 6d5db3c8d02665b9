package dev.ordeal.simulator.thread;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** A thread of a simulated program: a virtual thread and the platform thread it stands for. */
public final class SimulatedThread implements Runnable {
  private static final AtomicLong ABANDONED = new AtomicLong();

  private final int number;
  private final Thread virtual;
  private final Thread platform;
  private final ThreadOwner owner;
  private final boolean daemon;
  private final Map<Draw, Integer> draws = new EnumMap<>(Draw.class);
  private final Load load = new Load();
  private final Polling polling = new Polling();
  private double priority;
  private long waitBegun;
  private boolean discarded;
  private boolean listed;
  private Runnable atReturn;
  private int forJvm;
  private long steps;
  private Optional<Sandbox> sandbox;

  SimulatedThread(int number, Thread virtual, Thread platform, ThreadOwner owner, boolean daemon) {
    this.number = number;
    this.virtual = virtual;
    this.platform = platform;
    this.owner = owner;
    this.daemon = daemon;
    this.sandbox = owner.sandbox();
  }

  /** Resumes the thread on the calling thread, until it blocks, yields or ends. */
  @Override
  public void run() {
    VirtualThreads.resume(virtual);
  }

  /** Returns the virtual thread that runs it. */
  public Thread virtual() {
    return virtual;
  }

  /** Returns the thread as the program knows it. */
  public Thread visible() {
    return platform == null ? virtual : platform;
  }

  /** Returns the process that it belongs to. */
  public ThreadOwner owner() {
    return owner;
  }

  /**
   * Returns how many threads of this JVM were ended while they waited for a monitor. The JVM keeps
   * a few hundred bytes of each, and frees them only if the thread runs again.
   */
  public static long abandoned() {
    return ABANDONED.get();
  }

  /** Frees its memory, if it has not ended; it never runs again. */
  void discard() {
    if (!discarded && !VirtualThreads.isTerminated(virtual)) {
      discarded = true;
      if (VirtualThreads.waitsForMonitor(virtual)) {
        ABANDONED.incrementAndGet();
      }
      VirtualThreads.discard(virtual);
    }
  }

  /** Returns whether it works for the whole JVM at present, and not for its process. */
  public boolean isForJvm() {
    return forJvm > 0;
  }

  /** Begins work for the whole JVM with 1, and ends it with -1. */
  public void nestForJvm(int levels) {
    forJvm += levels;
  }

  /** Returns its sandbox; empty while it sees the machine's files. */
  public Optional<Sandbox> sandbox() {
    return sandbox;
  }

  public void setSandbox(Optional<Sandbox> next) {
    sandbox = next;
  }

  /** Returns the number of steps that it has run. */
  public long steps() {
    return steps;
  }

  void countStep() {
    steps++;
    owner.countStep();
  }

  Load load() {
    return load;
  }

  Polling polling() {
    return polling;
  }

  /** Returns how many threads the simulation had started before it. */
  public int number() {
    return number;
  }

  boolean isDaemon() {
    return daemon;
  }

  /** Returns whether the loop has it on its list of waiting threads. */
  boolean isListed() {
    return listed;
  }

  void setListed(boolean isListed) {
    listed = isListed;
  }

  /** Returns how many numbers it has drawn for this purpose, and counts one more. */
  int nextDraw(Draw purpose) {
    return draws.merge(purpose, 1, Integer::sum);
  }

  double priority() {
    return priority;
  }

  void setPriority(double newPriority) {
    priority = newPriority;
  }

  /** Returns how many steps its owner had made when it last began to wait for a notification. */
  public long waitBegun() {
    return waitBegun;
  }

  /** Remembers how many steps its owner has made, as a wait for a notification begins. */
  public void setWaitBegun(long steps) {
    waitBegun = steps;
  }

  /** Sets what to do when its present call of the JDK returns; null for nothing. */
  public void setAtReturn(Runnable action) {
    atReturn = action;
  }

  /** Does that, once. */
  public void returned() {
    Runnable action = atReturn;
    atReturn = null;
    if (action != null) {
      action.run();
    }
  }

  @Override
  public String toString() {
    return owner + " " + visible().getName();
  }
}
