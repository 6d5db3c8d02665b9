package org.example.follower;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.confirm.Confirming;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.confirmed.Confirmation;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.example.follower.CopyingServer.Flaw;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("java")
@Tag("nightly")
class ReplicaCheckTests {
  private static final String FILE =
      """
      port: 7000
      http:
        read: {request: 'GET /read/${key}'}
        read-local: {request: 'GET /local/%s'}
        write: {request: 'GET /write/${key}/${value}'}
      node:
        peer-ports: [7001]
        command: [java, -cp, '%s', org.example.follower.CopyingServer, '${node}', '${host}', '${port}', %d, %s]
      %s
      """;

  @TempDir private Path folder;

  private SimulatedTrial run(TrialSimulator simulator, String key, int staleSeconds)
      throws Exception {
    return ScenarioTrial.run(scenario(key, staleSeconds), simulator);
  }

  private Scenario scenario(String key, int staleSeconds) throws Exception {
    return scenario(key, staleSeconds, Flaw.NONE, "");
  }

  private Scenario ofOneLog(Flaw flaw) throws Exception {
    return scenario("${key}", 0, flaw, "one-log: true");
  }

  private Scenario scenario(String key, int staleSeconds, Flaw flaw, String promise)
      throws Exception {
    Path file =
        Files.writeString(
            Files.createTempFile(folder, "target", ".yml"),
            FILE.formatted(
                key, Path.of("target/test-classes").toAbsolutePath(), staleSeconds, flaw, promise));
    String text = "target " + file + "\nnodes 3\nkill n2\nwrite n1\nback n2";
    return ScenarioReader.read(text, Registry.load(), new SimEnvironment());
  }

  @Test
  void only_a_copy_that_never_gets_a_write_is_left_behind() throws Exception {
    Needs.jdk25(SimulatorJvm::find);
    try (TrialSimulator simulator = new TrialSimulator()) {
      SimulatedTrial prompt = run(simulator, "${key}", 0);
      SimulatedTrial late = run(simulator, "${key}", 400);
      SimulatedTrial never = run(simulator, "${key}", 9_999);
      Verdict mistaken = run(simulator, "other", 0).verdict();

      assertThat(prompt.verdict().status())
          .as(prompt.verdict().reason())
          .isEqualTo(Verdict.Status.VALID);
      assertThat(late.verdict().status()).isEqualTo(Verdict.Status.VALID);
      assertThat(late.course().lateRecoveries()).singleElement().asString().contains("n2");
      assertThat(Failure.of(never).map(Failure::kind)).contains("left-behind");
      assertThat(never.verdict().reason()).contains(": n2 ran and was connected, but its own copy");
      assertThat(mistaken.status()).isEqualTo(Verdict.Status.UNKNOWN);
      assertThat(mistaken.reason()).contains("at no node");
    }
  }

  @Test
  void only_a_lasting_difference_between_copies_of_one_log_is_a_failure() throws Exception {
    Needs.jdk25(SimulatorJvm::find);
    try (TrialSimulator simulator = new TrialSimulator()) {
      SimulatedTrial gap = ScenarioTrial.run(ofOneLog(Flaw.GAP), simulator);
      SimulatedTrial unpromised = ScenarioTrial.run(scenario("${key}", 0, Flaw.GAP, ""), simulator);
      Verdict late = ScenarioTrial.run(ofOneLog(Flaw.LATE_WRITE), simulator).verdict();
      Verdict unreadable = ScenarioTrial.run(ofOneLog(Flaw.UNREADABLE), simulator).verdict();

      assertThat(Failure.of(gap).map(Failure::kind)).contains("copies-differ");
      assertThat(gap.verdict().reason()).contains("n1 n3 had ", "; n2 had no value");
      assertThat(unpromised.verdict().status()).isEqualTo(Verdict.Status.VALID);
      assertThat(unpromised.course().warnings())
          .singleElement()
          .asString()
          .contains("n2 had no value", "one-log: true");
      assertThat(late.status()).as(late.reason()).isEqualTo(Verdict.Status.VALID);
      assertThat(unreadable.status()).isEqualTo(Verdict.Status.UNKNOWN);
      assertThat(unreadable.reason()).contains("whether all copies are equal", "failed at n2");
    }
  }

  @Test
  void real_processes_confirm_a_stale_copy() throws Exception {
    assertConfirmed(scenario("${key}", 9_999));
  }

  @Test
  void real_processes_confirm_different_copies() throws Exception {
    assertConfirmed(ofOneLog(Flaw.GAP));
  }

  private void assertConfirmed(Scenario scenario) throws Exception {
    Needs.jdk25(SimulatorJvm::find);
    Registry registry = Registry.load();
    try (TrialSimulator simulator = new TrialSimulator()) {
      Confirmation.Try tried =
          Confirming.of(scenario, registry.environment("local"), registry.faults(), simulator)
              .orElseThrow()
              .attempt(
                  new RunDirectory(
                      Files.createDirectories(folder.resolve("runs/stale/failure")),
                      "stale",
                      Instant.EPOCH),
                  TrialListener.NONE)
              .outcome();

      assertThat(tried.seen()).as("%s", tried).isTrue();
    }
  }
}
