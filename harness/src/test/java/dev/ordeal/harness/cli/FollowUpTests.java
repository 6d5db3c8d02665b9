package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.confirm.Confirming;
import dev.ordeal.report.confirmed.Confirmation;
import dev.ordeal.report.confirmed.Versions;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.example.fragile.MendedTarget;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Slow, since it starts real nodes and a JVM that simulates. */
@Tag("commands")
class FollowUpTests {
  private static final String EMPTIED =
      """
      nodes 1
      kill n1
      after n1 truncate "st*": kill n1
      back n1
      read n1
      """;

  private final Registry registry = Registry.including(MendedTarget.class.getName());
  private final TrialSimulator simulator = new TrialSimulator();
  private final StringWriter out = new StringWriter();

  @TempDir private Path store;

  @AfterEach
  void endWorker() {
    simulator.close();
  }

  private Path file(String text) throws IOException {
    return Files.writeString(store.resolve("given.scenario"), text);
  }

  private FollowUp followUp(String version) throws Exception {
    Needs.jdk25(SimulatorJvm::find);
    Path file = file("target mended version=\"" + version + "\"\n" + EMPTIED);
    SimulatedFailure failure =
        SimulatedFailure.read(file, Optional.empty(), registry, store, simulator).orElseThrow();
    return new FollowUp(failure, simulator, new PrintWriter(out), false);
  }

  private int confirm(String version, String environment) throws Exception {
    FollowUp followUp = followUp(version);
    Confirming confirming =
        Confirming.of(
                followUp.failure().scenario(),
                registry.environment(environment),
                registry.faults(),
                simulator)
            .orElseThrow();
    return followUp.confirm(confirming, environment, 1, false);
  }

  private Path simulatedRun() {
    return store.resolve("scenario/latest");
  }

  @Test
  void a_kill_lands_at_the_same_event_of_a_real_process() throws Exception {
    assertThat(confirm("2", "local")).isEqualTo(ExitCode.INVALID);

    assertThat(out.toString())
        .contains("n1 exited again at each of 3 starts", "confirmed in 1 of 1 try on local");
    Confirmation.Try only = Confirmation.read(simulatedRun()).orElseThrow().tries().get(0);
    assertThat(only.seen()).isTrue();
    assertThat(simulatedRun().toRealPath().resolve(only.run()).resolve("nodes/n1/node.log"))
        .content(UTF_8)
        .contains("NumberFormatException");
  }

  @Test
  @Tag("nightly")
  void a_kill_lands_at_the_same_event_in_a_container() throws Exception {
    assertThat(confirm("2", "docker")).as(out::toString).isEqualTo(ExitCode.INVALID);
  }

  @Test
  void a_failure_that_real_processes_lack_is_not_seen_and_is_no_pass() throws Exception {
    assertThat(confirm("4", "local")).isEqualTo(ExitCode.UNKNOWN);

    assertThat(out.toString())
        .contains("not seen in 1 try on local; that does not clear the system")
        .doesNotContain("did not come", "valid");
    assertThat(store.resolve("confirm/latest/verdict.json"))
        .content(UTF_8)
        .contains("unknown", "clears nothing");
  }

  @Test
  void the_first_version_that_fails_and_the_first_that_passes_again_are_named() throws Exception {
    assertThat(followUp("2").versions("1,2,3,4,5", 2)).isEqualTo(ExitCode.INVALID);

    assertThat(out.toString()).contains("3 passes: valid with 2 of 2 seeds");
    assertThat(Versions.read(simulatedRun()).orElseThrow().words())
        .isEqualTo(
            "fails from 2, passes again from 3, fails from 4, no later version was seen to pass;"
                + " unknown: 5");
  }

  @Test
  void a_fault_that_only_the_simulation_has_is_named() throws Exception {
    Path file =
        file(
            """
            target paxos
            nodes 3
            at 0s n1 write k 1
            at 1s begin 1 disk {"kind":"truncate","nodes":["n1"]}
            at 2s end 1
            """);

    Result result = run("replay " + file + " --on local");

    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_ARGUMENTS);
    assertThat(result.err()).contains("cannot be tried on local: it has no fault disk:truncate");
    assertThat(Confirmation.read(simulatedRun()).orElseThrow().obstacles()).hasSize(1);
  }

  @Test
  void a_scenario_that_does_not_fail_runs_once_and_says_so() throws Exception {
    Result result =
        run("replay " + file("target paxos\nnodes 1\nat 0s n1 write k 1") + " --on local");

    assertThat(result.exitCode()).as(result.err()).isZero();
    assertThat(result.out()).contains("clears nothing: the simulation has no failure to confirm");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --on local --tries 0          | --tries and --seeds must be at least 1
          --versions 1..2 --on local    | --versions cannot be combined with --on
          --versions 1..2               | --versions needs a target with the setting version
          """)
  void bad_arguments_get_one_line(String arguments, String line) throws Exception {
    Result result = run("replay " + file("target paxos\nkill n1") + " " + arguments);

    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_ARGUMENTS);
    assertThat(result.err()).contains(line).hasLineCount(1);
  }

  private Result run(String command) {
    return Result.of((command + " --store " + store).split(" ", -1));
  }
}
