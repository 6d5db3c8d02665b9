package dev.ordeal.environments.stdio;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Environments;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.stdio.StdioTarget;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the same trial again and again with programs in five languages, which use threads, timers,
 * random numbers and the order of maps. The property {@code ordeal.repetitions} sets how often.
 */
@Tag("linux")
@Tag("nightly")
class RepeatedProgramTests {
  private static final int REPETITIONS = Integer.getInteger("ordeal.repetitions", 3);

  /** More than there are processors, so that the trials disturb each other. */
  private static final int AT_ONCE = 2 * Runtime.getRuntime().availableProcessors();

  @TempDir private Path directory;

  private static TrialPlan plan(String command, String workload) {
    return Trial.named("repeated")
        .target(StdioTarget.running(command))
        .on(Environments.sim())
        .workload(Registry.load().workload(workload))
        .nodes(3)
        .clients(3)
        .rate(20)
        .nemesis("partition:ring@500ms+1s")
        .timeLimit(Duration.ofSeconds(2))
        .seed(5)
        .plan();
  }

  @Test
  void a_seed_gives_the_same_messages_on_a_busy_machine() throws Exception {
    Map<String, String> programs =
        Map.of(
            "broadcast.py", "broadcast",
            "g-set.js", "g-set",
            "g-set.rb", "g-set",
            "g-set.go", "g-set",
            "java g-set", "g-set");
    Map<String, TrialPlan> plans = new LinkedHashMap<>();
    for (Map.Entry<String, String> each : programs.entrySet()) {
      String command = new Programs(directory).command(each.getKey());
      plans.put(each.getKey(), plan(command, each.getValue()));
    }
    ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    try {
      Map<String, List<Future<SimulatedTrial>>> trials = new LinkedHashMap<>();
      for (int i = 0; i < REPETITIONS; i++) {
        plans.forEach((program, plan) ->
            trials
                .computeIfAbsent(program, each -> new ArrayList<>())
                .add(threads.submit(() -> SimulatedTrial.of(plan))));
      }
      for (Map.Entry<String, List<Future<SimulatedTrial>>> each : trials.entrySet()) {
        List<String> traces = new ArrayList<>();
        for (Future<SimulatedTrial> trial : each.getValue()) {
          traces.add(trial.get().trace().hash());
        }
        assertThat(traces).as(each.getKey()).hasSize(REPETITIONS).containsOnly(traces.get(0));
      }
    } finally {
      threads.shutdownNow();
    }
  }
}
