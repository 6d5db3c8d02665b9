package dev.ordeal.simulator;

import dev.ordeal.simulator.event.ProgramDefect;
import dev.ordeal.simulator.linux.ChildProgram;
import dev.ordeal.simulator.linux.Command;
import dev.ordeal.simulator.linux.HostFiles;
import dev.ordeal.simulator.linux.HostKernel;
import dev.ordeal.simulator.linux.OutputCopies;
import dev.ordeal.simulator.net.HostNetwork;
import dev.ordeal.simulator.process.Assertions;
import dev.ordeal.simulator.process.HostClock;
import dev.ordeal.simulator.process.HostDisk;
import dev.ordeal.simulator.process.JvmOptions;
import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.process.SystemProperties;
import dev.ordeal.simulator.thread.StuckThreads;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * A simulated machine: it runs one program at a time, which can be killed, paused and restarted.
 */
public final class Host {
  private static final int TERMINATED = 143;

  private final ThreadLoop loop;
  private final HostNetwork network;
  private final HostClock clock = new HostClock();
  private final HostDisk disk;
  private final SplittableRandom kernelSeeds;
  private final HostFiles files;
  private final HostedJvm hosted;

  /** Those of its earlier processes, and the stuck threads of one that was killed. */
  private final List<ProgramDefect> defects = new ArrayList<>();

  private Assertions assertions = new Assertions(List.of());
  private JvmOptions options = new JvmOptions(List.of());
  private SystemProperties firstProperties = new SystemProperties();
  private SimulatedProcess process;

  /** Runs the present or last program; null unless that is a Linux program. */
  private HostKernel kernel;

  private Optional<OutputCopies> copies = Optional.empty();
  private boolean poweredOff;
  private int starts;

  /** The output of the last program; null before the first one. */
  private TimedLines log;

  /** The file of that output; null before the first program. */
  private LimitedLog logFile;

  Host(ThreadLoop loop, HostNetwork network, HostDisk disk, long seed) {
    this.kernelSeeds = new SplittableRandom(seed);
    this.loop = loop;
    this.network = network;
    this.disk = disk;
    this.files = new HostFiles(disk);
    this.hosted = new HostedJvm(loop, this);
  }

  /** Returns the host's name, by which other hosts find it. */
  public String name() {
    return network.name();
  }

  /** Returns the host's address. */
  public InetAddress address() {
    return network.address();
  }

  /** Returns its links, into which faults are injected. */
  public HostNetwork network() {
    return network;
  }

  /** Returns its clock. */
  public HostClock clock() {
    return clock;
  }

  /**
   * Moves the host's clock ahead by the given number of nanoseconds. Threads wake up if the time
   * that they wait for has passed.
   */
  public void jumpClock(long nanos) {
    clock.jump(nanos);
    if (isRunning()) {
      processes().forEach(each -> loop.hasten(each, clock.delayOf(nanos)));
    }
  }

  /**
   * Does the same for a time in which its programs would have kept working. Child processes wake up
   * first, or a parent that watches their heartbeats would take them for dead.
   */
  public void skipTime(long nanos) {
    kernel().ifPresent(HostKernel::restParents);
    jumpClock(nanos);
  }

  /** Sets the date at which the simulation began, in whole seconds, before any program starts. */
  public void setBeginning(Instant date) {
    clock.setBeginning(date);
    disk.times().setBeginning(date);
  }

  /** Returns its disk. */
  public HostDisk disk() {
    return disk;
  }

  /**
   * Says in which classes of the next programs {@code assert} is on.
   *
   * @param options those of {@code java}, such as {@code -ea} and {@code -da:org.example...}
   * @throws IllegalArgumentException if an option is not about assertions
   */
  public void setAssertions(List<String> options) {
    assertions = new Assertions(options);
  }

  /**
   * Sets the {@code java} options for programs started from now on: {@code --add-opens}, {@code
   * --add-exports}, {@code -javaagent}, {@code -Xmx} and {@code -XX:ActiveProcessorCount} take
   * effect here.
   *
   * @param words one string per option, as in {@code --add-opens=java.base/java.io=ALL-UNNAMED}
   */
  public void setOptions(List<String> words) {
    options = new JvmOptions(words);
  }

  /**
   * Starts a program; its {@code main} begins with the next steps.
   *
   * @param whenEnded told the exit code when the program ends by itself or is killed
   * @throws IOException if its log cannot be written
   * @throws IllegalStateException if a program runs already
   */
  public void start(Program program, IntConsumer whenEnded) throws IOException {
    SystemProperties properties = propertiesOfProgram();
    properties.setProperty("user.dir", disk.directory().toString());
    properties.setProperty("java.class.path", joined(program.classPath()));
    properties.setProperty(
        "sun.java.command",
        (program.mainClass() + " " + String.join(" ", program.arguments())).strip());
    properties.give(program.properties());
    begin(properties, program.environment(), program.log(), whenEnded);
    ProgramClasses classes = ProgramClasses.of(name(), Launcher.classPath(program, options));
    process.setProgram(classes, options);
    if (starts == 0) {
      firstProperties = properties;
    }
    int number = ++starts;
    Launcher launcher =
        new Launcher(process, classes, program.mainClass(), program.arguments(), loop::note);
    loop.start(
        process,
        "start",
        () -> {
          classes.begin(number);
          launcher.start();
        });
  }

  /**
   * Starts a Linux program with the next steps. All steps must then run on one thread, as ptrace
   * demands.
   *
   * @param whenEnded told the exit code, or 128 plus the number of a fatal signal
   * @throws IOException if the program is not on its {@code PATH}, or its log cannot be written
   * @throws IllegalStateException if a program runs already
   */
  public void start(LinuxProgram program, IntConsumer whenEnded) throws IOException {
    Command command = Command.of(files, program.command(), program.environment());
    begin(
        propertiesOfProgram(),
        program.environment(),
        program.log(),
        code -> {
          kernel.close();
          whenEnded.accept(code);
        });
    kernel = new HostKernel(loop, process, files, command, kernelSeeds.nextLong(), process::end);
    hosted.listener().ifPresent(kernel::watchJava);
    copies.ifPresentOrElse(kernel::start, kernel::start);
  }

  /**
   * Lets the present process start Linux programs with {@link ProcessBuilder}. They get only these
   * variables.
   */
  public void allowChildren(Map<String, String> environment) {
    process.setChildStarter(
        builder -> new ChildProgram(loop, process, files, builder, environment));
  }

  /**
   * Lets Linux programs find the files of a real folder, which must never change, in a folder of
   * the disk. Each is copied when a program first looks for it.
   */
  public void prepareFiles(String folder, Path original) throws IOException {
    files.prepare(folder, original);
  }

  /** Copies the rest of those files. Call it before others than Linux programs use that folder. */
  public void copyPreparedFiles() throws IOException {
    files.copyPrepared();
  }

  /** Returns the real files outside its disk that its last Linux program has looked for. */
  public List<Path> inputs() {
    return files.inputs();
  }

  /** Returns the real programs, scripts and libraries that its Linux programs have run. */
  public List<Path> binaries() {
    return files.binaries();
  }

  private SystemProperties propertiesOfProgram() {
    SystemProperties properties = propertiesOfJvm();
    properties.keySet().removeIf(name -> name.toString().startsWith("ordeal."));
    return properties;
  }

  private SystemProperties propertiesOfJvm() {
    SystemProperties properties = new SystemProperties();
    properties.putAll(System.getProperties());
    properties.setProperty("java.io.tmpdir", disk.temporary().toString());
    return properties;
  }

  private static String joined(List<Path> classPath) {
    return String.join(File.pathSeparator, classPath.stream().map(Path::toString).toList());
  }

  void setCopies(OutputCopies next) {
    copies = Optional.of(next);
  }

  Optional<OutputCopies> copies() {
    return copies;
  }

  HostedJvm hosted() {
    return hosted;
  }

  /** Returns its process, and the Java program that its container may have in the JVM simulator. */
  private List<SimulatedProcess> processes() {
    return Stream.concat(Stream.ofNullable(process), hosted.running().stream()).toList();
  }

  private List<ProgramDefect> stuckThreads() {
    return processes().stream().flatMap(each -> StuckThreads.of(loop, each).stream()).toList();
  }

  HostFiles files() {
    return files;
  }

  /** Returns the kernel of the Linux program that runs. */
  Optional<HostKernel> kernel() {
    return Optional.ofNullable(isRunning() ? kernel : null);
  }

  /** Returns the options of its programs that have had no effect. */
  List<String> idleOptions() {
    List<String> idle = new ArrayList<>(options.idle());
    firstProperties.unread().forEach(name -> idle.add("-D" + name));
    idle.addAll(hosted.idleOptions());
    return idle;
  }

  /** Writes to the program's log what is still in memory. */
  void saveLog() {
    try {
      if (log != null) {
        log.save();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the log of " + name(), e);
    }
  }

  /** Closes the program's log, which is complete then. */
  void closeLog() {
    try {
      if (log != null) {
        log.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the log of " + name(), e);
    }
  }

  /**
   * Prepares the host to run tasks with {@link #run}, as a process that does not end by itself.
   *
   * @param output receives what the tasks print
   */
  public void start(PrintStream output) {
    start(output, System.getenv());
  }

  /** The same, with these environment variables. */
  public void start(PrintStream output, Map<String, String> environment) {
    begin(propertiesOfJvm(), environment, output, code -> {});
    process.outliveThreads();
  }

  /**
   * Starts a process for tasks, set up like a program: it has a log file, and inherits neither this
   * JVM's environment variables nor Ordeal's system properties.
   */
  public void start(Path output) throws IOException {
    start(output, Map.of());
  }

  /** The same, with these environment variables. */
  public void start(Path output, Map<String, String> environment) throws IOException {
    begin(propertiesOfProgram(), environment, output, code -> {});
    process.withholdVariables(System.getenv().keySet());
    process.outliveThreads();
  }

  /** Sets the system class loader that this host's tasks see. */
  public void setClasses(ProgramClasses classes) {
    process.setProgram(classes, options);
  }

  private void begin(
      Properties properties, Map<String, String> environment, Path file, IntConsumer whenEnded)
      throws IOException {
    Files.createDirectories(file.getParent());
    if (logFile == null || !logFile.file().equals(file)) {
      logFile = new LimitedLog(file, LimitedLog.KEPT_BYTES);
    }
    TimedLines lines =
        new TimedLines(logFile.open(), loop::now, line -> process.lastException().printed(line));
    begin(properties, environment, new PrintStream(lines, true, StandardCharsets.UTF_8), whenEnded);
    closeLog();
    log = lines;
  }

  private void begin(
      Properties properties,
      Map<String, String> environment,
      PrintStream output,
      IntConsumer whenEnded) {
    if (isRunning()) {
      throw new IllegalStateException("host " + name() + " runs a program already");
    }
    if (poweredOff) {
      poweredOff = false;
      network.powerOn();
    }
    disk.syncForeign();
    if (process != null) {
      process.failedAssert().ifPresent(defects::add);
    }
    process =
        new SimulatedProcess(
            loop, network, clock, disk, properties, environment, output, whenEnded);
    process.setAssertions(assertions);
    kernel = null;
  }

  /** Runs a task in a new simulated thread of this host. */
  public void run(String name, Runnable task) {
    loop.start(process, name, task);
  }

  /** Makes something for a process, such as its classes. */
  @FunctionalInterface
  public interface Loading<T, E extends Exception> {
    /** Makes it. */
    T load() throws E;
  }

  /**
   * Loads something for the host's process on the calling thread, which is the one that runs the
   * simulation. Code of the process sees its clock and its random numbers meanwhile. No time
   * passes, and the code must not wait.
   */
  public <T, E extends Exception> T load(Loading<T, E> loading) throws E {
    loop.beginVisit(process);
    try {
      return loading.load();
    } finally {
      loop.endVisit();
    }
  }

  /** Returns whether its power is off; the next program turns it on. */
  public boolean isPoweredOff() {
    return poweredOff;
  }

  /** Returns whether a program runs, paused or not. */
  public boolean isRunning() {
    return process != null && !process.isEnded();
  }

  /** Returns whether the program is paused. */
  public boolean isPaused() {
    return isRunning() && process.isPaused();
  }

  /**
   * Returns how often a thread of the present program ran, which shows whether it does anything.
   */
  public long steps() {
    return processes().stream().mapToLong(SimulatedProcess::steps).sum();
  }

  /** Returns what each thread of the program does, as {@code jstack} shows it. */
  public String threadDump() {
    if (kernel != null) {
      return kernel.threadDump() + hosted.running().map(loop::dump).orElse("");
    }
    return isRunning() ? loop.dump(process) : "";
  }

  /**
   * Returns the first line of the last exception that the present or last program has printed or
   * left uncaught, with that of its root cause; empty if there was none. Of a Linux program, it is
   * the panic, fatal signal or error that has ended it.
   */
  public Optional<String> lastException() {
    if (kernel != null) {
      return kernel.failure();
    }
    return process == null ? Optional.empty() : process.lastException().inWords();
  }

  /** Returns the {@link #lastException last exception} and its root cause as separate lines. */
  public List<String> lastExceptionChain() {
    return kernel != null || process == null
        ? lastException().stream().toList()
        : process.lastException().chain();
  }

  List<String> linesBeforeErrorExit() {
    return kernel == null ? List.of() : kernel.linesBeforeErrorExit();
  }

  /** Describes the last system calls that failed in its Linux program; empty for a Java program. */
  public List<String> failedCalls() {
    return kernel == null ? List.of() : kernel.failedCalls();
  }

  /**
   * Returns whether the {@link #lastException last exception} was caused by the simulator rather
   * than by the program.
   */
  public boolean isLastExceptionOfSimulator() {
    return process != null && process.lastException().isOfSimulator();
  }

  /** Returns what has gone wrong within its programs so far. */
  List<ProgramDefect> defects() {
    List<ProgramDefect> all = new ArrayList<>(defects);
    if (process != null) {
      process.failedAssert().ifPresent(all::add);
    }
    if (isRunning()) {
      all.addAll(stuckThreads());
    }
    return all;
  }

  /** Returns how many threads of a paused program wait to continue. */
  public int threadsWaiting() {
    return processes().stream().mapToInt(loop::held).sum();
  }

  /** Ends the program at once, as {@code kill -9}: what it wrote to files stays. */
  public void kill() {
    if (isRunning()) {
      defects.addAll(stuckThreads());
      process.end(SimulatedProcess.KILLED);
    }
  }

  /** Ends a Java program whose main method has thrown, and which only other threads keep alive. */
  public void endIfMainFailed() {
    if (isRunning()) {
      process.endIfMainFailed();
    }
  }

  /**
   * Turns the machine off: the program ends without a word to other hosts, and its files lose what
   * was not forced to the disk.
   *
   * @return the files that lost something
   */
  public List<String> powerOff() {
    vanish();
    if (disk.nativeStorage() != null) {
      loop.report(
          name()
              + ": its power cannot fail, since it is unknown what "
              + disk.nativeStorage()
              + " has synced to the disk");
    }
    if (files.spareSharedVolumes()) {
      loop.note("a power failure lost nothing in a volume that several containers share");
    }
    files.countBoot();
    return disk.losePower();
  }

  void note(String difference) {
    loop.note(difference);
  }

  /** Ends the program without a word to other hosts. Unlike in a power failure, its files stay. */
  public void vanish() {
    if (isRunning()) {
      defects.addAll(stuckThreads());
      process.loseHost();
    } else {
      network.powerOff();
    }
    poweredOff = true;
  }

  /** Asks the program to end, as SIGTERM does: its shutdown hooks run first. */
  public void terminate() {
    if (isRunning() && kernel != null) {
      kernel.terminate();
    } else if (isRunning()) {
      SimulatedProcess ending = process;
      loop.start(ending, "SIGTERM handler", () -> ending.exit(TERMINATED));
    }
  }

  /** Stops all threads of the program where they are. */
  public void pause() {
    if (isRunning()) {
      processes().forEach(loop::pause);
    }
  }

  /** Lets a paused program continue. */
  public void resume() {
    if (isRunning()) {
      processes().forEach(loop::resume);
    }
  }

  @Override
  public String toString() {
    return name();
  }
}
