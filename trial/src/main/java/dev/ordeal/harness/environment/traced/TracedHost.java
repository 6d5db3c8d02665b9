package dev.ordeal.harness.environment.traced;

import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.harness.environment.TrialLoop;
import dev.ordeal.harness.environment.stdio.NodeProgram;
import dev.ordeal.harness.environment.stdio.ProgramHost;
import dev.ordeal.harness.target.Library;
import dev.ordeal.simulator.linux.ptrace.Ptrace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Runs programs that speak over standard input and output, in virtual time. */
public final class TracedHost implements ProgramHost {
  /** Separates the programs' random numbers from those of the rest of the trial. */
  private static final long PROGRAM_SEED = 0x7472_6163_6564L;

  private static final int THIS_THREAD = 0;

  /** Enough for any program to start, even if it is interpreted and large. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final TrialLoop loop;
  private final SplittableRandom seeds;
  private final Tracer tracer;
  private final Thread owner = Thread.currentThread();
  private final int processor;
  private final Ptrace ptrace = new Ptrace(new JnaAccess());
  private final BitSet processors = ptrace.processors(THIS_THREAD);
  private final List<TracedProgram> programs = new ArrayList<>();
  private final Watchdog watchdog;
  private volatile String failure;
  private boolean closed;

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
    this.tracer = new Tracer(ptrace, loop::now);
    this.processor = (int) (owner.getId() % Runtime.getRuntime().availableProcessors());
    // A program and its tracer take turns, which is quickest on one processor.
    ptrace.confine(THIS_THREAD, processor);
    this.watchdog = new Watchdog(patience);
  }

  /**
   * Checks that programs can be traced on this machine.
   *
   * @throws EnvironmentException with one line that says what is needed
   */
  public static void check() throws EnvironmentException {
    String system = System.getProperty("os.name");
    String processor = System.getProperty("os.arch");
    if (!system.equals("Linux") || !processor.equals("amd64")) {
      throw new EnvironmentException(
          "programs can be simulated only by Linux on x86-64, not by %s on %s; use --on local"
              .formatted(system, processor));
    }
    Optional<String> missing =
        new Library("net.java.dev.jna:jna:5.18.1", "com.sun.jna.Native")
            .missing("simulating a program that speaks over standard input and output");
    if (missing.isPresent()) {
      throw new EnvironmentException(missing.get());
    }
  }

  Ptrace ptrace() {
    return ptrace;
  }

  Tracer tracer() {
    return tracer;
  }

  Watchdog watchdog() {
    return watchdog;
  }

  /** Returns the processor on which all programs run, one at a time. */
  int processor() {
    return processor;
  }

  void failed(String why) {
    failure = failure == null ? why : failure;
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
    TracedProgram program =
        new TracedProgram(this, programs.size(), node, command, directory, seeds.split());
    programs.add(program);
    return program;
  }

  /** Only the thread that traces a process can wait for its end. */
  @Override
  public void close() {
    watchdog.close();
    if (Thread.currentThread() == owner && !closed) {
      closed = true;
      programs.forEach(TracedProgram::kill);
      ptrace.use(THIS_THREAD, processors);
      ptrace.close();
    } else {
      programs.forEach(TracedProgram::signalKill);
    }
  }
}
