package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Rounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the same simulated trials twice: in another order, and in a JVM with another compiler, heap
 * and temporary folder. The property {@code ordeal.seeds} sets how many.
 */
@Tag("systems")
class RepeatedTrialTests {
  private static final long SEEDS = Long.getLong("ordeal.seeds", Rounds.of(2, 3));
  private static final String AS_SCENARIO = "ordeal.as-scenario";
  private static final List<String> OTHER_OPTIONS = List.of("-XX:TieredStopAtLevel=4", "-Xmx700m");

  /**
   * The seeds up to 100 that meet a defect of project/found.md. With 29, a term has two leaders.
   * The others stall, and match the listed stalls only by their symptom.
   */
  private static final List<String> JGROUPS_RAFT_FAILURES = List.of("29", "31", "39", "76", "81");

  /** Runs in the simulator's JVM: a trial of a target, with faults, for each seed. */
  static final class Trials {
    private Trials() {}

    public static void main(String[] arguments) throws Exception {
      Map<String, Object> settings =
          arguments[0].equals("paxos") ? Map.of("simulate", "program") : Map.of();
      for (String seed : List.of(arguments).subList(2, arguments.length)) {
        TrialPlan plan =
            Trial.named("repeated")
                .target(Registry.load().target(arguments[0]).with(settings))
                .on(new SimEnvironment())
                .nodes(3)
                .nemesis(arguments[1])
                .timeLimit(Duration.ofSeconds(12))
                .rate(20)
                .seed(Long.parseLong(seed))
                .plan();
        SimulatedTrial trial = SimulatedTrial.of(plan);
        if (Boolean.getBoolean(AS_SCENARIO)) {
          Scenario scenario = Scenario.of(plan, trial.history(), Optional.empty());
          trial = SimulatedTrial.of(scenario.plan(), scenario.script());
        }
        System.out.println(
            "seed "
                + seed
                + ": "
                + trial.verdict().status()
                + ", trace "
                + trial.trace().hash()
                + ", "
                + trial.history().events().size()
                + " events");
      }
    }
  }

  @TempDir private Path directory;

  private List<String> run(String target, String faults, List<String> options, List<String> seeds)
      throws IOException, InterruptedException {
    Path output = Files.createTempFile(directory, "output", ".txt");
    List<String> all = new ArrayList<>(options);
    String node = System.getProperty("ordeal.target-node.jar");
    if (node != null) {
      all.add("-Dordeal.target-node.jar=" + node);
    }
    List<String> arguments = new ArrayList<>(List.of(target, faults));
    arguments.addAll(seeds);
    int code =
        jvm()
            .start(
                all,
                Trials.class,
                arguments,
                streams -> streams.redirectErrorStream(true).redirectOutput(output.toFile()))
            .waitFor();
    List<String> lines = Files.readAllLines(output);
    assertThat(code).as("%s", lines).isZero();
    return lines.stream().filter(line -> line.startsWith("seed ")).toList();
  }

  private static SimulatorJvm jvm() {
    return Needs.jdk25(SimulatorJvm::find);
  }

  @Test
  void a_seed_gives_the_same_trial_of_zookeeper() throws Exception {
    a_seed_gives_the_same_trial_wherever_it_runs("zookeeper", "kill,partition,pause");
  }

  @Tag("nightly")
  @ParameterizedTest
  @CsvSource({
    "jgroups-raft, 'kill,partition,pause'",
    "sofa-jraft, 'kill,partition,pause'",
    // It keeps its data in memory, so a second kill can take its majority for good.
    "hazelcast, 'partition@1s+2s,pause@4s+1s,kill:one@7s+1s'",
    "paxos, 'kill,partition,pause'"
  })
  void a_seed_gives_the_same_trial_wherever_it_runs(String target, String faults) throws Exception {
    List<String> seeds =
        new ArrayList<>(LongStream.rangeClosed(1, SEEDS).mapToObj(Long::toString).toList());
    List<String> options = new ArrayList<>(OTHER_OPTIONS);
    options.add("-Djava.io.tmpdir=" + directory);
    List<String> reversed = new ArrayList<>(seeds);
    Collections.reverse(reversed);

    Future<List<String>> other = atTheSameTime(() -> run(target, faults, options, reversed));
    List<String> first = run(target, faults, List.of(), seeds);
    List<String> second = new ArrayList<>(other.get());

    Collections.reverse(second);
    assertThat(second).hasSameSizeAs(seeds).isEqualTo(first);
    assertThat(first)
        .filteredOn(line -> !line.contains(": VALID,"))
        .extracting(line -> line.split("[ :]", -1)[1])
        .containsExactlyElementsOf(
            seeds.stream()
                .filter(
                    seed -> target.equals("jgroups-raft") && JGROUPS_RAFT_FAILURES.contains(seed))
                .toList());
  }

  private static Future<List<String>> atTheSameTime(Callable<List<String>> run) {
    FutureTask<List<String>> task = new FutureTask<>(run);
    new Thread(task, "other-jvm").start();
    return task;
  }

  /** Shrinking begins with this scenario, which lists the operations and faults of the trial. */
  @Tag("nightly")
  @ParameterizedTest
  @ValueSource(strings = {"zookeeper", "jgroups-raft"})
  void the_scenario_of_a_trial_repeats_it_step_by_step(String target) throws Exception {
    List<String> seeds = List.of("1", "2");
    String faults = "kill,partition,pause";

    Future<List<String>> trials = atTheSameTime(() -> run(target, faults, List.of(), seeds));
    List<String> scenarios = run(target, faults, List.of("-D" + AS_SCENARIO + "=true"), seeds);

    assertThat(scenarios).hasSameSizeAs(seeds).isEqualTo(trials.get());
  }
}
