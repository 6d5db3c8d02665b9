package dev.ordeal.runner.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.history.Event;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.util.Map;
import java.util.Optional;
import org.example.fragile.FragileTarget;
import org.example.standby.StandbyTarget;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults at events of Java programs, and the ways in which such programs stop for good. */
@Tag("search")
class StandstillTests {
  private static final TrialSimulator SIMULATOR = new TrialSimulator();

  @BeforeAll
  static void requireJdk() {
    Needs.jdk25(SimulatorJvm::find);
  }

  @AfterAll
  static void endWorker() {
    SIMULATOR.close();
  }

  private static SimulatedTrial run(String... lines) throws Exception {
    Registry registry = Registry.including(FragileTarget.class.getName());
    String text = "target fragile\nnodes 3\n" + String.join("\n", lines);
    return ScenarioTrial.run(ScenarioReader.read(text, registry, new SimEnvironment()), SIMULATOR);
  }

  private static SimulatedTrial standby(String settings, String... lines) throws Exception {
    Registry registry = Registry.including(StandbyTarget.class.getName());
    String text = "target standby " + settings + "\nnodes 3\n" + String.join("\n", lines);
    return ScenarioTrial.run(ScenarioReader.read(text, registry, new SimEnvironment()), SIMULATOR);
  }

  private static Failure failure(String... lines) throws Exception {
    return Failure.of(run(lines)).orElseThrow();
  }

  @Test
  void a_node_that_is_killed_just_after_it_has_emptied_its_file_cannot_start() throws Exception {
    Failure failure =
        failure("kill n1", "after n1 truncate \"st*\": kill n1", "back n1", "read n1");

    assertThat(failure.kind()).isEqualTo("cannot-start");
    assertThat(failure.words())
        .contains("n1 exited again", "cannot read n1/data/starts", "NumberFormatException");
  }

  @Test
  void a_kill_just_before_that_does_no_harm() throws Exception {
    SimulatedTrial run =
        run("kill n1", "before n1 truncate \"st*\": kill n1", "back n1", "read n1");

    assertThat(run.verdict().status()).isEqualTo(Verdict.Status.VALID);
    assertThat(run.course().struckKinds()).containsExactly("before truncate \"st*\"");
  }

  @Test
  void a_node_whose_disk_fills_just_then_cannot_start() throws Exception {
    Failure failure =
        failure(
            "kill n1", "after n1 truncate \"st*\": fill-disk n1", "back n1", "read n1", "wait 1s");

    assertThat(failure.kind()).isEqualTo("cannot-start");
    assertThat(failure.words()).contains("NumberFormatException");
  }

  @Test
  void paused_clients_get_no_answer_in_time_and_go_on_afterwards() throws Exception {
    SimulatedTrial run = run("send write n1", "pause-clients 60s", "write n1");

    assertThat(run.verdict().status()).isEqualTo(Verdict.Status.VALID);
    assertThat(run.history().events())
        .filteredOn(event -> "time-out".equals(event.error()))
        .hasSize(1);
  }

  @Test
  void an_event_that_never_comes_is_no_pass() throws Exception {
    Verdict verdict = run("kill n1", "after n1 truncate #2: kill n1", "back n1").verdict();

    assertThat(verdict.status()).isEqualTo(Verdict.Status.UNKNOWN);
    assertThat(verdict.reason())
        .startsWith(
            "The fault of 'after n1 truncate \"*\" #2: kill n1' was never injected: n1 had 1");
  }

  @Test
  void a_node_that_runs_but_never_serves_again_is_left_behind() throws Exception {
    Failure failure = failure("kill n2", "back n2", "read n2", "kill n2");

    assertThat(failure.kind()).isEqualTo("left-behind");
    assertThat(failure.words()).contains("n2 ran and was connected, but did not serve for 1800 s");
  }

  @Test
  void a_majority_must_answer_but_a_minority_need_not() throws Exception {
    String twice = "world survives=\"minority\"\nkill n1 n2\nback n1 n2\nread n1 n2\nkill n1 n2 n3";

    assertThat(failure(twice, "back n1 n2", "write n1 n2").words())
        .contains("(no-answer)", "n1 n2 ran and were connected, but served no write");
    assertThat(run("kill n1 n2 n3", "write n1", "read n2").verdict().status())
        .isEqualTo(Verdict.Status.VALID);
  }

  @Test
  void a_trial_by_the_clock_is_invalid_too_if_a_node_never_returns() throws Exception {
    Failure failure =
        failure(
            "at 0s n1 write k 1",
            "at 1s begin 1 kill n2",
            "at 2s end 1",
            "at 3s begin 2 kill n2",
            "at 4s end 2");

    assertThat(failure.kind()).isEqualTo("left-behind");
  }

  @Test
  void our_node_survives_a_power_failure_after_it_has_recovered_from_a_failed_fsync()
      throws Exception {
    String text =
        """
        target paxos simulate="program"
        nodes 3
        fail-fsync n1
        write n2
        wait 1s
        back n1
        read n1
        power n1
        back n1
        read n1
        """;
    Scenario scenario = ScenarioReader.read(text, Registry.load(), new SimEnvironment());

    SimulatedTrial run = ScenarioTrial.run(scenario, SIMULATOR.keepingClasses());

    assertThat(run.verdict().status()).isEqualTo(Verdict.Status.VALID);
  }

  @Test
  void the_steps_of_a_walk_with_faults_at_events_repeat_it_exactly() throws Exception {
    TrialSimulator quick = SIMULATOR.keepingClasses();
    int struck = 0;
    for (long seed = 1; seed <= 4; seed++) {
      TrialPlan plan =
          Trial.named("walk")
              .target(new PaxosTarget().with(Map.of("simulate", "program")))
              .on(new SimEnvironment())
              .nodes(3)
              .nemesis("walk:6,kill,power,partition,pause,disk:slow,delay,disk:full,disk:eio")
              .seed(seed)
              .plan();

      SimulatedTrial walked = quick.run(plan);
      Scenario steps = Scenario.ofWalk(plan, walked.course(), Optional.empty());

      assertThat(walked.verdict().status()).isEqualTo(Verdict.Status.VALID);
      assertThat(ScenarioTrial.run(steps, quick).trace()).isEqualTo(walked.trace());
      struck += walked.course().struckKinds().size();
    }
    assertThat(struck).isPositive();
  }

  @ParameterizedTest
  @ValueSource(strings = {"fail-fsync n1", "cut n1"})
  void a_cluster_has_not_stopped_while_a_node_that_counts_as_out_serves(String fault)
      throws Exception {
    SimulatedTrial run = standby("takeover=false", "kill n3", "back n3", fault, "write n2 n3");
    assertThat(run.verdict().status()).isEqualTo(Verdict.Status.VALID);
  }

  @ParameterizedTest
  @ValueSource(strings = {"kill n1 n2 n3", "at 0s n1 write k 1\nat 1s begin 1 kill n2"})
  void a_late_recovery_is_reported_with_its_time_and_is_no_failure(String lines) throws Exception {
    SimulatedTrial run = standby("restart=1710", "world serving=\"leader\"", lines);
    assertThat(run.verdict().status()).isEqualTo(Verdict.Status.VALID);
    assertThat(run.course().lateRecoveries())
        .singleElement()
        .asString()
        .containsPattern("after 1[67]\\d\\d s");
  }

  @Test
  void a_stall_that_breaks_no_promise_is_listed_with_the_line_that_would_promise_it()
      throws Exception {
    SimulatedTrial run = standby("takeover=false", "kill n1", "write n2");

    assertThat(run.verdict().status()).isEqualTo(Verdict.Status.VALID);
    assertThat(run.course().warnings())
        .singleElement()
        .asString()
        .startsWith("n2 n3 were a majority, but served no write for 20 s.")
        .endsWith("servesWithMajority() { return true; }");
  }

  @ParameterizedTest
  @CsvSource({
    "true, kill n1",
    "true, kill n2; back n2; write n2; wait 6s; kill n1",
    "false, kill n2; back n2; write n2; kill n1",
    "false, kill n2; back n2; wait 6s; kill n1",
    "false, kill n2; kill n1; back n2; wait 6s"
  })
  void one_loss_must_be_survived_only_from_a_cluster_that_has_recovered(boolean fails, String steps)
      throws Exception {
    String world = "world survives=\"one\" serving=\"leader\" onStall=\"fail\" patience=\"30s\"";

    SimulatedTrial run = standby("takeover=false", world, steps.replace("; ", "\n"), "write n2");

    assertThat(Failure.of(run).map(Failure::kind))
        .isEqualTo(Optional.of("no-answer").filter(any -> fails));
    assertThat(run.course().warnings()).hasSize(fails ? 0 : 1);
  }

  @Test
  void a_system_that_survives_no_loss_must_answer_only_while_all_nodes_run() throws Exception {
    assertThat(
            Failure.of(
                    standby("takeover=false", "world survives=\"minority\"", "kill n1", "write n2"))
                .map(Failure::kind))
        .contains("no-answer");
    assertThat(
            standby("takeover=false", "world survives=\"nothing\"", "kill n1", "write n2")
                .verdict()
                .status())
        .isEqualTo(Verdict.Status.VALID);
  }

  @Test
  void queues_are_drained_at_the_node_that_serves() throws Exception {
    SimulatedTrial run = standby("", "workload queue keys=1", "kill n1", "write n2\n".repeat(60));
    assertThat(run.verdict().reason()).startsWith("No element lost").endsWith("all dequeued.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "reset n1 | reset",
        "wipe n2 for 1s | wipe",
        "kill n1 for 1s | kill",
        "clock {\"kind\":\"jump\",\"nodes\":[\"n1\"],\"nanos\":2000000000,\"ratePerMillion\":0} | clock"
      })
  void any_fault_can_land_at_an_event(String fault, String family) throws Exception {
    SimulatedTrial run = run("before n1 send: " + fault, "write n1");

    assertThat(run.verdict().status()).as(run.verdict().reason()).isEqualTo(Verdict.Status.VALID);
    assertThat(run.history().events())
        .map(event -> event.operation().f())
        .contains("start-" + family, "stop-" + family);
    assertThat(run("kill n3", "before n1 rename: " + fault).verdict().reason())
        .contains("was never injected");
  }

  @Test
  void each_named_node_is_asked_although_only_the_leader_should_serve() throws Exception {
    SimulatedTrial run = standby("hot=true", "world serving=\"leader\"", "read n1 n2");

    assertThat(run.history().events()).extracting(Event::node).contains("n2");
  }
}
