package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.linux.JavaProcess;
import dev.ordeal.simulator.process.JdkInternals;
import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.thread.SimulatedThread;
import java.lang.invoke.MethodHandle;
import java.lang.management.ThreadInfo;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.management.MBeanServer;

/**
 * What the management API tells a process about itself and its threads. A hook that returns null
 * leaves the answer to the JDK, and one that takes {@code real} gets the JDK's answer.
 */
public final class ManagementHooks {
  /** The processor time charged for each step of a thread. */
  private static final long STEP_NANOS = 100;

  /** Looked up on first use. */
  private static final class Info {
    private static final MethodHandle NEW =
        JdkInternals.method(
            ThreadInfo.class,
            "<init>",
            Thread.class,
            int.class,
            Object.class,
            Thread.class,
            long.class,
            long.class,
            long.class,
            long.class,
            StackTraceElement[].class);
  }

  private ManagementHooks() {}

  /** Returns the process's own MBean server. */
  public static MBeanServer beans() {
    SimulatedProcess process = Running.process();
    return process == null ? null : process.beans();
  }

  /** Returns the JVM options on the process's command line. */
  public static List<String> options() {
    SimulatedProcess process = Running.process();
    return process == null ? null : process.options().all();
  }

  /** Returns the process id, which is 1 unless a container has given it another. */
  public static long pid(long real) {
    return Running.process() == null ? real : JavaProcess.ofCaller().map(JavaProcess::id).orElse(1);
  }

  /** Returns the runtime's name, in the form {@code pid@host}. */
  public static String name() {
    SimulatedProcess process = Running.process();
    return process == null
        ? null
        : pid(0)
            + "@"
            + JavaProcess.ofCaller()
                .map(own -> own.resolver().hostName())
                .orElse(process.toString());
  }

  /** Returns when the process started, in milliseconds since 1970. */
  public static long startTime(long real) {
    SimulatedProcess process = Running.process();
    return process == null ? real : process.startMillis();
  }

  /** Returns the process's uptime in milliseconds. */
  public static long uptime(long real) {
    SimulatedProcess process = Running.process();
    return process == null ? real : process.uptimeMillis();
  }

  /** Returns 0 for a count of classes, which depends on what the JVM ran before. */
  public static int noClasses(int real) {
    return Running.process() == null ? real : 0;
  }

  /** Returns the process's platform threads. */
  public static Thread[] threads(Thread[] real) {
    SimulatedProcess process = Running.process();
    return process == null
        ? real
        : Running.loop().threads(process).stream()
            .filter(thread -> thread.visible() != thread.virtual())
            .map(SimulatedThread::visible)
            .toArray(Thread[]::new);
  }

  /** Returns the number of the process's platform threads. */
  public static int threadCount(int real) {
    return Running.process() == null ? real : threads(null).length;
  }

  /** Returns the number of live platform threads in place of the number ever started. */
  public static long startedCount(long real) {
    return Running.process() == null ? real : threads(null).length;
  }

  /** Returns how many of the process's platform threads are daemons. */
  public static int daemonCount(int real) {
    return Running.process() == null
        ? real
        : (int) Stream.of(threads(null)).filter(Thread::isDaemon).count();
  }

  /**
   * Returns the group of a thread. A virtual thread that stands in for a platform thread reports
   * that thread's group.
   */
  public static ThreadGroup group(ThreadGroup real, Thread thread) {
    SimulatedThread simulated = Running.loop() == null ? null : Running.loop().find(thread);
    boolean isCounterpart =
        simulated != null && thread == simulated.virtual() && thread != simulated.visible();
    return isCounterpart ? simulated.visible().getThreadGroup() : real;
  }

  /** {@link Thread#getAllStackTraces}. */
  public static Map<Thread, StackTraceElement[]> stackTraces() {
    if (Running.process() == null) {
      return null;
    }
    Map<Thread, StackTraceElement[]> all = new LinkedHashMap<>();
    Stream.of(threads(null)).forEach(thread -> all.put(thread, thread.getStackTrace()));
    return all;
  }

  /** Describes threads by their ids, without their locks. */
  public static ThreadInfo[] infos(Object bean, long[] ids, int depth) {
    return Running.process() == null
        ? null
        : LongStream.of(ids).mapToObj(id -> info(byId(id), depth)).toArray(ThreadInfo[]::new);
  }

  /** Describes threads by their ids when locks are requested; the locks are still left out. */
  public static ThreadInfo[] infosWithLocks(
      Object bean, long[] ids, boolean monitors, boolean locks, int depth) {
    return infos(bean, ids, depth);
  }

  /** Describes all threads of the process, without their locks. */
  public static ThreadInfo[] dump(Object bean, boolean monitors, boolean locks, int depth) {
    return Running.process() == null
        ? null
        : Stream.of(threads(null)).map(thread -> info(thread, depth)).toArray(ThreadInfo[]::new);
  }

  private static Thread byId(long id) {
    return Stream.of(threads(null)).filter(each -> each.threadId() == id).findAny().orElse(null);
  }

  private static ThreadInfo info(Thread thread, int depth) {
    if (thread == null) {
      return null;
    }
    // JVMTI thread state flags.
    int state =
        switch (thread.getState()) {
          case BLOCKED -> 0x401;
          case WAITING -> 0x91;
          case TIMED_WAITING -> 0xa1;
          default -> 0x5;
        };
    StackTraceElement[] stack = depth == 0 ? new StackTraceElement[0] : thread.getStackTrace();
    Object frames = Arrays.copyOf(stack, Math.min(depth, stack.length));
    return (ThreadInfo)
        JdkInternals.call(Info.NEW, thread, state, null, null, 0L, -1L, 0L, -1L, frames);
  }

  /** Returns the processor time of the calling thread, in nanoseconds. */
  public static long ownTime(long real) {
    SimulatedThread thread = Running.thread();
    return thread == null ? real : thread.steps() * STEP_NANOS;
  }

  /** Returns the processor time of the thread with this id; -1 if there is no such thread. */
  public static long timeOf(long real, Object bean, long id) {
    if (Running.process() == null) {
      return real;
    }
    Thread thread = byId(id);
    return thread == null ? -1 : Running.loop().find(thread).steps() * STEP_NANOS;
  }
}
