package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Slow, since each command starts a JVM that simulates the whole Paxos node. */
@Tag("linux")
class ReplayProgramTests {
  @TempDir private Path store;

  @BeforeAll
  static void requireJdk() {
    Needs.jdk25(SimulatorJvm::find);
  }

  @Test
  @Tag("nightly")
  void a_trap_is_refused_on_real_nodes_if_the_simulation_passes() throws Exception {
    Path scenario = store.resolve("passes.scenario");
    Files.writeString(
        scenario,
        """
        target paxos simulate="program"
        nodes 3
        clients 3
        before n1 fsync "*" #1: kill n1
        write n2
        """);

    Result result = run("replay " + scenario + " --on local");

    assertThat(result.err()).contains("since the simulation has no failure to confirm");
    assertThat(result.exitCode()).isEqualTo(254);
  }

  @Tag("nightly")
  @Test
  void the_recorded_faults_of_real_nodes_reach_the_worker() throws Exception {
    Result first =
        run(
            "test --on sim --set simulate=program --nodes 3 --rate 20 --time-limit 3s --seed 1"
                + " --nemesis kill:one@1s+1s");
    assertThat(first.exitCode()).as(first.err()).isZero();
    // As if real nodes had run it, and its plan alone gave no fault.
    Path plan = store.resolve("register/latest/trial.json").toRealPath();
    Files.writeString(
        plan,
        Files.readString(plan)
            .replace("\"sim\"", "\"local\"")
            .replaceFirst("\"environmentSettings\"[^}]*},", "")
            .replace("kill:one@1s+1s", "none"));

    Result again = run("replay " + plan + " --on sim");

    assertThat(again.exitCode()).as(again.err()).isZero();
    assertThat(again.out())
        .contains("nodes on sim", "nemesis none")
        .containsPattern("running.*kill");
  }

  private Result run(String command) {
    return Result.of((command + " --store " + store).split(" "));
  }
}
