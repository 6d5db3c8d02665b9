package dev.ordeal.runner.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Heal;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.registry.Registry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioTests {
  private static final String HEAD =
      "target paxos partitions=1\nnodes 3\nclients 6\nseed 7\nuntil 2s\n";

  private static Scenario read(String text) throws ScenarioException {
    return ScenarioReader.read(text, Registry.load(), new SimEnvironment());
  }

  private static TrialPlan plan(long seed) {
    return Trial.named("register")
        .target(new PaxosTarget().with(Map.of("partitions", 2)))
        .on(new SimEnvironment().with(Map.of("loss", 5_000)))
        .nemesis("partition,kill,pause")
        .timeLimit(Duration.ofSeconds(10))
        .seed(seed)
        .plan();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void a_recorded_trial_runs_again_event_by_event(long seed) throws Exception {
    SimulatedTrial first = SimulatedTrial.of(plan(seed));

    Scenario written = Scenario.of(plan(seed), first.history(), Optional.empty());
    SimulatedTrial again = SimulatedTrial.of(written.plan(), written.script());

    assertThat(written.injections()).isNotEmpty();
    assertThat(again.history()).isEqualTo(first.history());
    assertThat(again.trace()).isEqualTo(first.trace());
  }

  @Test
  void the_text_keeps_a_write_of_null_and_the_order_of_a_client() throws ScenarioException {
    Scenario given = read(HEAD + "at 1s n1 write k0 null\nat 0.5s n1 read k0\n");

    assertThat(read(ScenarioText.of(given, List.of())).operations()).isEqualTo(given.operations());
  }

  @Test
  void a_strike_can_spare_a_node_but_not_its_last() throws ScenarioException {
    Scenario all =
        read(
            HEAD
                + "at 0s begin 1 kill n1 n2 n3\n"
                + "at 0s begin 2 pause n2\n"
                + "at 1s begin 3 partition n1 deaf to n2 n3; n2 deaf to n1\n");

    assertThat(ScenarioText.of(SmallerCluster.withoutVictim(all, 1, "n2"), List.of()))
        .contains("at 0s: kill n1 n3\n")
        .contains("at 0s: pause n2\n");
    assertThat(SmallerCluster.withoutVictim(all, 2, "n2").injections()).isEqualTo(all.injections());
    assertThat(ScenarioText.of(SmallerCluster.withoutVictim(all, 3, "n2"), List.of()))
        .contains("at 1s: partition n1 deaf to n3\n");
  }

  @Test
  void a_partition_may_name_a_node_twice() throws ScenarioException {
    Scenario scenario =
        read(HEAD + "at 1s begin 1 partition n1 deaf to n2; n2 deaf to n1; n1 deaf to n3\n");

    assertThat(ScenarioText.of(scenario, List.of()))
        .contains("partition n1 deaf to n2 n3; n2 deaf to n1\n");
  }

  @Test
  void a_disk_fault_needs_only_what_its_kind_needs() throws ScenarioException {
    Scenario slow = read(HEAD + "at 1s begin 1 disk {\"kind\":\"slow\",\"nodes\":[\"n1\"]}\n");

    assertThat(slow.plan().nemesis().faults())
        .flatExtracting(Fault::needs)
        .containsExactly(Capability.DISK_SLOW);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void a_core_that_was_healed_is_written_down(long seed) throws Exception {
    TrialPlan plan = plan(seed).change().heal(Heal.CORE).timeLimit(Duration.ofSeconds(5)).plan();
    SimulatedTrial first = SimulatedTrial.of(plan);

    Scenario written = Scenario.of(plan, first.history(), Optional.empty());
    String text = ScenarioText.of(written, List.of());
    Scenario read = read(text);

    assertThat(text).containsPattern("\\nheal n\\d:[a-z]+");
    assertThat(read.plan().heal()).isEqualTo(written.plan().heal());
    assertThat(SimulatedTrial.of(read.plan(), read.script()).trace()).isEqualTo(first.trace());
  }

  @ParameterizedTest
  @ValueSource(longs = {4, 5})
  void its_text_holds_all_of_it(long seed) throws Exception {
    SimulatedTrial first = SimulatedTrial.of(plan(seed));
    Scenario written = Scenario.of(plan(seed), first.history(), Optional.of("I01"));

    String text = ScenarioText.of(written, List.of("a title"));
    Scenario read = read(text);

    assertThat(ScenarioText.of(read, List.of("a title"))).isEqualTo(text);
    assertThat(read.operations()).isEqualTo(written.operations());
    assertThat(read.plan().environment().settings()).isEqualTo(plan(seed).environment().settings());
    assertThat(read.plan().target().settings().changes())
        .isEqualTo(plan(seed).target().settings().changes());
    assertThat(SimulatedTrial.of(read.plan(), read.script()).trace()).isEqualTo(first.trace());
  }

  /** Otherwise a failure of such a trial could not be shrunk. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void a_series_of_restarts_that_returns_to_a_killed_node_can_be_read(int nodes) throws Exception {
    TrialPlan plan =
        Trial.named("restarts")
            .target(new PaxosTarget())
            .on(new SimEnvironment())
            .nodes(nodes)
            .nemesis("restarts")
            .interval(Duration.ofMillis(500))
            .rate(5)
            .timeLimit(Duration.ofSeconds(60))
            .seed(1)
            .plan();
    SimulatedTrial first = SimulatedTrial.of(plan);

    Scenario read =
        read(ScenarioText.of(Scenario.of(plan, first.history(), Optional.empty()), List.of()));

    assertThat(SimulatedTrial.of(read.plan(), read.script()).trace()).isEqualTo(first.trace());
  }

  @Test
  void a_wiped_node_is_not_blamed_for_its_data_after_a_start_that_failed() throws Exception {
    Scenario scenario =
        read(
            HEAD
                + "at 0.5s begin 1 wipe n3\n"
                + "at 0.6s begin 2 disk {\"kind\":\"full\",\"nodes\":[\"n3\"]}\n"
                + "at 1s end 1\n"
                + "at 1.5s end 2\n");

    assertThat(SimulatedTrial.of(scenario.plan(), scenario.script()).violations()).isEmpty();
  }

  @Test
  void what_a_person_writes_is_what_happens() throws ScenarioException, TrialException {
    Scenario scenario =
        read(
            HEAD
                + "\n# three things happen\n"
                + "at 0.5s n1 write k0 1\n"
                + "at 0.6s begin 1 partition n1 deaf to n2 n3; n2 deaf to n1; n3 deaf to n1\n"
                + "at 0.7s n1#1 cas k0 [1,2]\n"
                + "at 1s end 1\n");

    SimulatedTrial run = SimulatedTrial.of(scenario.plan(), scenario.script());

    assertThat(run.history().events().stream().filter(each -> !each.isNemesis()).limit(1))
        .allSatisfy(each -> {
          assertThat(each.time()).isEqualTo(500_000_000L);
          assertThat(each.node()).isEqualTo("n1");
          assertThat(each.operation().f()).isEqualTo("write");
        });
    assertThat(run.history().events().stream().filter(each -> each.process() == 3).limit(1))
        .allSatisfy(each -> assertThat(each.node()).isEqualTo("n1"))
        .hasSize(1);
    assertThat(run.history().events().stream().map(each -> each.operation().f()))
        .contains("start-partition", "stop-partition", "cas", "read");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "at 0.5 n1 read k0 ! line 6: expected a time in seconds such as 0.512s, found '0.5'",
        "at 1s n9 read k0 ! line 6: unknown client 'n9': there are 6 clients on n1 n2 n3",
        "at 1s n1#2 read k0 ! line 6: unknown client 'n1#2': there are 6 clients on n1 n2 n3",
        "at 1s begin 1 kil n1 ! line 6: unknown fault 'kil'; did you mean kill?"
            + " (available: partition, kill, pause, delay, loss, duplicate, reorder, corrupt, disk,"
            + " clock, restarts, shutdown, program, power, leave, wipe, reset, action, all, none)",
        "at 1s n1 write k0 x ! line 6: expected a JSON value, found 'x'",
        "at 1s ! line 6: expected an event after 'at 1s'",
        "node 3 ! line 6: unknown word 'node'; did you mean nodes? (available: target,"
            + " stack, workload, world, nodes, heal, until, clients, client-timeout, seed, expect, at, write, delete, read, send, load, run, start, await, watch, fail, interrupt-start, action, refuse, jump-clocks, learn-calls, overlap, drop-call, drop-reply, hold-reply, answer-503, answer-429, kill-caller, keep-failing, drop-push, delay-push, kill, power, vanish, cut, pause, fill-disk, fail-fsync, reset, pause-clients, back, slow-disk, delay, fast, wait, await-election, await-read, upgrade, rollback, restart, move, recreate, fail-dns, kill-container, evict, roll-out, scale-down, remove, add, replace, maintain, before, after)",
        "heal n1:gone ! line 6: heal: unknown kind of fate 'gone': there are dead, paused, cut,"
            + " mute, deaf",
        "heal n1:cut,n2:cut ! line 6: --heal n1:cut,n2:cut: the group on n1 n2 n3 would be left"
            + " without a majority",
        "nodes 3 ! line 6: 'nodes' is given twice",
        "at 1s n1#-1 read k0 ! line 6: expected a client's number, found '-1'",
        "at 1s n1 reed k0 ! line 6: unknown operation 'reed': paxos supports acquire, add, append,"
            + " cas, dec, delete, dequeue, enqueue, eventual-delete, eventual-final-read,"
            + " eventual-read, eventual-write, get, inc, read, release, transfer, txn, write",
        "at 1s n1 read ! line 6: expected a key after 'n1 read'",
        "at 1s n1 cas k0 1 ! line 6: expected 'read KEY', 'delete KEY', 'write KEY VALUE' or"
            + " 'cas KEY [EXPECTED,NEW]', found 'cas k0 1'",
        "at 1s begin 1 kill n9 ! line 6: unknown node 'n9' (available: n1 n2 n3)",
        "at 1s begin 1 kill ! line 6: unknown node '' (available: n1 n2 n3)",
        "at 1s begin 1 partition n1 deaf to n9 ! line 6: unknown node 'n9' (available:"
            + " n1 n2 n3)",
        "world loss=-1 ! line 6: the condition 'loss' must be 0 or more, not -1",
        "world linkNanosMin=2000000 ! line 6: the condition 'linkNanosMin' must be at most"
            + " linkNanosMax, which is 1000000, not 2000000",
        "world loss=1 loss=2 ! line 6: 'loss' is given twice",
        "at 1s end 1 ! line 6: fault 1 cannot end: it is not in force",
      })
  void says_where_a_text_is_wrong(String line, String problem) {
    assertThatThrownBy(() -> read(HEAD + line))
        .isInstanceOf(ScenarioException.class)
        .hasMessage(problem);
  }

  /** The later cut takes the place of the earlier, which would be said to be in force still. */
  @Test
  void no_two_faults_of_one_family_are_in_force_at_once() {
    String cut = "at 2s begin 1 partition n1 deaf to n2\n";
    String other = "at 3s begin 2 partition n2 deaf to n1\n";

    assertThatThrownBy(() -> read(HEAD + other + cut))
        .isInstanceOf(ScenarioException.class)
        .hasMessage("line 6: fault 2 begins while another partition is in force: end that first");
    assertThatCode(() -> read(HEAD.replace("until 2s", "until 4s") + cut + "at 3s end 1\n" + other))
        .doesNotThrowAnyException();
    String kills = "at 1s begin 1 kill n1\nat 2s begin 2 kill ";
    assertThatCode(() -> read(HEAD + kills + "n2\n")).doesNotThrowAnyException();
    assertThatThrownBy(() -> read(HEAD + kills + "n1 n2\n"))
        .hasMessage("line 7: fault 2 begins while another kill is in force: end that first");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "nodes 3 ! nodes 4294967299 ! line 2: nodes: expected a whole number from 1 to 99, found"
            + " '4294967299'",
        "nodes 3 ! nodes 0 ! line 2: nodes: expected a whole number from 1 to 99, found '0'",
        "until 2s ! until soon ! line 5: expected a time in seconds such as 0.512s, found 'soon'",
        "target paxos ! target pixos ! line 1: unknown target 'pixos'",
      })
  void says_where_its_head_is_wrong(String right, String wrong, String problem) {
    assertThat(HEAD).contains(right);
    assertThatThrownBy(() -> read(HEAD.replace(right, wrong)))
        .isInstanceOf(ScenarioException.class)
        .hasMessageStartingWith(problem);
  }

  @Test
  void a_strike_is_begun_once() {
    assertThatThrownBy(
            () -> read(HEAD + "at 1s begin 1 kill n1\nat 2s end 1\nat 3s begin 1 kill n1\n"))
        .hasMessage("line 8: fault 1 begins twice");
  }

  @Test
  void faults_of_one_time_keep_their_order_through_the_text() throws Exception {
    for (String tie :
        List.of("at 1s end 1\nat 1s begin 2 pause n2\n", "at 1s begin 2 pause n2\nat 1s end 1\n")) {
      Scenario given = read(HEAD + "at 0s begin 1 kill n1\n" + tie);

      assertThat(read(ScenarioText.of(given, List.of())).injections())
          .isEqualTo(given.injections());
    }
  }
}
