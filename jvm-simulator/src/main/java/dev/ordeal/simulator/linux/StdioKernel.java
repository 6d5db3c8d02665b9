package dev.ordeal.simulator.linux;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordeal.simulator.linux.ptrace.RealPipe;
import dev.ordeal.simulator.linux.ptrace.Registers;
import dev.ordeal.simulator.linux.ptrace.Spawner;
import dev.ordeal.simulator.linux.ptrace.SpinWatchdog;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.linux.ptrace.Tracee;
import dev.ordeal.simulator.linux.ptrace.TracingException;
import dev.ordeal.simulator.process.HostClock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The kernel of a program that speaks over standard input and output. It works in any JVM, and
 * leaves files, user and environment real. Time stands still while the program runs, and each
 * thread runs until it waits.
 */
public final class StdioKernel extends Kernel {
  /** The shell opens the streams, looks for the program, and logs why it does not start. */
  private static final String START = "exec <\"$1\" >\"$2\" 2>>\"$3\"; shift 3; exec \"$@\"";

  /** Variables that differ between two shells. Their lengths would shift the program's stack. */
  private static final Pattern VOLATILE =
      Pattern.compile("^(_|SHLVL|PWD|OLDPWD|COLUMNS|LINES|TERM)=");

  /** Above all real ids, so that no call that reaches the real kernel names a real process. */
  private static final int FIRST_ID = 5_000_000;

  private static final int IDS_PER_NODE = 10_001;

  /**
   * What stays the same when a node starts again.
   *
   * @param time the virtual time
   * @param patience the processor time that it may use before all its threads wait
   * @param problems is told in one line why it cannot be simulated
   * @param sockets is told in one line of each use of a real address
   */
  public record Node(
      String name,
      Ids ids,
      SplittableRandom random,
      LongSupplier time,
      Duration patience,
      Consumer<String> problems,
      Consumer<String> sockets) {}

  /** The process ids of a node, which count on when it starts again. */
  public static final class Ids {
    private final ProcessIds own;

    /** Begins far from those of nodes with other numbers. */
    public Ids(int node) {
      own = new ProcessIds(FIRST_ID + node * IDS_PER_NODE);
    }
  }

  private final TracerThread tracer;
  private final Node node;
  private final RealPipe input;
  private final RealPipe output;
  private final Deque<ByteBuffer> unwritten = new ArrayDeque<>();
  private final Deque<Thread> ready = new ArrayDeque<>();

  /** The parked threads and their wake-up times. */
  private final Map<Thread, Long> parked = new LinkedHashMap<>();

  private final ProcessorBudget budget;
  private volatile LinuxProcess first;
  private Optional<ExitStatus> exit = Optional.empty();

  /** Counts what may have made a real descriptor ready. */
  private long changes;

  private long announced;

  /** The signals that a process reads from a signalfd(2), by its id. */
  private final Map<Integer, Long> readSignals = new HashMap<>();

  /** Creates a kernel without processes, which must be used and closed in the tracer's thread. */
  public StdioKernel(TracerThread tracer, Node node) throws IOException {
    super(node.random, clock(), node.ids.own);
    this.tracer = tracer;
    this.node = node;
    input = new RealPipe(tracer);
    output = new RealPipe(tracer);
    budget = new ProcessorBudget(processes(), node.patience);
    CallTable table = table();
    new RealFileCalls(this, input).register(table);
    table.simulate(Sys.TIMERFD_SETTIME, call -> refuse("timerfd_settime", Errno.ENOSYS).result());
    table.simulate(
        Sys.SIGNALFD4,
        call -> {
          readSignals.merge(
              call.process().id(), call.memory().readLong(call.arg(1)), (a, b) -> a | b);
          return call.pass();
        });
    table.simulate(
        Sys.PRCTL,
        call ->
            call.intArg(0) == MachineCalls.PR_SET_PDEATHSIG
                ? MachineCalls.signalAtParentsEnd(call.process(), call.intArg(1))
                : call.pass());
    table.fail(Errno.ENOSYS, Sys.EXECVEAT, Sys.FUTEX_WAITV, Sys.IO_URING_SETUP);
    table.passOthers();
  }

  private static HostClock clock() {
    HostClock clock = new HostClock();
    clock.setBeginning(Instant.parse("2023-11-14T22:13:20Z"));
    return clock;
  }

  /**
   * Prepares the first process for {@link #run}.
   *
   * @throws TracingException if this machine forbids that
   */
  public void start(List<String> command, Path folder, Path log) throws IOException {
    Tracee tracee = spawner().spawn(folder, table().filter());
    first = new LinuxProcess(this, nextId(), tracee.process());
    Call call = new Call(first.addTask(first.id(), tracee), Sys.EXECVE);
    Stream<String> shell =
        Stream.of("sh", "-c", START, "sh", input.path(), output.path(), log.toString());
    long arguments = call.scratch(Stream.concat(shell, command.stream()).map(Struct::text));
    first.exec(call, "/bin/sh", arguments, call.scratch(environment()));
    startThread(name(), () -> new TaskRunner(call.task()).run());
  }

  /**
   * Returns this JVM's environment as bytes, since {@link System#getenv} loses what the locale
   * cannot decode.
   */
  private static Stream<byte[]> environment() throws IOException {
    return Stream.of(Files.readString(Path.of("/proc/self/environ"), ISO_8859_1).split("(?<=\0)"))
        .filter(each -> !each.isEmpty() && !VOLATILE.matcher(each).find())
        .sorted()
        .map(each -> each.getBytes(ISO_8859_1));
  }

  /** Adds to the program's standard input. */
  public void write(byte[] bytes) {
    unwritten.add(ByteBuffer.wrap(bytes));
  }

  /** Runs the program until all its threads wait, and appends its standard output. */
  public void run(ByteArrayOutputStream printed) {
    if (tasks().stream().noneMatch(StdioKernel::yields)) {
      budget.renew();
    }
    parked.keySet().stream()
        .filter(thread -> parked.get(thread) < now())
        .sorted(Comparator.comparing(parked::get))
        .toList()
        .forEach(this::unpark);
    do {
      runReady();
      while (!unwritten.isEmpty() && input.write(unwritten.element())) {
        changed();
        if (!unwritten.element().hasRemaining()) {
          unwritten.remove();
        }
      }
      for (byte[] part = output.read(); part.length > 0; part = output.read()) {
        changed();
        printed.writeBytes(part);
      }
      tasks().forEach(this::passSignals);
      announced = changes;
      wakeReady();
    } while (!ready.isEmpty());
  }

  /**
   * A real signalfd knows only real signals. Only a thread itself may send one in another's name.
   */
  private void passSignals(Task task) {
    long set = readSignals.getOrDefault(task.process().id(), 0L);
    Tracee tracee = task.tracee();
    while (set != 0 && (task.signals().pendingSet() & set & task.signals().mask()) != 0) {
      Signal signal = task.signals().take(set & task.signals().mask()).orElseThrow();
      tracee.run(
          Sys.RT_SIGQUEUEINFO,
          tracee.id(),
          signal.number(),
          spawner().pages().put(0, signal.info(USER)));
      changed();
    }
  }

  /** A thread in sched_yield lets time pass, but may be in an endless loop. */
  private static boolean yields(Task task) {
    return task.tracee().registers().get(Registers.CALL) == Sys.SCHED_YIELD.number();
  }

  private void runReady() {
    while (!ready.isEmpty()) {
      tracer.giveTurn(ready.remove());
    }
  }

  /** Returns the time after which it must run again, even without input. */
  public OptionalLong nextTimeOut() {
    return parked.values().stream().mapToLong(at -> at).filter(at -> at < Long.MAX_VALUE).min();
  }

  /** Returns the exit code or signal with which the program has ended by itself, in words. */
  public Optional<String> exit() {
    return exit.map(
        how -> how.isSignal() ? "signal " + how.signal() : "exit code " + how.shellCode());
  }

  /** Tells that the program has bound a real address, or was refused one. */
  void reached(String verb, String address) {
    node.sockets.accept("%s %s the real address %s".formatted(name(), verb, address));
  }

  void changed() {
    changes++;
  }

  /** Returns a condition that holds when something has changed, and all threads wait again. */
  BooleanSupplier nextChange() {
    long seen = changes;
    return () -> announced > seen;
  }

  @Override
  void startThread(String name, Runnable body) {
    ready.add(
        tracer.start(
            name,
            () -> {
              try {
                body.run();
              } catch (TaskEndedException e) {
                // Its work is done.
              } catch (RuntimeException | Error e) {
                giveUp(
                    "cannot be simulated: "
                        + (e instanceof TracingException ? e.getMessage() : e)
                        + "; use --on local");
              }
            }));
  }

  /** Only a wait ends a thread's turn and lets time pass, so even one of no length must wait. */
  @Override
  long shortestWait() {
    return 1;
  }

  @Override
  void park(long nanos) {
    parked.put(Thread.currentThread(), now() + Math.min(nanos, Long.MAX_VALUE - now()));
    tracer.endTurn();
  }

  @Override
  void unpark(Thread thread) {
    if (parked.remove(thread) != null) {
      ready.add(thread);
    }
  }

  @Override
  long now() {
    return node.time.getAsLong();
  }

  @Override
  void worked() {
    changed();
    checkBudget();
    goMonitors().called();
  }

  @Override
  boolean mustRest(Task task, long usedNanos, int rests) {
    checkBudget();
    return false;
  }

  private void checkBudget() {
    if (budget.isSpent()) {
      giveUp("never waits for a message: is it in an endless loop? If it polls, use --on local");
      throw new TaskEndedException();
    }
  }

  private void giveUp(String why) {
    node.problems.accept(name() + " " + why);
    ended(first, ExitStatus.killedBy(Signal.SIGKILL));
  }

  @Override
  void ended(LinuxProcess process, ExitStatus status) {
    changed();
    if (process == first) {
      exit = Optional.of(status);
      destroyProcesses();
    }
  }

  @Override
  ErrnoException refuse(String what, Errno error) {
    node.problems.accept(name() + " uses " + what + ", which cannot be simulated; use --on local");
    return error.error();
  }

  @Override
  String name() {
    return node.name;
  }

  @Override
  Spawner spawner() {
    return tracer.spawner;
  }

  @Override
  SpinWatchdog watchdog() {
    return tracer.watchdog;
  }

  /** Kills the processes of a started program without waiting. Any thread may call this. */
  public void signalKill() {
    tracer.call(Sys.KILL, -first.realId(), Signal.SIGKILL, 0, 0);
  }

  /** Kills all its processes, and lets their threads end. Call it once. */
  public void close() {
    destroyProcesses();
    runReady();
    input.close();
    output.close();
  }
}
