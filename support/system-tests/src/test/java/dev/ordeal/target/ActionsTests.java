package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.UpgradableTarget;
import dev.ordeal.history.EventType;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Upgrades, maintenance and changes of members of real systems. */
class ActionsTests {
  /** etcd with a command that says yes, and changes no members. */
  private static final String NO_CHANGE =
      """
      built-in: etcd
      node:
        peer-ports: [2380]
        command: [etcd, '--name=${node}', '--data-dir=${data}/etcd', '--initial-cluster=${nodes:%=http://%:2380}',
          '--listen-client-urls=http://${host}:${port}', '--advertise-client-urls=http://${host}:${port}',
          '--listen-peer-urls=http://${host}:2380', '--initial-advertise-peer-urls=http://${node}:2380']
      members:
        change: {command: [test, -n, '${members}']}
        join: [--initial-cluster-state=existing]
        start-first: false
      """;

  private static SimulatedTrial run(String target, String steps) throws Exception {
    String text = "target " + target + "\nnodes 3\nseed 1\nwrite n1\n" + steps.replace(", ", "\n");
    Scenario scenario = ScenarioReader.read(text, Registry.load(), new SimEnvironment());
    Needs.check(
        Prerequisite.SERVERS,
        EnvironmentException.class,
        () -> new SimEnvironment().check(scenario.plan().target()));
    try (TrialSimulator simulator = new TrialSimulator()) {
      return ScenarioTrial.run(scenario, simulator);
    }
  }

  private static void assertValid(SimulatedTrial run) {
    assertThat(run.verdict().status()).as(run.verdict().reason()).isEqualTo(Verdict.Status.VALID);
  }

  /** Returns each action with how it ended. */
  private static List<String> actions(SimulatedTrial run) {
    return run.history().events().stream()
        .filter(
            event -> event.type() == EventType.INFO && event.operation().f().equals("start-action"))
        .map(event -> (Map<?, ?>) event.operation().value())
        .map(value -> value.get("what") + " " + ((Map<?, ?>) value.get("evidence")).get("status"))
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3.9.7  | 3.8.4  | upgrade  | must be a later release
          3.9.7  | newest | upgrade  | must be a later release
          3.4.12 | 3.9.7  | upgrade  | upgrade to 3.5 first
          3.6.3  | 3.9.7  | upgrade  | upgrade to 3.8 first
          3.8.4  | 3.9.7  | rollback | no way back
          3.9.7  | none   | upgrade  | set upgrade-to
          3.9.7  | none   | members  | set reconfig=true
          3.4.12 | none   | members  | no way to change them
          3.9.7  | none   | compact  | lacks the action 'compact'
          3.9.7  | none   | snapshot | set admin=true for monitor, snapshot
          """)
  void zookeeper_refuses_what_it_does_not_support(
      String from, String to, String action, String why) {
    Target target =
        Registry.load().target("zookeeper").with(Map.of("version", from, "upgrade-to", to));
    TrialPlan plan =
        Trial.named("t")
            .target(target)
            .on(new SimEnvironment())
            .nemesis("walk,action:" + action)
            .plan();

    assertThat(Trial.refusal(plan).orElseThrow()).contains(why);
  }

  @Test
  @Tag("systems")
  void a_scenario_without_the_setting_that_its_steps_need_does_not_run() {
    assertThatThrownBy(() -> run("zookeeper", "replace n1"))
        .hasMessageContaining("set reconfig=true");
  }

  @Test
  @Tag("systems")
  @Tag("nightly")
  void a_node_joins_an_upgraded_cluster_in_the_new_version() throws Exception {
    SimulatedTrial run =
        run(
            "zookeeper version=\"3.9.4\" upgrade-to=\"3.9.7\" reconfig=true",
            "remove n1, upgrade n2 n3, write n2, add n1");

    assertValid(run);
    assertThat(actions(run)).containsSubsequence("upgrade: n1 installed", "add: n1 installed");
  }

  @Test
  @Tag("systems")
  @Tag("nightly")
  void jgroups_raft_refuses_an_upgrade_to_another_minor_version_of_jgroups() {
    Target target =
        Registry.load()
            .target("jgroups-raft")
            .with(Map.of("version", "1.0.13.Final", "upgrade-to", "1.1.4.Final"));

    assertThat(((UpgradableTarget) target).upgradeRefusal().orElseThrow())
        .contains("JGroups 5.3.4.Final and 5.4.11.Final");
  }

  /** The new node is cut off while it starts, and until the last step is over. */
  @ParameterizedTest
  @Tag("systems")
  @Tag("nightly")
  @CsvSource({"zookeeper reconfig=true observe-first", "microraft timeout=2 catch-up"})
  void a_new_member_can_be_made_to_catch_up_before_it_votes(String setting) throws Exception {
    String steps = "remove n1, write n2, after n1 log \"*\" #1: cut n1, add n1, add n1";
    SimulatedTrial run = run(setting + "=true", steps);

    assertValid(run);
    assertThat(actions(run)).containsSubsequence("add: n1 unobserved", "add: n1 installed");
    assertThat(actions(run(setting + "=false", steps))).doesNotContain("add: n1 unobserved");
  }

  @ParameterizedTest
  @Tag("systems")
  @Tag("nightly")
  @CsvSource({"microraft timeout=2", "ratis", "sofa-jraft"})
  void two_removals_overlap_and_both_nodes_join_again(String target) throws Exception {
    SimulatedTrial run = run(target, "send remove n3 n2");

    assertValid(run);
    assertThat(run.history().events())
        .filteredOn(event -> event.operation().f().equals("start-action"))
        .map(event -> event.type())
        .startsWith(EventType.INVOKE, EventType.INVOKE);
    assertThat(actions(run))
        .containsSubsequence(
            "remove: n2 installed",
            "erase: n3 installed",
            "add: n3 installed",
            "erase: n2 installed",
            "add: n2 installed");
  }

  /** Without n2, the first members have a majority and the next ones have none. */
  @Test
  @Tag("systems")
  void a_removal_with_an_unknown_outcome_empties_no_disk_and_owes_no_answer() throws Exception {
    SimulatedTrial run =
        run("microraft timeout=2", "kill n2, write n1 n3, replace n3, write n1 n3");

    assertValid(run);
    assertThat(actions(run).stream().distinct())
        .containsExactly(
            "remove: n3 unobserved",
            "remove: n3 installed",
            "erase: n3 installed",
            "add: n3 installed");
  }

  @Test
  @Tag("systems")
  @Tag("nightly")
  void a_step_that_is_no_legal_use_does_nothing_and_leaves_no_verdict() throws Exception {
    SimulatedTrial run = run("microraft timeout=2", "remove n1, back n1, replace n2, write n2");

    assertThat(run.verdict().reason()).contains("n2 was not removed");
    assertThat(actions(run)).noneMatch(action -> action.contains("n2"));
  }

  @ParameterizedTest
  @Tag("systems")
  @Tag("nightly")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          zookeeper version="3.9.4" upgrade-to="3.9.7" reconfig=true | upgrade n1, write n1, upgrade n2, write n2, rollback n2
          etcd         | maintain compact n1, maintain defragment n2, maintain transfer-leadership n1
          microraft    | maintain snapshot n1, maintain transfer-leadership n2
          ratis version="3.2.1" upgrade-to="3.3.0" | maintain snapshot n1, maintain transfer-leadership n2, upgrade n3
          microraft version="0.7" upgrade-to="0.9" catch-up=true | upgrade n1, write n1, upgrade n2
          zookeeper version="3.8.4" upgrade-to="3.9.7" reconfig=true observe-first=true admin=true | replace n1, upgrade n1, write n1, maintain monitor n1
          sofa-jraft version="1.4.0" upgrade-to="1.4.1" | maintain snapshot n1, maintain transfer-leadership n2, upgrade n3
          jgroups-raft version="1.1.3.Final" upgrade-to="1.1.4.Final" | maintain snapshot n1, upgrade n1, write n1, upgrade n2, write n2, rollback n2
          """)
  void the_data_outlives_all_first_members(String target, String steps) throws Exception {
    SimulatedTrial run = run(target, steps + ", write n2, replace n1 n2 n3, kill n1, write n2 n3");

    assertValid(run);
    assertThat(actions(run))
        .contains("erase: n1 installed", "erase: n2 installed", "erase: n3 installed");
  }

  @Test
  @Tag("systems")
  @Tag("nightly")
  void etcd_fails_if_a_member_loses_its_disk_without_having_been_removed(@TempDir Path folder)
      throws Exception {
    Path file = Files.writeString(folder.resolve("t.yml"), NO_CHANGE);

    assertThat(Failure.of(run(file.toString(), "replace n1 n2")).orElseThrow().words())
        .contains("raft log corrupted, truncated, or lost");
  }

  @ParameterizedTest
  @Tag("systems")
  @Tag("nightly")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          redis    | workload set, maintain snapshot n1, maintain rewrite-log n1
          postgres | maintain checkpoint n2, maintain vacuum n1
          nats     | maintain step-down n1
          zookeeper admin=true | maintain monitor n1, maintain snapshot n2, maintain snapshot n2, kill n2
          zookeeper admin=true version="3.4.11" | maintain monitor n1
          zookeeper admin=true version="3.10.0" | maintain snapshot n1
          kafka    | workload set, maintain elect-preferred n1
          """)
  void the_tasks_of_other_systems_succeed(String target, String steps) throws Exception {
    SimulatedTrial run = run(target, steps + ", write n1");

    assertValid(run);
    assertThat(actions(run)).isNotEmpty().allMatch(action -> action.endsWith(" installed"));
  }
}
