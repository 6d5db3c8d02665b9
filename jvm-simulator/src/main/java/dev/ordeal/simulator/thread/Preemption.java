package dev.ordeal.simulator.thread;

/**
 * Interrupts threads that work for long without a wait. Rewritten programs call {@link #tick} at
 * every backward jump, so even a loop that polls a flag lets the other threads run.
 */
public final class Preemption {
  /** What a backward jump costs in virtual time. */
  static final long NANOS_PER_TICK = 5;

  /** A system call counts as so many backward jumps, but does not shorten the thread's turn. */
  private static final int TICKS_PER_CALL = 400;

  /** That of a busy thread does, by so many. */
  private static final int TICKS_PER_BUSY_CALL = 4_000;

  /** A new object counts as so many, since it shows that a loop does much in each turn. */
  private static final int TICKS_PER_OBJECT = 10;

  /** An exception counts as so many, since its stack trace takes about 10 µs. */
  private static final int TICKS_PER_EXCEPTION = 2_000;

  /** After so many backward jumps a thread that cannot be interrupted works without end. */
  private static final long MOST_ALONE = 1_000_000_000;

  /** So often the JDK spins in one step while it waits for another processor. */
  private static final int USUAL_SPINS = 100_000;

  /** What a spin costs in virtual time if there are more, so that a wait for a time ends. */
  private static final long NANOS_PER_SPIN = 100;

  /** So many tasks of a pool in one step make a thread busy; and so many keep it busy. */
  private static final int USUAL_TASKS = 10_000;

  private static final int BUSY_TASKS = 2;

  /** Static, since a tick must cost next to nothing; only the running thread changes it. */
  private static int left;

  private static int slice;
  private static long alone;
  private static int spins;
  private static int tasks;

  /** What the calls and objects of this step count, and may count before the thread is busy. */
  private static long counted;

  private static long free;
  private static boolean called;
  private static boolean interrupted;

  private Preemption() {}

  static void begin(int ticks, long ticksUntilBusy) {
    slice = ticks;
    left = ticks;
    alone = 0;
    spins = 0;
    tasks = 0;
    free = ticksUntilBusy;
    counted = 0;
    called = false;
    interrupted = false;
  }

  /** Counts a system call of the running thread. */
  public static void call() {
    called = true;
    count(TICKS_PER_CALL, TICKS_PER_BUSY_CALL);
  }

  /** Lets the running thread make so many more system calls before it first counts as busy. */
  public static void grantCalls(long calls) {
    CurrentLoop.get().current().load().grant(calls * TICKS_PER_CALL);
  }

  /** Notes that the running thread is in no busy loop, however much it has worked. */
  public static void progress() {
    ThreadLoop loop = CurrentLoop.get();
    if (loop != null && loop.current() != null) {
      loop.current().load().relieve();
    }
  }

  /** Counts an object that the running thread has created. */
  public static void create() {
    count(TICKS_PER_OBJECT, TICKS_PER_OBJECT);
  }

  /** Counts an exception that the running thread has created, if the simulation does so. */
  public static void createException() {
    ThreadLoop loop = CurrentLoop.get();
    if (loop != null && loop.countsExceptions()) {
      count(TICKS_PER_EXCEPTION, TICKS_PER_BUSY_CALL);
    }
  }

  /** Counts a task of a pool. One that submits itself again is a loop without a backward jump. */
  public static void task() {
    if (++tasks > (free == 0 ? BUSY_TASKS : USUAL_TASKS)) {
      counted = free;
      left -= TICKS_PER_CALL;
      tick();
    }
  }

  private static void count(int ticks, int ticksIfBusy) {
    if (counted + ticks <= free) {
      counted += ticks;
    } else if (left >= 0) {
      left -= ticksIfBusy;
    }
  }

  /** Returns how much the thread has worked in this step, in ticks. */
  static long worked() {
    return alone + slice - left + counted;
  }

  /** Returns whether it has made no system call in this step, and would have gone on. */
  static boolean onlyComputed() {
    return interrupted && !called;
  }

  /**
   * Counts a spin of the JDK, whose loops are not rewritten. It spins through the last microsecond
   * of some timed waits, and the clock does not go on when the JDK looks at it.
   */
  public static void spin() {
    ThreadLoop loop = CurrentLoop.get();
    if (loop != null && loop.isInside() && ++spins > USUAL_SPINS) {
      loop.pass(NANOS_PER_SPIN);
    }
  }

  /** Counts a backward jump. */
  public static void tick() {
    if (--left < 0) {
      spent();
    }
  }

  /** Returns whether the step has ended against the thread's will. */
  static boolean wasPreempted() {
    return interrupted;
  }

  /** Ends the turn of the running thread, unless it is pinned. */
  @SuppressWarnings("ThreadPriorityCheck") // The scheduler is ours.
  public static void preempt() {
    interrupted = true;
    Thread.yield();
    interrupted = false;
  }

  private static void spent() {
    int ticks = slice;
    left = ticks;
    ThreadLoop loop = CurrentLoop.get();
    if (loop != null && loop.current() != null && loop.isInside()) {
      loop.pass(ticks * NANOS_PER_TICK);
      alone += ticks;
      preempt();
      if (alone > MOST_ALONE) {
        alone = 0;
        String problem =
            loop.current() + " works without end in a class initialiser or a native method";
        loop.report(problem);
        throw new IllegalStateException(problem);
      }
    }
  }
}
