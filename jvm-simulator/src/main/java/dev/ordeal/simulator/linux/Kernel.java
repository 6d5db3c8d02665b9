package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.event.ProgramDefect;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.linux.ptrace.Tracee;
import dev.ordeal.simulator.linux.ptrace.TracingException;
import dev.ordeal.simulator.net.HostNetwork;
import dev.ordeal.simulator.process.HostDisk;
import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;

/** The simulated Linux under one run of a program on a host: its processes, and what they share. */
public final class Kernel {
  /** The user and group of all programs. It is not root, as which some servers refuse to run. */
  static final int USER = 65534;

  /** How the note of a refusal begins. */
  public static final String REFUSAL = "the simulation refuses ";

  private static final int FIRST_ID = 100;

  private final ThreadLoop loop;
  private final SimulatedProcess owner;
  private final Command command;
  private final IntConsumer whenEnded;
  private final SplittableRandom random;
  private final Clocks clocks;
  private final ProgramOutput output;
  private final int processors;
  private final CallTable table = new CallTable();
  private final SharedMemoryCalls sharedMemory = new SharedMemoryCalls();
  private final FileSystem files;
  private final GoMonitors goMonitors = new GoMonitors(this);

  /** Those that run, and those that their parents have not waited for yet. */
  private final List<LinuxProcess> processes = new ArrayList<>();

  private final List<Task> tasks = new ArrayList<>();
  private int nextId = FIRST_ID;
  private boolean confined;
  private boolean closed;
  private String failure;
  private Optional<String> lastRefusal = Optional.empty();

  /**
   * Creates a kernel without processes. Its threads pause and end with {@code owner}, after which
   * it must be closed.
   *
   * @param whenEnded told the exit code if the first process ends by itself
   */
  public Kernel(
      ThreadLoop loop,
      SimulatedProcess owner,
      HostFiles hostFiles,
      Command command,
      long seed,
      IntConsumer whenEnded)
      throws IOException {
    this.command = command;
    this.whenEnded = whenEnded;
    this.loop = loop;
    this.owner = owner;
    random = new SplittableRandom(seed);
    clocks = new Clocks(loop, owner.clock());
    output = new ProgramOutput(owner.out());
    // A second processor lets goroutines interleave, but idle ones then cost more.
    processors = random.nextInt(3) == 0 ? 2 : 1;
    files = new FileSystem(this, hostFiles, command);
    files.register(table);
    new DescriptorCalls().register(table);
    new PollCalls().register(table);
    new SocketCalls(this).register(table);
    new TimeCalls(this).register(table);
    new SignalCalls(this).register(table);
    FutexCalls futexes = new FutexCalls();
    futexes.register(table);
    new ProcessCalls(this, futexes).register(table);
    new MachineCalls(this).register(table);
    sharedMemory.register(table);
  }

  /** Starts the first process with the next steps. It prints to the owner's output. */
  public void start() {
    start(Collections.nCopies(3, new Console(this)));
  }

  /** The same, with these descriptors 0, 1 and 2. */
  void start(List<Description> streams) {
    startThread(
        command.name(),
        () -> {
          if (!closed) {
            new TaskRunner(launch(streams)).run();
          }
        });
  }

  private Task launch(List<Description> streams) {
    Tracing.watchdog();
    Tracing.spawner().confine();
    confined = true;
    Tracee tracee = Tracing.spawn(disk().directory(), table.filter());
    if (!Tracing.spawner().fixesAddresses()) {
      loop.note(
          "this machine forbids fixed addresses, so a seed may not repeat its run; in Docker, use --security-opt seccomp=unconfined");
    }
    LinuxProcess first = new LinuxProcess(this, nextId(), tracee.process());
    Task task = first.addTask(first.id(), tracee);
    for (int number = 0; number < streams.size(); number++) {
      first.descriptors().put(number, streams.get(number), false);
    }
    command.exec(new Call(task, Sys.EXECVE));
    return task;
  }

  /**
   * Starts a simulated thread. If it fails, that is never the program's fault, so the simulation
   * ends with a problem.
   */
  void startThread(String name, Runnable body) {
    loop.start(
        owner,
        name,
        () -> {
          try {
            body.run();
          } catch (TaskEndedException e) {
            // Its work is done.
          } catch (TracingException e) {
            loop.report(owner + ": " + name + " cannot be simulated: " + e.getMessage());
          } catch (RuntimeException | Error e) {
            loop.report(owner + ": the simulation of " + name + " has failed: " + e);
            e.printStackTrace(owner.err());
          }
        });
  }

  ThreadLoop loop() {
    return loop;
  }

  HostDisk disk() {
    return owner.disk();
  }

  HostNetwork network() {
    return owner.network();
  }

  Clocks clocks() {
    return clocks;
  }

  ProgramOutput output() {
    return output;
  }

  CallTable table() {
    return table;
  }

  FileSystem files() {
    return files;
  }

  GoMonitors goMonitors() {
    return goMonitors;
  }

  int processors() {
    return processors;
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

  int nextId() {
    return nextId++;
  }

  /**
   * Notes that a program has asked for something that is not simulated; returns the error for it.
   */
  ErrnoException refuse(String what, Errno error) {
    loop.note(REFUSAL + what + " with " + error);
    lastRefusal = Optional.of(REFUSAL + what);
    return error.error();
  }

  /** Wakes the tasks whose conditions hold now. */
  void wakeReady() {
    if (!owner.isEnded()) {
      for (Task task : tasks) {
        task.wakeIfReady();
      }
    }
  }

  /** Remembers a crash, and ends the program if this was its first process. */
  void ended(LinuxProcess process, ExitStatus status) {
    boolean first = process.id() == FIRST_ID;
    if (status.isCrash() || (first && status.isSignal() && failure == null)) {
      failure =
          process.name()
              + " was killed by "
              + Signal.name(status.signal())
              + output.crash().map(line -> ": " + line).orElse("");
    } else if (first && status.shellCode() != 0 && failure == null) {
      failure = output.lastWords().orElse(null);
    }
    if (status.isCrash()) {
      crashed(failure);
    } else {
      output.panic(status).ifPresent(line -> crashed(process.name() + " ended with: " + line));
    }
    if (first) {
      close();
      whenEnded.accept(status.shellCode());
    }
  }

  /** To abort is a proper answer to an error of the disk. */
  private void crashed(String how) {
    if (owner.failedAssert().isEmpty() && !files.hasFailed()) {
      String doubt = lastRefusal.map(refusal -> "perhaps since " + refusal + ", ").orElse("");
      owner.setFailedAssert(
          new ProgramDefect(
              owner.toString(),
              ProgramDefect.Kind.CRASH,
              loop.now(),
              "on " + owner + ", " + doubt + how));
    }
  }

  /** Returns the panic, fatal signal or last error with which the program has ended by itself. */
  public Optional<String> failure() {
    return Optional.ofNullable(failure);
  }

  /** Returns the system call in which each thread stands. */
  public String threadDump() {
    return tasks.stream().map(task -> task.inWords() + "\n").collect(Collectors.joining());
  }

  /** Sends SIGTERM to the first process, with the next steps. */
  public void terminate() {
    startThread(
        "SIGTERM",
        () -> {
          if (!processes.isEmpty()) {
            processes
                .get(0)
                .signals()
                .send(new Signal(Signal.SIGTERM, Signal.SI_USER, LinuxProcess.INIT, 0));
          } else if (!closed) {
            close();
            whenEnded.accept(ExitStatus.killedBy(Signal.SIGTERM).shellCode());
          }
        });
  }

  /** Kills all its processes. */
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    processes.forEach(LinuxProcess::destroy);
    processes.clear();
    sharedMemory.removeAll();
    files.programEnded();
    if (confined) {
      Tracing.spawner().release();
    }
  }

  boolean isEnded() {
    return owner.isEnded();
  }
}
