package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.JdkInternals;
import dev.ordeal.simulator.process.SimulatedProcess;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.Map;
import java.util.Properties;

/** What each process has for itself: properties, standard output, its own end. */
@SuppressWarnings("ReferenceEquality")
public final class SystemHooks {
  private static final long MEMORY = 1L << 30;

  private SystemHooks() {}

  // ---- read in place of the fields of System

  /** Returns the standard input of the process; a wait for the real one would stop all hosts. */
  public static InputStream in(InputStream real) {
    return Running.process() == null ? real : Running.process().in();
  }

  /** Returns the standard output of the process. */
  public static PrintStream out(PrintStream real) {
    SimulatedProcess process = Running.process();
    return process == null ? real : process.out();
  }

  /** Returns the standard error of the process. */
  public static PrintStream err(PrintStream real) {
    SimulatedProcess process = Running.process();
    return process == null ? real : process.err();
  }

  /** Returns where to print a stack trace: to the process itself, not to this JVM. */
  public static PrintStream traceTo(Throwable thrown, PrintStream given) {
    return given == System.err ? err(given) : given;
  }

  /** Replaces the standard input of the process. */
  @Replaces(type = "java/lang/System")
  public static void setIn(InputStream in) {
    SimulatedProcess process = Running.process();
    if (process == null) {
      System.setIn(in);
    } else {
      process.setIn(in);
    }
  }

  /** Replaces the standard output of the process. */
  @Replaces(type = "java/lang/System")
  public static void setOut(PrintStream out) {
    SimulatedProcess process = Running.process();
    if (process == null) {
      System.setOut(out);
    } else {
      process.setOut(out);
    }
  }

  /** Replaces the standard error of the process. */
  @Replaces(type = "java/lang/System")
  public static void setErr(PrintStream err) {
    SimulatedProcess process = Running.process();
    if (process == null) {
      System.setErr(err);
    } else {
      process.setErr(err);
    }
  }

  // ---- properties and environment

  /** Returns the system properties of the process. */
  public static Properties properties(Properties real) {
    SimulatedProcess process = Running.process();
    return process == null ? real : process.properties();
  }

  /**
   * Replaces the system properties of the process; returns false if the caller is not simulated.
   */
  public static boolean setProperties(Properties properties) {
    SimulatedProcess process = Running.process();
    if (process != null && properties != null) {
      process.setProperties(properties);
    }
    return process != null;
  }

  /** {@link System#getenv()}. */
  @Replaces(type = "java/lang/System")
  public static Map<String, String> getenv() {
    SimulatedProcess process = Running.process();
    return process == null ? System.getenv() : WatchedVariables.of(process);
  }

  /** {@link System#getenv(String)}. */
  @Replaces(type = "java/lang/System")
  public static String getenv(String name) {
    return getenv().get(name);
  }

  // ---- what the JVM tells of itself

  /** {@link ProcessHandle#pid}. */
  @Replaces(type = "java/lang/ProcessHandle")
  public static long pid(ProcessHandle handle) {
    return ManagementHooks.pid(handle.pid());
  }

  /** {@link Runtime#availableProcessors}. */
  @Replaces(type = "java/lang/Runtime")
  public static int availableProcessors(Runtime runtime) {
    SimulatedProcess process = Running.process();
    return process == null ? runtime.availableProcessors() : process.processors();
  }

  /**
   * Returns true: the JDK's own loggers serve all processes, so they are never redirected to one
   * process's handlers. They print warnings to the caller's standard error.
   */
  public static boolean keepsPlainLoggers() {
    return true;
  }

  // ---- the end of a process

  /** Ends the process, not the JVM. */
  @Replaces(type = "java/lang/System")
  public static void exit(int code) {
    SimulatedProcess process = Running.process();
    if (process == null) {
      System.exit(code);
    } else {
      process.exit(code);
    }
  }

  /** Ends the process, not the JVM. */
  @Replaces(type = "java/lang/Runtime")
  public static void exit(Runtime runtime, int code) {
    exit(code);
  }

  /** Ends the process, not the JVM, and without its shutdown hooks. */
  @Replaces(type = "java/lang/Runtime")
  public static void halt(Runtime runtime, int code) {
    SimulatedProcess process = Running.process();
    if (process == null) {
      runtime.halt(code);
    } else {
      process.halt(code);
    }
  }

  /** {@link Runtime#addShutdownHook}. */
  @Replaces(
      type = "java/lang/Runtime",
      in = {Replaces.Where.PROGRAMS, Replaces.Where.JDK})
  public static void addShutdownHook(Runtime runtime, Thread hook) {
    SimulatedProcess process = Running.process();
    if (process == null) {
      runtime.addShutdownHook(hook);
    } else {
      process.addShutdownHook(hook);
    }
  }

  /** {@link Runtime#removeShutdownHook}. */
  @Replaces(type = "java/lang/Runtime")
  public static boolean removeShutdownHook(Runtime runtime, Thread hook) {
    SimulatedProcess process = Running.process();
    return process == null ? runtime.removeShutdownHook(hook) : process.removeShutdownHook(hook);
  }

  /**
   * Returns the handler that a program replaces by its own, which is always the one of the JVM. No
   * signals are simulated, and the real ones are not for programs. Null if the caller is not
   * simulated.
   */
  public static Object defaultSignalHandler() {
    return Running.process() == null ? null : Signals.DEFAULT;
  }

  /** Looked up on first use, since few programs handle signals. */
  private static final class Signals {
    private static final Object DEFAULT =
        JdkInternals.constant(JdkInternals.type("jdk.internal.misc.Signal$Handler"), "SIG_DFL");
  }

  // ---- what depends on the garbage collector

  /** Returns a fixed amount, since programs log it and some act on it. */
  @Replaces(type = "java/lang/Runtime")
  public static long freeMemory(Runtime runtime) {
    return Running.process() == null ? runtime.freeMemory() : heap() / 2;
  }

  /** Returns a fixed amount. */
  @Replaces(type = "java/lang/Runtime")
  public static long totalMemory(Runtime runtime) {
    return Running.process() == null ? runtime.totalMemory() : heap();
  }

  /** Returns a fixed amount. */
  @Replaces(type = "java/lang/Runtime")
  public static long maxMemory(Runtime runtime) {
    return Running.process() == null ? runtime.maxMemory() : heap();
  }

  private static long heap() {
    return Running.process().options().heap().orElse(MEMORY);
  }

  /**
   * Keeps the referent of a new weak or soft reference alive until the process ends. {@link
   * ThreadLocal} keys are exempt: a program cannot see them being collected, and locks create many.
   */
  public static void referred(Reference<?> reference, Object referent) {
    SimulatedProcess process = referent instanceof ThreadLocal ? null : Running.process();
    if (process != null) {
      process.keepAlive(referent);
    }
  }

  /** Finds no reference, as if the garbage collector had not run yet. */
  @Replaces(type = "java/lang/ref/ReferenceQueue")
  public static Reference<?> poll(ReferenceQueue<?> queue) {
    return Running.process() == null ? queue.poll() : null;
  }

  /** Waits for a reference in vain; returns false if the caller is not simulated. */
  public static boolean sleepFor(ReferenceQueue<?> queue, long millis) throws InterruptedException {
    if (Running.process() == null) {
      return false;
    }
    Thread.sleep(millis == 0 ? Long.MAX_VALUE : millis);
    return true;
  }

  /** Waits for a reference without end; returns false if the caller is not simulated. */
  public static boolean sleepForever(ReferenceQueue<?> queue) throws InterruptedException {
    return sleepFor(queue, 0);
  }
}
