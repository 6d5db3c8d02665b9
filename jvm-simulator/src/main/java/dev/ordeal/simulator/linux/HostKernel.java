package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.event.ProgramDefect;
import dev.ordeal.simulator.linux.ptrace.AuxiliaryVector;
import dev.ordeal.simulator.linux.ptrace.BusyLoop;
import dev.ordeal.simulator.linux.ptrace.NativeStack;
import dev.ordeal.simulator.linux.ptrace.PollingLoop;
import dev.ordeal.simulator.linux.ptrace.Spawner;
import dev.ordeal.simulator.linux.ptrace.SpinProbe;
import dev.ordeal.simulator.linux.ptrace.SpinWatchdog;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.linux.ptrace.TracingException;
import dev.ordeal.simulator.net.HostNetwork;
import dev.ordeal.simulator.net.NameServer;
import dev.ordeal.simulator.process.HostDisk;
import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.thread.Preemption;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The kernel of a program on a simulated host. It has the host's disk and network, and nothing of
 * the real machine.
 */
public final class HostKernel extends Kernel {

  private static final String POSSIBLE_CAUSE = "a possible cause: ";

  private static final long CALL_NANOS = 1_000;
  private static final long START_NANOS = 10_000_000_000L;
  private static final Pattern BROWSER =
      Pattern.compile(".*/(chrome|chromium|(chrome-)?headless.shell|firefox(-bin|-esr)?|msedge)");

  /** An entry script may fill a database without a wait, and must not be slowed as a busy loop. */
  private static final long SETUP_CALLS = 150_000;

  /** A thread yields before a system call with a probability of one in this number. */
  private static final int YIELD_ONE_IN = 24;

  /** A spinning thread's rests double, so these add up to a minute. */
  private static final int MOST_SPINS = 16;

  private static final long LONGEST_RUN_SECONDS =
      Unsimulated.get(() -> Long.getLong("ordeal.longest-native-step", 10));

  /** Stepping through a thread is slow, so a program that has never spun may compute this long. */
  private static final long FIRST_PROBE_NANOS = 400_000_000;

  /** Kept between simulations: a thread rests at the same place whenever its spin is noticed. */
  private static final Set<String> SEEN_SPINNING = new HashSet<>();

  private final ThreadLoop loop;
  private final SimulatedProcess owner;
  private final Optional<ContainerMounts> container;
  private final Launches launches;
  private final IntConsumer whenEnded;
  private final ProgramOutput output;
  private final int processors;
  private final SharedMemoryCalls sharedMemory = new SharedMemoryCalls();
  private final Terminals terminals = new Terminals();
  private final FileSystem files;
  private final List<PassedDescriptor> passedDescriptors = new ArrayList<>();

  private final Set<Integer> javaProcesses = new HashSet<>();
  private Optional<JavaProcess.Listener> onJava = Optional.empty();
  private boolean closed;
  private String failure;
  private List<String> beforeErrorExit = List.of();

  private boolean terminated;
  private long firstCallNanos = Long.MAX_VALUE;
  private long callsAtStart;
  private Optional<ThreadStall> stall = Optional.empty();
  private long parentsRestUntil;
  private Optional<EntryScript> entryScript = Optional.empty();

  /** The calls of the process whose crash or exit is the {@link #failure}. */
  private Optional<FailedCalls.Recent> beforeFailure = Optional.empty();

  /**
   * Creates a kernel without processes. Its threads pause and end with {@code owner}, after which
   * it must be closed.
   *
   * @param whenEnded told the exit code if the first process ends by itself
   */
  public HostKernel(
      ThreadLoop loop,
      SimulatedProcess owner,
      HostFiles hostFiles,
      Command command,
      long seed,
      IntConsumer whenEnded)
      throws IOException {
    super(new SplittableRandom(seed), owner.clock(), hostFiles.ids());
    container = hostFiles.container().map(ContainerFiles::mounts);
    launches = new Launches(this, hostFiles, command);
    this.whenEnded = whenEnded;
    this.loop = loop;
    container.ifPresent(own -> own.notes().forEach(loop::note));
    this.owner = owner;
    output = new ProgramOutput(owner.out());
    // A second processor lets goroutines interleave, but idle ones then cost more.
    processors = random().nextInt(3) == 0 ? 2 : 1;
    files = new FileSystem(this, hostFiles, command);
    CallTable table = table();
    files.register(table);
    new DescriptorCalls().register(table);
    new PollCalls().register(table);
    new SocketCalls(this).register(table);
    TimeCalls.registerDescriptors(table);
    SignalCalls.registerDescriptors(table);
    new MachineCalls(this).registerIdentity(table);
    UserCalls.register(table);
    sharedMemory.register(table);
    new SemaphoreCalls().register(table);
  }

  /** Starts the first process with the next steps. It prints to the owner's output. */
  public void start() {
    start(streams(Collections.nCopies(3, new Console(this, output::write))));
  }

  /** The same, with copies of what it prints. */
  public void start(OutputCopies copies) {
    start(streams(copies.streams(this, output)));
  }

  /** The same, with these descriptors 0, 1 and 2. */
  void start(List<Description> streams) {
    launches.startFirst(streams, output);
  }

  /** Gives a container the terminal or the open input that it asks for. */
  private List<Description> streams(List<Console> usual) {
    ContainerOptions options =
        container.map(own -> own.settings().options()).orElse(ContainerOptions.NONE);
    if (options.terminal()) {
      return Collections.nCopies(3, terminals.createFirst(this, usual.get(1).output()));
    }
    return List.of(
        options.openInput() ? new IdleInput(this) : usual.get(0), usual.get(1), usual.get(2));
  }

  /** Starts another process with the next steps, and tells its exit code between steps. */
  public Execution startBeside(Exec command, IntConsumer whenExited) {
    return launches.start(command, code -> loop.at(loop.now(), () -> whenExited.accept(code)));
  }

  @Override
  void startThread(String name, Runnable body) {
    loop.start(
        owner,
        name,
        () -> {
          try {
            container.ifPresent(any -> Preemption.grantCalls(SETUP_CALLS));
            body.run();
          } catch (TaskEndedException e) {
            // Its work is done.
          } catch (TracingException e) {
            loop.report(owner + ": " + name + " cannot be simulated: " + e.getMessage());
          } catch (RuntimeException | Error e) {
            if (e.getCause() instanceof AccessDeniedException denied) {
              loop.report(
                  "%s: %s needs %s; let the user who runs Ordeal read it"
                      .formatted(owner, name, denied.getFile()));
              return;
            }
            loop.report(owner + ": the simulation of " + name + " has failed: " + e);
            e.printStackTrace(owner.err());
          }
        });
  }

  @Override
  void park(long nanos) {
    if (nanos == Long.MAX_VALUE) {
      LockSupport.park();
    } else {
      LockSupport.parkNanos(nanos);
    }
  }

  /** Lets no process that has children wake up for a second. */
  public void restParents() {
    parentsRestUntil = now() + TimeStruct.SECOND;
  }

  @Override
  long restOfParentsNanos() {
    return Math.max(0, parentsRestUntil - now());
  }

  @Override
  void unpark(Thread thread) {
    LockSupport.unpark(thread);
  }

  @Override
  long now() {
    return loop.now();
  }

  @Override
  void pass(long nanos) {
    loop.pass(nanos);
  }

  @Override
  long slack(long nanos) {
    return nanos;
  }

  @Override
  void worked() {
    loop.pass(CALL_NANOS);
    loop.budget().countLinuxCall();
    firstCallNanos = Math.min(firstCallNanos, loop.now());
    callsAtStart += loop.now() - firstCallNanos < START_NANOS ? 1 : 0;
    Preemption.call();
    goMonitors().called();
    if (random().nextInt(YIELD_ONE_IN) == 0) {
      Preemption.preempt();
    }
  }

  @Override
  void progressed() {
    Preemption.progress();
  }

  /** Holds the thread that makes the nth read, write or sync from now, counted from 1. */
  public ThreadStall stallThread(int call) {
    stall.ifPresent(ThreadStall::end);
    stall = Optional.of(new ThreadStall(this, call));
    return stall.get();
  }

  @Override
  void beforeCall(Task task, Sys call) {
    if (stall.isPresent()) {
      stall.get().beforeCall(task, call);
    }
  }

  @Override
  boolean holdsThread() {
    return stall.isPresent() && stall.get().holds();
  }

  @Override
  boolean mustRest(Task task, long usedNanos, int rests) {
    if (rests == MOST_SPINS) {
      throw giveUp(task, "has looped for a virtual minute");
    }
    if (usedNanos == 0) {
      return false;
    }
    if (isInBusyLoop(task)) {
      return true;
    }
    if (usedNanos <= TimeUnit.SECONDS.toNanos(LONGEST_RUN_SECONDS)) {
      return spins(task, usedNanos);
    }
    task.setBusyLoop(BusyLoop.find(task.tracee()));
    if (!isInBusyLoop(task)) {
      throw giveUp(task, "has computed for " + LONGEST_RUN_SECONDS + " s");
    }
    loop.note(
        "on %s, a thread of %s was made to rest in a busy loop; how often it went round may differ when the seed runs again"
            .formatted(name(), task.process().name()));
    return true;
  }

  private static boolean spins(Task task, long usedNanos) {
    String program = task.process().name();
    if (usedNanos < FIRST_PROBE_NANOS && !SEEN_SPINNING.contains(program)) {
      return false;
    }
    boolean spins = SpinProbe.spins(task.tracee()) || PollingLoop.polls(task.tracee(), usedNanos);
    if (spins) {
      SEEN_SPINNING.add(program);
    }
    return spins;
  }

  private static boolean isInBusyLoop(Task task) {
    return task.busyLoop().filter(known -> known.reach(task.tracee())).isPresent();
  }

  private TaskEndedException giveUp(Task task, String how) {
    loop.budget()
        .exhaust(
            "%s: thread %s spins without a system call. It %s, in %s"
                .formatted(name(), task, how, stackOf(task)));
    return new TaskEndedException();
  }

  private static String stackOf(Task task) {
    try {
      return String.join(" < ", Unsimulated.get(() -> NativeStack.of(task.tracee())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  AuxiliaryVector exec(Call call, String path, long arguments, long environment)
      throws IOException {
    Executable program = files.executable(call, path, arguments);
    if (BROWSER.matcher(path).matches()) {
      loop.budget()
          .exhaust(
              "%s starts the browser %s, and the simulator runs no browser"
                  .formatted(name(), path));
    }
    entryScript.ifPresent(script -> script.beforeExec(call, program, environment));
    ElfLoader.RealExec real = file -> super.exec(call, file, program.arguments(), environment);
    AuxiliaryVector vector =
        container.isPresent()
            ? files.loader(call, program.file()).exec(path, real)
            : real.of(program.file().name.text());
    call.credentials().executed(program.file());
    Ids users = call.credentials().users();
    Ids groups = call.credentials().groups();
    vector.setUser(users.real(), users.effective(), groups.real(), groups.effective());
    call.process().files().executed(program.file());
    return vector;
  }

  /** Sets who hears of each process of the container that starts {@code java}. */
  public void watchJava(JavaProcess.Listener listener) {
    onJava = container.map(any -> listener);
  }

  @Override
  void executed(Task task, String path) throws IOException {
    // The launcher of Java may execute itself again.
    if (onJava.isPresent()
        && task.process().files().program().orElseThrow().name.fileName().equals("java")
        && javaProcesses.add(task.process().id())) {
      onJava.get().starts(new JavaProcess(this, task, path));
    }
  }

  @Override
  Spawner spawner() {
    return Tracing.spawner();
  }

  @Override
  SpinWatchdog watchdog() {
    return Tracing.watchdog();
  }

  @Override
  void note(String difference) {
    loop.note(difference);
  }

  @Override
  String name() {
    return network().name();
  }

  @Override
  String hostName() {
    return container.map(ContainerMounts::hostName).orElse(name());
  }

  @Override
  Path programOf(LinuxProcess process) {
    return files.content(process.files().program().orElseThrow());
  }

  @Override
  boolean isContainer() {
    return container.isPresent();
  }

  /** Call it before the first step. The program then never gets beyond its entry script. */
  public EntryScript watchEntryScript() {
    entryScript = Optional.of(new EntryScript(this));
    return entryScript.get();
  }

  /** Called before a program connects or sends to an address. */
  void reaches(InetSocketAddress to) {
    entryScript
        .filter(any -> NameServer.isAt(to) || !network().has(to.getAddress()))
        .ifPresent(EntryScript::usedNetwork);
  }

  Terminals terminals() {
    return terminals;
  }

  /** Returns how many system calls its programs made in their first ten seconds. */
  public long callsAtStart() {
    return callsAtStart;
  }

  int firstProcess() {
    return launches.firstId();
  }

  HostDisk disk() {
    return owner.disk();
  }

  HostNetwork network() {
    return owner.network();
  }

  /** Returns those that were sent, and not received yet. */
  List<PassedDescriptor> passedDescriptors() {
    return passedDescriptors;
  }

  FileSystem files() {
    return files;
  }

  @Override
  int processors() {
    return processors;
  }

  @Override
  ErrnoException refuse(String what, Errno error) {
    loop.note("the simulation refuses " + Struct.printable(what) + " with " + error);
    return new ErrnoException(error.result(), Optional.of(what));
  }

  /** Remembers a crash, and ends the program if this was its first process. */
  @Override
  void ended(LinuxProcess process, ExitStatus status) {
    if (process.origin() != launches.firstId()) {
      launches.ended(process, status);
      return;
    }
    boolean isFirst = process.id() == launches.firstId();
    if (status.isCrash() || (isFirst && status.isSignal() && failure == null)) {
      failure =
          process.name()
              + " was killed by "
              + Signal.name(status.signal())
              + output.crash().map(line -> ": " + line).orElse("");
    } else if (isFirst && status.shellCode() != 0 && failure == null) {
      failure = output.lastWords().orElse(null);
      beforeErrorExit = output.tail();
    }
    boolean givesUp = isFirst && status.shellCode() != 0 && !terminated && beforeFailure.isEmpty();
    if (status.isCrash() || output.panic(status).isPresent() || givesUp) {
      rememberCalls(process);
    }
    if (status.isCrash()) {
      // A watchdog may abort a program whose thread does not answer.
      if (!holdsThread() || status.signal() != Signal.SIGABRT) {
        crashed(failure);
      }
    } else {
      output.panic(status).ifPresent(line -> crashed(process.name() + " ended with: " + line));
    }
    if (isFirst) {
      close();
      whenEnded.accept(status.shellCode());
    }
  }

  private void rememberCalls(LinuxProcess failed) {
    FailedCalls.Recent recent = failed.failedCalls().beforeEnd(now());
    beforeFailure = Optional.of(recent);
    if (!recent.gaps().isEmpty() && !files.hasFailed()) {
      loop.suspectGap(
          "%sshortly before %s failed on %s, it found that %s"
              .formatted(POSSIBLE_CAUSE, failed.name(), name(), gapsOf(recent)));
    }
  }

  private static String gapsOf(FailedCalls.Recent recent) {
    return "the simulation " + String.join(", and ", recent.gaps());
  }

  /**
   * Describes the last calls that failed in the process that has crashed or ended the program, or
   * else in those that run.
   */
  public List<String> failedCalls() {
    FailedCalls.Recent recent = beforeFailure.orElseGet(this::callsOfAll);
    List<String> words = new ArrayList<>();
    if (!recent.calls().isEmpty()) {
      words.add("the last calls that failed: " + String.join(", ", recent.calls()));
    }
    if (!recent.gaps().isEmpty()) {
      words.add(POSSIBLE_CAUSE + gapsOf(recent));
    }
    return words;
  }

  private FailedCalls.Recent callsOfAll() {
    FailedCalls all = new FailedCalls();
    processes().stream()
        .filter(process -> !process.isEnded())
        .forEach(process -> all.addOfChild(process.failedCalls().recent(), now()));
    return all.recent();
  }

  /** To abort is a proper answer to an error of the disk. */
  private void crashed(String how) {
    if (owner.failedAssert().isEmpty() && !files.hasFailed()) {

      owner.setFailedAssert(
          new ProgramDefect(
              owner.toString(), ProgramDefect.Kind.CRASH, loop.now(), "on " + owner + ", " + how));
    }
  }

  /** Returns the panic, fatal signal or last error with which the program has ended by itself. */
  public Optional<String> failure() {
    return Optional.ofNullable(failure);
  }

  /** Returns the last lines of a program that has exited with an error, and has not been killed. */
  public List<String> linesBeforeErrorExit() {
    return beforeErrorExit;
  }

  /** Returns the system call in which each thread stands. */
  public String threadDump() {
    return tasks().stream().map(task -> task.inWords() + "\n").collect(Collectors.joining());
  }

  /**
   * Sends SIGTERM, or the stop signal of its container, to the first process, with the next steps.
   */
  public void terminate() {
    terminated = true;
    int signal =
        container
            .map(mounts -> Signal.numberOf(mounts.settings().stopSignal()))
            .orElse(Signal.SIGTERM);
    startThread(
        "SIGTERM",
        () -> {
          Optional<LinuxProcess> first =
              processes().stream().filter(each -> each.id() == launches.firstId()).findFirst();
          if (first.isPresent() && signal != Signal.SIGKILL) {
            first
                .get()
                .signals()
                .send(new Signal(signal, Signal.SI_USER, first.get().parentId(), 0));
          } else if (!closed) {
            close();
            whenEnded.accept(ExitStatus.killedBy(signal).shellCode());
          }
        });
  }

  /** Kills all its processes. */
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    destroyProcesses();
    List.copyOf(passedDescriptors).forEach(PassedDescriptor::release);
    sharedMemory.removeAll();
    files.programEnded();
    launches.close();
  }

  @Override
  boolean isEnded() {
    return owner.isEnded();
  }
}
