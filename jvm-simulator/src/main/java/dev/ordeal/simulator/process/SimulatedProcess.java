package dev.ordeal.simulator.process;

import dev.ordeal.simulator.event.ProgramDefect;
import dev.ordeal.simulator.net.HostNetwork;
import dev.ordeal.simulator.thread.ThreadLoop;
import dev.ordeal.simulator.thread.ThreadOwner;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import javax.management.MBeanServer;

/**
 * A running program on a simulated host. It has all that programs in one JVM would share otherwise:
 * properties, standard output, shutdown hooks, the common thread pool.
 */
public final class SimulatedProcess extends ThreadOwner implements HostNetwork.User {
  /** The exit code of a process that was killed, as a shell shows SIGKILL. */
  public static final int KILLED = 137;

  private final ThreadLoop loop;
  private final HostNetwork network;
  private final HostClock clock;
  private final HostDisk disk;
  private final Map<String, String> environment;
  private final IntConsumer whenEnded;
  private final String directory;
  private final String temporary;
  private final long startMillis;
  private final long startNanos;
  private final List<Thread> shutdownHooks = new ArrayList<>();
  private final Set<Path> toDelete = new LinkedHashSet<>();
  private final List<FileLock> locks = new ArrayList<>();
  private final Map<String, Integer> counts = new HashMap<>();
  private final Map<String, Path> libraries = new HashMap<>();
  private final LastException lastException = new LastException();
  private final List<Consumer<Path>> folderWatchers = new ArrayList<>();
  private List<Object> keptAlive = new ArrayList<>();
  private JdkState jdk = new JdkState();
  private Properties properties;
  private ClassLoader classes;
  private JvmOptions options = new JvmOptions(List.of());
  private Agents agents = new Agents();
  private Set<String> withheldVariables = Set.of();
  private Assertions assertions = new Assertions(List.of());
  private ProgramDefect failedAssert;
  private InputStream in = InputStream.nullInputStream();
  private PrintStream out;
  private PrintStream err;
  private ForkJoinPool commonPool;
  private ExecutorService filePool;
  private MBeanServer beans;
  private Thread.UncaughtExceptionHandler exceptionHandler;
  private boolean exiting;
  private boolean mainFailed;
  private boolean endsWithoutThreads = true;
  private Optional<ChildStarter> childStarter = Optional.empty();
  private final List<Process> children = new ArrayList<>();

  /** Starts other programs for a process. */
  public interface ChildStarter {
    /** Starts one. */
    Process start(ProcessBuilder builder) throws IOException;
  }

  /**
   * Creates a process without threads.
   *
   * @param output receives what it writes to standard output and error
   * @param whenEnded told the exit code, once
   */
  public SimulatedProcess(
      ThreadLoop loop,
      HostNetwork network,
      HostClock clock,
      HostDisk disk,
      Properties properties,
      Map<String, String> environment,
      PrintStream output,
      IntConsumer whenEnded) {
    this.loop = loop;
    this.network = network;
    this.clock = clock;
    this.disk = disk;
    this.properties = properties;
    this.directory = properties.getProperty("user.dir");
    this.temporary = properties.getProperty("java.io.tmpdir");
    this.environment = Map.copyOf(environment);
    this.out = output;
    this.err = output;
    this.whenEnded = whenEnded;
    this.startMillis = wallNanos() / 1_000_000;
    this.startNanos = clock.nanoTime(loop.now());
  }

  @Override
  public HostNetwork network() {
    return network;
  }

  /** Returns the clock of its host. */
  public HostClock clock() {
    return clock;
  }

  /** Returns the disk of its host. */
  public HostDisk disk() {
    return disk;
  }

  @Override
  protected long delayOf(long nanos) {
    return clock.delayOf(nanos);
  }

  /** Returns the time of its host's wall clock, in nanoseconds since 1970. */
  public long wallNanos() {
    return clock.nanosSince(0, loop.now());
  }

  /** Returns when it started by the wall clock of its host, in milliseconds since 1970. */
  public long startMillis() {
    return startMillis;
  }

  /** Returns for how long it has run by the monotonic clock of its host, in milliseconds. */
  public long uptimeMillis() {
    return (clock.nanoTime(loop.now()) - startNanos) / 1_000_000;
  }

  /** Returns its system properties. */
  public Properties properties() {
    return properties;
  }

  /** Replaces its system properties. */
  public void setProperties(Properties newProperties) {
    properties = newProperties;
  }

  /** Returns its own static fields of the JDK. */
  public JdkState jdk() {
    return jdk;
  }

  /** Returns its system class loader; null if it runs tasks in place of a program. */
  public ClassLoader classes() {
    return classes;
  }

  /** Sets the class loader and options of its program. Call this before its first step. */
  public void setProgram(ClassLoader loader, JvmOptions given) {
    classes = loader;
    options = given;
  }

  /** Returns the options of its command. */
  public JvmOptions options() {
    return options;
  }

  /** Returns the transformers of its Java agents. */
  public Agents agents() {
    return agents;
  }

  /** Returns its working folder. */
  public String directory() {
    return directory;
  }

  /** Returns its folder for temporary files. */
  public Path temporary() {
    return Path.of(temporary);
  }

  /** Returns the number of processors that it sees. */
  public int processors() {
    return options.processors().orElse(Runtime.getRuntime().availableProcessors());
  }

  /** Deletes a file at an orderly exit. */
  public void deleteOnExit(Path file) {
    toDelete.add(file);
  }

  /** Returns the names of the environment variables that it would have outside the simulation. */
  public Set<String> withheldVariables() {
    return withheldVariables;
  }

  /** Sets the {@link #withheldVariables}. */
  public void withholdVariables(Set<String> names) {
    withheldVariables = names;
  }

  /** Returns its environment variables. */
  public Map<String, String> environment() {
    return environment;
  }

  /** Counts one more of a kind; returns how many there were before. */
  public int count(String kind) {
    return counts.merge(kind, 1, Integer::sum) - 1;
  }

  /** Returns its standard input, which is empty. */
  public InputStream in() {
    return in;
  }

  /** Replaces its standard input. */
  public void setIn(InputStream newIn) {
    in = newIn;
  }

  /** Returns its standard output. */
  public PrintStream out() {
    return out;
  }

  /** Replaces its standard output. */
  public void setOut(PrintStream newOut) {
    out = newOut;
  }

  /** Returns its standard error. */
  public PrintStream err() {
    return err;
  }

  /** Replaces its standard error. */
  public void setErr(PrintStream newErr) {
    err = newErr;
  }

  /** Returns its own pool in place of the JVM's common one, whose threads die with a process. */
  public ForkJoinPool commonPool() {
    if (commonPool == null) {
      commonPool = new ForkJoinPool(processors());
    }
    return commonPool;
  }

  /** Returns the threads that read and write its asynchronous files. */
  public ExecutorService filePool() {
    if (filePool == null) {
      filePool =
          Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task);
            thread.setDaemon(true);
            return thread;
          });
    }
    return filePool;
  }

  /** Returns its own copy of a native library. */
  public String ownLibrary(String file) throws IOException {
    if (!libraries.containsKey(file)) {
      libraries.put(file, disk.copyLibrary(Path.of(file)));
    }
    return libraries.get(file).toString();
  }

  /** Returns its own server of management beans. */
  public MBeanServer beans() {
    if (beans == null) {
      beans = PlatformBeans.newServer();
    }
    return beans;
  }

  /** Returns what handles exceptions that end a thread; null if the program set nothing. */
  public Thread.UncaughtExceptionHandler exceptionHandler() {
    return exceptionHandler;
  }

  /** Sets what handles exceptions that end a thread. */
  public void setExceptionHandler(Thread.UncaughtExceptionHandler handler) {
    exceptionHandler = handler;
  }

  /** Returns the last exception that it printed or left uncaught. */
  public LastException lastException() {
    return lastException;
  }

  /** Returns in which of its classes {@code assert} is on. */
  public Assertions assertions() {
    return assertions;
  }

  /** Sets that, before its first step. */
  public void setAssertions(Assertions newAssertions) {
    assertions = newAssertions;
  }

  /** Returns the first {@code assert} that has failed, or the first crash of a Linux program. */
  public Optional<ProgramDefect> failedAssert() {
    return Optional.ofNullable(failedAssert);
  }

  /** Remembers it. */
  public void setFailedAssert(ProgramDefect failed) {
    failedAssert = failed;
  }

  /** Returns who is told of each name that it adds to a folder or removes from one. */
  public List<Consumer<Path>> folderWatchers() {
    return folderWatchers;
  }

  /** Hides an object from the garbage collector until the process ends. */
  public void keepAlive(Object object) {
    keptAlive.add(object);
  }

  /** Lets it start other programs, which end with it. */
  public void setChildStarter(ChildStarter starter) {
    childStarter = Optional.of(starter);
  }

  /** Starts another program; empty if it may not. */
  public Optional<Process> startChild(ProcessBuilder builder) throws IOException {
    if (childStarter.isEmpty()) {
      return Optional.empty();
    }
    Process child = childStarter.get().start(builder);
    children.removeIf(each -> !each.isAlive());
    children.add(child);
    return Optional.of(child);
  }

  /** Remembers a file lock, which ends with the process. */
  public void locked(FileLock lock) {
    locks.add(lock);
  }

  /**
   * Adds a thread that runs before an orderly exit.
   *
   * @throws IllegalStateException if the exit has begun
   */
  public void addShutdownHook(Thread hook) {
    checkNotExiting();
    shutdownHooks.add(hook);
  }

  /**
   * Removes such a thread; returns whether it was there.
   *
   * @throws IllegalStateException if the exit has begun
   */
  public boolean removeShutdownHook(Thread hook) {
    checkNotExiting();
    return shutdownHooks.remove(hook);
  }

  private void checkNotExiting() {
    if (exiting) {
      throw new IllegalStateException("Shutdown in progress");
    }
  }

  // ---- the end

  /** Tells that {@code main} threw an exception, which shows in the exit code. */
  public void mainFailed() {
    mainFailed = true;
  }

  /** Ends the process as its last thread would, if its main method has thrown. */
  public void endIfMainFailed() {
    if (mainFailed) {
      end(1);
    }
  }

  /** Lets the process live on without threads, since others will start more. */
  public void outliveThreads() {
    endsWithoutThreads = false;
  }

  @Override
  protected void lastThreadEnded() {
    if (endsWithoutThreads) {
      loop.start(this, "DestroyJavaVM", () -> exit(mainFailed ? 1 : 0));
    }
  }

  /** Runs the shutdown hooks and ends the process. Never returns; call it in one of its threads. */
  public void exit(int code) {
    if (!exiting) {
      exiting = true;
      shutdownHooks.forEach(Thread::start);
      for (Thread hook : shutdownHooks) {
        join(hook);
      }
      List<Path> files = new ArrayList<>(toDelete);
      Collections.reverse(files);
      files.forEach(file -> file.toFile().delete());
      end(code);
    }
    stay();
  }

  private static void join(Thread hook) {
    try {
      hook.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Ends the process at once. Never returns; call it in one of its threads. */
  public void halt(int code) {
    end(code);
    stay();
  }

  /** Waits for good, since the threads of an ended process do not continue. */
  private static void stay() {
    while (true) {
      Thread.interrupted();
      LockSupport.park();
    }
  }

  /** Ends the process at once, and closes what it had open. */
  public void end(int code) {
    if (!isEnded()) {
      loop.end(this);
      // A container's other processes go on.
      sandbox().ifPresentOrElse(any -> network.processEnded(this), network::processEnded);
      release();
      whenEnded.accept(code);
    }
  }

  /** Ends the process since its host has lost power. Other hosts hear nothing of it. */
  public void loseHost() {
    if (!isEnded()) {
      loop.end(this);
      network.powerOff();
      release();
      whenEnded.accept(KILLED);
    }
  }

  private void release() {
    children.forEach(Process::destroy);
    for (FileLock lock : locks) {
      try {
        if (lock.acquiredBy().isOpen()) {
          lock.release();
        }
      } catch (IOException e) {
        loop.report("a file lock of " + this + " outlives its process: " + e.getMessage());
      }
    }
    locks.clear();
    folderWatchers.clear();
    beans = null;
    // These would keep all of the program's classes reachable.
    keptAlive = new ArrayList<>();
    jdk = new JdkState();
    agents = new Agents();
    classes = null;
  }

  @Override
  public String toString() {
    return network.name();
  }
}
