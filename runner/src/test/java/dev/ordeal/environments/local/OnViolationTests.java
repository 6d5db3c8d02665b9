package dev.ordeal.environments.local;

import static dev.ordeal.harness.Environments.local;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Checker;
import dev.ordeal.check.Findings;
import dev.ordeal.check.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Generators;
import dev.ordeal.workload.Workload;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class OnViolationTests {
  private static final Checker NEVER_CONTENT =
      new Checker() {
        @Override
        public String name() {
          return "never-content";
        }

        @Override
        public boolean judgesBeginnings() {
          return true;
        }

        @Override
        public Verdict check(History history, Budget budget) {
          return new Verdict.Invalid("Wrong.", Findings.NONE, null, null);
        }
      };

  @TempDir private Path store;

  @Test
  void a_trial_stops_at_a_wrong_answer_while_its_nodes_still_run() throws Exception {
    Workload gets =
        new Workload(
            "gets",
            Set.of("get"),
            Generators.repeat(random -> new Operation("get", "k", null), 1),
            Generators.each(List.of()),
            NEVER_CONTENT);
    List<String> seen = new ArrayList<>();

    TrialResult result =
        Trial.run(
            Trial.named("stops")
                .target(new TinyTarget())
                .on(local())
                .nodes(2)
                .workload(seed -> gets)
                .nemesis("none")
                .timeLimit(Duration.ofHours(1))
                .store(store)
                .plan(),
            (reason, access) -> {
              seen.add(reason);
              access.forEach(node -> seen.add(node + " " + runs(node)));
            },
            TrialListener.NONE);

    assertThat(result.verdict().status()).isEqualTo(Verdict.Status.INVALID);
    assertThat(result.remarks())
        .contains("stopped at the first wrong answer, with all faults in force");
    assertThat(seen).hasSize(3).first().isEqualTo("Wrong.");
    assertThat(seen.get(2))
        .matches("n2: process \\d+ runs; files in /.*/n2; client at .*:7311 true");
    assertThat(runs(seen.get(2))).isFalse();
  }

  private static boolean runs(String access) {
    return Files.exists(Path.of("/proc", access.replaceAll(".*process (\\d+) .*", "$1")));
  }
}
