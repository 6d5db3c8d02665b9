package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.Shrinker;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.Explorer;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.search.explorer.Finding;
import dev.ordeal.workload.RegisterWorkload;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("search")
class ExploreOutputTests {
  private static final ExplorationSpace SPACE =
      ExplorationSpace.of(
          new PaxosTarget().planted("M09"), new RegisterWorkload(), Faults.BUILT_IN, "all");

  @AutoClose private final TrialSimulator simulator = new TrialSimulator();
  @TempDir private Path store;

  @Test
  void says_how_to_go_on_only_if_shrinking_stopped_early() throws Exception {
    Explorer.Bounds bounds = new Explorer.Bounds(1, 1_000, Duration.ofHours(1), 1, 1);
    Finding finding = Explorer.run(SPACE, bounds, each -> {}).findings().get(0);

    assertThat(printedAfterShrinking(finding, 2))
        .containsPattern(
            "shrinking stopped early.* explain --shrink --time-limit 15m .*/shrunk.scenario\\R");
    assertThat(printedAfterShrinking(finding, Shrinker.Limits.RUNS))
        .contains("shrunk: ")
        .doesNotContain("stopped early");
  }

  private String printedAfterShrinking(Finding finding, int runs) throws Exception {
    FailureStore.Kept kept =
        new FailureStore(SPACE, store, runs).keep(finding, () -> false, simulator);
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, /* autoFlush= */ true);
    try (ExploreOutput output = new ExploreOutput(out, out, /* silent= */ false, plan -> {})) {
      output.shrunk(finding, kept, SPACE, "");
    }
    return text.toString();
  }
}
