package dev.ordeal.environments.simulated.traced;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.environments.stdio.NodeProgram;
import dev.ordeal.environments.stdio.ProgramHost;
import dev.ordeal.simulator.Architecture;
import dev.ordeal.simulator.linux.StdioKernel;
import dev.ordeal.simulator.linux.TracerThread;
import dev.ordeal.simulator.linux.ptrace.ForeignAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;

/** Runs programs that speak over standard input and output, in virtual time. */
public final class TracedHost implements ProgramHost {
  /** Separates the programs' random numbers from those of the rest of the trial. */
  private static final long PROGRAM_SEED = 0x7472_6163_6564L;

  /** Enough for any program to start, even if it is interpreted and large. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final TrialLoop loop;
  private final SplittableRandom seeds;
  private final Duration patience;
  private final TracerThread tracer = new TracerThread();
  private final Thread owner = Thread.currentThread();
  private final List<TracedProgram> programs = new CopyOnWriteArrayList<>();
  private volatile String failure;
  private boolean closed;
  private Optional<String> firstSocket = Optional.empty();

  /**
   * Creates a host that must be used in the calling thread only.
   *
   * @param loop runs the trial in virtual time
   */
  public TracedHost(TrialLoop loop, long seed) {
    this(loop, seed, PATIENCE);
  }

  TracedHost(TrialLoop loop, long seed, Duration patience) {
    this.loop = loop;
    this.seeds = new SplittableRandom(seed ^ PROGRAM_SEED);
    this.patience = patience;
  }

  /**
   * Checks that programs can be traced on this machine.
   *
   * @throws EnvironmentException with one line that says what is needed
   */
  public static void check() throws EnvironmentException {
    String system = System.getProperty("os.name");
    String processor = System.getProperty("os.arch");
    if (!system.equals("Linux") || Architecture.current().isEmpty()) {
      throw new EnvironmentException(
          "programs can be simulated only by Linux on x86-64 or arm64, not by %s on %s; use --on local"
              .formatted(system, processor));
    }
    try {
      new ForeignAccess();
    } catch (LinkageError e) {
      throw new EnvironmentException(
          "simulating a program needs native access (%s): give the JVM --enable-native-access=ALL-UNNAMED, or use --on local"
              .formatted(e.getCause() == null ? e : e.getCause()),
          e);
    }
  }

  private void failed(String why) {
    failure = failure == null ? why : failure;
  }

  private void reached(String what) {
    firstSocket = firstSocket.or(() -> Optional.of(what));
  }

  @Override
  public List<String> warnings() {
    return firstSocket
        .map(what ->
            what
                + ": the sockets of a node on standard input are not simulated, and it may reach only those that it has bound itself; if it needs others, use --on local")
        .stream()
        .toList();
  }

  @Override
  public Optional<String> failure() {
    return Optional.ofNullable(failure);
  }

  @Override
  public TrialLoop loop() {
    return loop;
  }

  @Override
  public boolean isVirtual() {
    return true;
  }

  @Override
  public NodeProgram program(String node, List<String> command, Path directory) {
    StdioKernel.Node settings =
        new StdioKernel.Node(
            node,
            new StdioKernel.Ids(programs.size()),
            seeds.split(),
            loop::now,
            patience,
            this::failed,
            this::reached);
    TracedProgram program = new TracedProgram(loop, tracer, settings, command, directory);
    programs.add(program);
    return program;
  }

  /** Only the thread that traces a process can wait for its end. */
  @Override
  public void close() {

    if (Thread.currentThread() == owner && !closed) {
      closed = true;
      programs.forEach(TracedProgram::kill);
      tracer.close();
    } else {
      programs.forEach(TracedProgram::signalKill);
    }
  }
}
