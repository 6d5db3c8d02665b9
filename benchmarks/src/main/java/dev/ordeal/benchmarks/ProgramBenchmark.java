package dev.ordeal.benchmarks;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.target.Target;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures simulated trials of a server, in a JVM that is used again as in an exploration. Needs
 * JDK 25. The counters are sums over all measured trials.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 1)
@Measurement(iterations = 10)
@Fork(1)
public class ProgramBenchmark {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final int FIELDS_BEFORE_TIMES = 11;
  private static final int TIMES = 4;
  private static final int TICK_MILLIS = 10;

  /** The name of a target whose nodes are Java or Linux programs. */
  @Param("zookeeper")
  public String system;

  private final TrialSimulator reused = new TrialSimulator();
  private Target target;
  private long seed;

  /** What the trials did and cost. */
  @State(Scope.Thread)
  @AuxCounters(AuxCounters.Type.EVENTS)
  public static class Simulated {
    /** How often a simulated thread ran. */
    public long steps;

    /** The processor time of the simulating JVM, with its compiler and its Linux programs. */
    public long processorMillis;
  }

  /** Finds the target. */
  @Setup
  public void findTarget() {
    target = Registry.load().target(system);
  }

  /** Ends the simulating JVM. */
  @TearDown
  public void end() {
    reused.close();
  }

  /** A minute of five nodes under faults. Much of it is the loading of classes at each restart. */
  @Benchmark
  public void faults(Simulated simulated) throws TrialException {
    run(reused, trial(5, "partition,kill,pause").rate(20).timeLimit(MINUTE), simulated);
  }

  /** A minute of three nodes with busy clients and no faults. */
  @Benchmark
  @Measurement(iterations = 5)
  public void load(Simulated simulated) throws TrialException {
    run(reused, trial(3, "none").rate(500).timeLimit(MINUTE), simulated);
  }

  /** Twelve rounds on three nodes, with kept classes as in a search. */
  @Benchmark
  @Warmup(iterations = 4)
  public void walk(Simulated simulated) throws TrialException {
    run(
        reused.keepingClasses(),
        trial(3, "walk:12,kill,pause").timeLimit(Duration.ofHours(1)),
        simulated);
  }

  /** Three nodes that start, elect a leader and answer a few requests. */
  @Benchmark
  public void start(Simulated simulated) throws TrialException {
    run(reused, shortest(), simulated);
  }

  /** The same in a new JVM, as the first trial of a command has it. */
  @Benchmark
  @Measurement(iterations = 5)
  public void startInNewJvm(Simulated simulated) throws TrialException {
    try (TrialSimulator simulator = new TrialSimulator()) {
      run(simulator, shortest(), simulated);
    }
  }

  private Trial shortest() {
    return trial(3, "none").clients(3).timeLimit(Duration.ofMillis(10));
  }

  private Trial trial(int nodes, String faults) {
    return Trial.named("benchmark")
        .target(target)
        .on(new SimEnvironment())
        .nodes(nodes)
        .nemesis(faults)
        .seed(++seed);
  }

  private static void run(TrialSimulator simulator, Trial trial, Simulated simulated)
      throws TrialException {
    long before = processorMillisOfChildren();
    SimulatedTrial run = simulator.run(trial.plan());
    if (run.verdict() instanceof Verdict.Invalid) {
      throw new IllegalStateException("this trial fails: " + trial.plan().command());
    }
    simulated.steps += run.trace().events();
    simulated.processorMillis += processorMillisOfChildren() - before;
  }

  private static long processorMillisOfChildren() {
    return ProcessHandle.current().children().mapToLong(ProgramBenchmark::processorMillis).sum();
  }

  /** Includes the children that it has waited for; see proc(5). */
  private static long processorMillis(ProcessHandle process) {
    try {
      String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
      return TICK_MILLIS
          * Stream.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "))
              .skip(FIELDS_BEFORE_TIMES)
              .limit(TIMES)
              .mapToLong(Long::parseLong)
              .sum();
    } catch (IOException ended) {
      return 0;
    }
  }
}
