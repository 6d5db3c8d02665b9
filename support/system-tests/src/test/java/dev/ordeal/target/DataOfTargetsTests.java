package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.history.Call;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clients of the built-in targets do more than read and write numbers. */
@Tag("systems")
@Tag("nightly")
class DataOfTargetsTests {
  private static final TrialSimulator SIMULATOR = new TrialSimulator();

  @AfterAll
  static void end() {
    SIMULATOR.close();
  }

  private static SimulatedTrial run(String text) throws Exception {
    Scenario scenario = ScenarioReader.read(text, Registry.load(), new SimEnvironment());
    Needs.check(
        Prerequisite.SERVERS,
        EnvironmentException.class,
        () -> new SimEnvironment().check(scenario.plan().target()));
    return ScenarioTrial.run(scenario, SIMULATOR);
  }

  private static List<Call> valid(String text) throws Exception {
    SimulatedTrial run = run(text);
    assertThat(run.verdict().status()).as(run.verdict().reason()).isEqualTo(Verdict.Status.VALID);
    return run.history().calls().stream()
        .filter(call -> call.outcome() == Call.Outcome.OK)
        .toList();
  }

  /** NATS stops in order, since it loses deletions at a kill (project/found.md). */
  @ParameterizedTest
  @CsvSource({
    "zookeeper, 1",
    "zookeeper writes=\"multi\", 1",
    "etcd, 1",
    "nats, 1",
    "nats deletion=\"purge\", 1",
    "postgres, 1",
    "microraft, 2",
    "ratis segment=256, 2",
    "sofa-jraft, 2",
    "jgroups-raft, 3",
    "jgroups-raft machine=\"library\", 3"
  })
  void deletions_and_values_of_all_sizes_outlive_a_restart(String target, int nodes)
      throws Exception {
    List<Call> calls =
        valid(
            """
            target %s
            workload register deletes=true value-bytes=100000
            nodes %d
            write n1: gone 1
            delete n1: gone
            delete n1: never
            write n1: empty ""
            write n1: long 1:100000B
            %s n1
            """
                .formatted(target, nodes, target.startsWith("nats") ? "restart" : "kill"));

    assertThat(calls)
        .filteredOn(call -> call.operation().f().equals("read"))
        .map(call -> call.operation().key() + "=" + call.result())
        .contains("gone=null", "never=null", "empty=", "long=1:100000B");
  }

  @ParameterizedTest
  @CsvSource({
    "zookeeper",
    "zookeeper persistent-watches=true",
    "etcd",
    "microraft snapshot-after=3"
  })
  void watches_go_on_after_their_node_was_away(String target) throws Exception {
    String away = "read n1\n%s n1\nwrite n2\nwrite n2\nwrite n2\nback n1\nwrite n1\n";
    List<Call> calls =
        valid(
            "target %s\nworkload watch\nnodes 3\n".formatted(target)
                + away.formatted("kill")
                + away.formatted("cut"));

    long last =
        calls.stream()
            .map(Call::result)
            .filter(Long.class::isInstance)
            .mapToLong(Long.class::cast)
            .max()
            .orElseThrow();
    assertThat(calls)
        .anyMatch(call ->
            call.node().equals("n1")
                && call.result() instanceof Map<?, ?> watched
                && watched.get("up-to").equals(last));
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void zookeeper_misses_a_change_only_if_its_clients_do_not_restore_their_watches(
      boolean isPersistent) throws Exception {
    String scenario =
        "target zookeeper rewatch=%s persistent-watches="
            + isPersistent
            + "\nworkload watch\nnodes 3\nwrite n1\nread n1\nkill n1\nwrite n2\nwrite n2\nback n1\nread n1"
            + (isPersistent ? "\nwrite n2\nwrite n2\nread n1" : "");

    valid(scenario.formatted(true));
    assertThat(Failure.of(run(scenario.formatted(false))).map(Failure::name))
        .contains("missed change");
  }

  private static String kafka(String isolation) {
    return "target kafka isolation=\"%s\"\nworkload kafka transactions=true\nnodes 1\nclients 2\n"
            .formatted(isolation)
        + "write n1\n".repeat(50);
  }

  @Test
  void kafka_keeps_logs_offsets_and_transactions_through_a_restart() throws Exception {
    assertThat(valid(kafka("read-committed") + "kill n1"))
        .map(call -> call.operation().f())
        .contains("send", "poll", "commit", "committed", "transact", "abort");
  }

  /** Kafka's tool fails on a formatted directory, and its server on an empty one. */
  @ParameterizedTest
  @CsvSource({"3.3.1", "3.9.1", "4.4.0"})
  void kafka_is_formatted_at_its_first_start_and_after_a_wipe(String version) throws Exception {
    String steps = "kill n1\nback n1\nwait 10s\nwipe n1\nfast\nwait 10s\n";

    SimulatedTrial run =
        run("target kafka version=\"%s\"\nworkload set\nnodes 1\n%s".formatted(version, steps));

    assertThat(run.violations()).isEmpty();
    assertThat(Failure.of(run).orElseThrow().isLoss()).as(run.verdict().reason()).isTrue();
  }

  @Test
  void kafka_returns_aborted_messages_to_a_consumer_that_asks_for_them() throws Exception {
    assertThat(Failure.of(run(kafka("read-uncommitted"))).map(Failure::name))
        .contains("aborted message polled");
  }
}
