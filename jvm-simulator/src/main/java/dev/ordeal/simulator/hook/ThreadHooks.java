package dev.ordeal.simulator.hook;

import static dev.ordeal.simulator.hook.Replaces.Where.JDK;

import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.race.Switch;
import dev.ordeal.simulator.race.Switcher;
import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.Preemption;
import dev.ordeal.simulator.thread.SimulatedThread;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.lang.ref.Cleaner;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Threads: every platform thread of a program is run by a virtual thread, its counterpart. */
public final class ThreadHooks {
  private ThreadHooks() {}

  // ---- called at the beginning of methods of Thread

  /** Starts the counterpart; returns false if the caller is not simulated. */
  public static boolean start(Thread thread) {
    ThreadLoop loop = Running.loop();
    if (loop == null) {
      return false;
    }
    SimulatedProcess process = (SimulatedProcess) loop.current().owner();
    loop.start(process, thread, () -> run(process, thread));
    return true;
  }

  @SuppressWarnings("DoNotCall") // The counterpart does the work of the thread that it stands for.
  private static void run(SimulatedProcess process, Thread thread) {
    try {
      thread.run();
    } catch (Throwable e) {
      process.lastException().uncaught(e);
      Thread.UncaughtExceptionHandler handler = thread.getUncaughtExceptionHandler();
      Thread.UncaughtExceptionHandler general = process.exceptionHandler();
      boolean isOwn = handler != null && handler.getClass() != ThreadGroup.class;
      if (isOwn || general != null) {
        (isOwn ? handler : general).uncaughtException(thread, e);
      } else {
        process.err().print("Exception in thread \"" + thread.getName() + "\" ");
        e.printStackTrace(process.err());
      }
    }
  }

  /** Returns whether a thread has a counterpart that the methods below speak for. */
  public static boolean isSimulated(Thread thread) {
    ThreadLoop loop = CurrentLoop.get();
    SimulatedThread simulated = loop == null || !loop.isInside() ? null : loop.find(thread);
    return simulated != null && simulated.virtual() != thread;
  }

  /** Returns the counterpart of a thread, or the thread itself. */
  public static Thread counterpart(Thread thread) {
    if (thread == null) {
      return null;
    }
    ThreadLoop loop = CurrentLoop.get();
    SimulatedThread simulated = loop == null || !loop.isInside() ? null : loop.find(thread);
    return simulated == null ? thread : simulated.virtual();
  }

  /** Returns the thread to wake in place of another one. Only simulated threads may wake others. */
  public static Thread toWake(Thread thread) {
    ThreadLoop loop = CurrentLoop.get();
    if (loop != null && thread != null && !loop.isInside()) {
      SimulatedThread simulated = loop.find(thread);
      if (simulated != null) {
        loop.wokenFromOutside(simulated);
      }
    }
    return counterpart(thread);
  }

  /** {@link Thread#interrupt}. */
  public static void interrupt(Thread thread) {
    counterpart(thread).interrupt();
  }

  /** {@link Thread#isInterrupted}. */
  public static boolean isInterrupted(Thread thread) {
    return counterpart(thread).isInterrupted();
  }

  /** {@link Thread#isAlive}. */
  public static boolean isAlive(Thread thread) {
    return counterpart(thread).isAlive();
  }

  /** {@link Thread#getState}. */
  public static Thread.State getState(Thread thread) {
    return counterpart(thread).getState();
  }

  /** {@link Thread#getStackTrace}. */
  public static StackTraceElement[] getStackTrace(Thread thread) {
    return counterpart(thread).getStackTrace();
  }

  /** {@link Thread#join(long)}. */
  public static void join(Thread thread, long millis) throws InterruptedException {
    counterpart(thread).join(millis);
  }

  /** Tells the counterpart of a new context class loader, since the JDK asks that one. */
  public static void setContextClassLoader(Thread thread, ClassLoader loader) {
    if (isSimulated(thread)) {
      counterpart(thread).setContextClassLoader(loader);
    }
  }

  /** Returns whether a new thread is a daemon because its parent is. */
  public static boolean isDaemon(Thread parent) {
    SimulatedThread thread = Running.thread();
    return thread == null ? parent.isDaemon() : thread.visible().isDaemon();
  }

  // ---- called by the JDK's virtual threads

  /** Returns what a scheduler is given to run a virtual thread. */
  public static Runnable task(Thread virtual, Runnable original) {
    ThreadLoop loop = CurrentLoop.get();
    SimulatedThread simulated = loop == null ? null : loop.find(virtual);
    return simulated == null ? original : simulated;
  }

  /** Takes in a virtual thread that a program starts. */
  public static void starting(Thread virtual) {
    ThreadLoop loop = Running.loop();
    if (loop != null) {
      loop.adopt(virtual);
      Switcher.started(loop.find(virtual));
    }
  }

  /** Returns true: our scheduler does the work of the JVM's thread that gives monitors back. */
  public static boolean isUnblockerIdle() {
    return true;
  }

  /**
   * A thread waits where it cannot leave the carrier: in a class initialiser or a native method.
   * All others stand still meanwhile. So only a wait with an end is possible.
   */
  public static void parkPinned(Object unsafe, boolean absolute, long nanos) {
    ThreadLoop loop = Running.loop();
    if (loop != null && nanos > 0) {
      loop.pass(nanos);
      return;
    }
    if (loop != null && Running.process().commonPool().hasQueuedSubmissions()) {
      // The thread may wait for one of these tasks, as Groovy's start does. It runs them itself.
      Running.process().commonPool().awaitQuiescence(0, TimeUnit.NANOSECONDS);
      return;
    }
    String name = Thread.currentThread().getName();
    if (loop != null && loop.hasSuspended()) {
      // The search has caused this, so only its trial ends.
      Switcher.giveUp();
      throw new IllegalStateException(Switch.STUCK);
    }
    throw Refusals.refused(
        "thread "
            + name
            + " waits for another thread in a class initialiser or a native method"
            + pinningPlace());
  }

  /** Names the program's innermost frame, and the initialisers and native methods below it. */
  private static String pinningPlace() {
    StackTraceElement[] stack = new Throwable().getStackTrace();
    return Stream.concat(
            Stream.of(stack)
                .filter(frame ->
                    frame.getModuleName() == null
                        && !frame.getClassName().startsWith("dev.ordeal.simulator."))
                .limit(1),
            Stream.of(stack)
                .filter(
                    frame -> frame.isNativeMethod() || frame.getMethodName().contains("clinit")))
        .distinct()
        .map(frame -> frame.getClassName() + ":" + frame.getLineNumber())
        .collect(Collectors.joining(", within ", " (at ", ")"));
  }

  /** A thread begins to wait for a notification. */
  public static void waiting() {
    SimulatedThread thread = Running.thread();
    if (thread != null) {
      thread.setWaitBegun(thread.owner().steps());
    }
  }

  /**
   * A thread has waited for a notification. If no thread of the process ran meanwhile, it waited
   * where it cannot leave the carrier, and took real time. So let the virtual time pass too.
   */
  public static void waited(Object monitor, long millis) {
    SimulatedThread thread = Running.thread();
    if (thread != null && thread.waitBegun() == thread.owner().steps()) {
      Running.loop().pass(TimeUnit.MILLISECONDS.toNanos(millis));
    }
  }

  /** Runs an action once, and only when it is asked to. */
  private static final class Cleanup implements Cleaner.Cleanable {
    private Runnable action;

    private Cleanup(Runnable action) {
      this.action = action;
    }

    @Override
    public void clean() {
      Runnable last = action;
      action = null;
      if (last != null) {
        last.run();
      }
    }
  }

  /**
   * Registers what ends the thread of a timer or pool that is no longer used. In a simulation the
   * garbage collector ends no threads. The JVM's list of such actions would keep those of killed
   * processes, and with them the memory of the whole simulation.
   */
  public static Cleaner.Cleanable whenUnused(Cleaner cleaner, Object owner, Runnable action) {
    return Running.process() == null ? cleaner.register(owner, action) : new Cleanup(action);
  }

  /** A program is about to make a system call. */
  public static void systemCall() {
    if (Running.loop() != null) {
      Preemption.call();
    }
  }

  /** A thread of a pool is between two tasks. */
  public static void nextTask() {
    if (Running.loop() != null) {
      Switcher.nextTask();
      Preemption.task();
    }
  }

  // ---- called in place of methods

  /** Returns the running thread as its program knows it. */
  @Replaces(type = "java/lang/Thread")
  public static Thread currentThread() {
    SimulatedThread thread = Running.thread();
    return thread == null ? Thread.currentThread() : thread.visible();
  }

  /** Returns a thread as the program knows it, if it is the running one. */
  public static Thread visible(Thread thread) {
    return thread == Thread.currentThread() ? currentThread() : thread;
  }

  /** Lets others run, since the thread waits for one of them. */
  @Replaces(type = "java/lang/Thread")
  @SuppressWarnings("ThreadPriorityCheck") // The scheduler is ours.
  public static void onSpinWait() {
    Thread.yield();
  }

  /** Lets time pass if the JDK spins for long. */
  @Replaces(type = "java/lang/Thread", method = "onSpinWait", in = JDK)
  public static void spin() {
    Preemption.spin();
    Thread.onSpinWait();
  }

  /** Waits as the JDK does in its own classes. */
  @Replaces(type = "jdk/internal/misc/Unsafe", method = "park", in = JDK)
  public static void park(Object unsafe, boolean absolute, long time) {
    if (absolute) {
      LockSupport.parkUntil(time);
    } else if (time == 0) {
      LockSupport.park();
    } else {
      LockSupport.parkNanos(time);
    }
  }

  /** Wakes as the JDK does in its own classes. */
  @Replaces(type = "jdk/internal/misc/Unsafe", method = "unpark", in = JDK)
  public static void unpark(Object unsafe, Object thread) {
    LockSupport.unpark((Thread) thread);
  }

  /** Returns the process's own pool in place of the one that the JDK shares. */
  public static ForkJoinPool commonPool(ForkJoinPool shared) {
    SimulatedProcess process = Running.process();
    return process == null ? shared : process.commonPool();
  }

  /** The same where the JDK has kept the pool of whoever asked first. */
  public static Executor asyncPool(Executor first) {
    SimulatedProcess process = Running.process();
    return process == null ? first : process.commonPool();
  }

  /** Returns the process's own threads for asynchronous files in place of those that all share. */
  public static ExecutorService filePool(ExecutorService shared) {
    SimulatedProcess process = Running.process();
    return process == null ? shared : process.filePool();
  }

  /** Sets what handles uncaught exceptions of the process; returns false if there is none. */
  public static boolean setHandler(Thread.UncaughtExceptionHandler handler) {
    SimulatedProcess process = Running.process();
    if (process != null) {
      process.setExceptionHandler(handler);
    }
    return process != null;
  }

  /** Returns what handles uncaught exceptions of the process. */
  public static Thread.UncaughtExceptionHandler handler(Thread.UncaughtExceptionHandler ofJvm) {
    SimulatedProcess process = Running.process();
    return process == null ? ofJvm : process.exceptionHandler();
  }
}
