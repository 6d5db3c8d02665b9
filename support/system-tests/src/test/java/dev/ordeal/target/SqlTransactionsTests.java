package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TransactionalTarget;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import dev.ordeal.workload.AppendTxnWorkload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("systems")
@Tag("nightly")
class SqlTransactionsTests {
  private static final String H2 = "com.h2database:h2:2.6.260";
  private static final String FILE =
      """
      port: 9092
      sql:
        driver: %s
        url: jdbc:h2:tcp://${host}:${port}/mem:db;DB_CLOSE_DELAY=-1
        setup: ['CREATE TABLE r (k VARCHAR PRIMARY KEY, v VARCHAR)']
        read: SELECT v FROM r WHERE k = ${key}
        write: MERGE INTO r VALUES (${key}, ${value})
        append: MERGE INTO r USING DUAL ON k = ${key} WHEN MATCHED THEN UPDATE SET v = v || ',' || ${value} WHEN NOT MATCHED THEN INSERT VALUES (${key}, ${value})
        isolation: %s
      node:
        command: [java, -cp, '%s', org.h2.tools.Server, -tcp, -tcpAllowOthers, -ifNotExists]
      """;
  private static TrialSimulator simulator;

  @TempDir private Path folder;

  @BeforeAll
  static void begin() {
    simulator = new TrialSimulator();
  }

  @AfterAll
  static void end() {
    simulator.close();
  }

  private String h2(String isolation) throws IOException {
    return Files.writeString(
            folder.resolve(isolation + ".yml"),
            FILE.formatted(H2, isolation, ClassPath.maven(H2).entries().get(0)))
        .toString();
  }

  private static Scenario scenario(String target, String workload, int nodes, String steps)
      throws Exception {
    return ScenarioReader.read(
        "target %s\nworkload %s\nnodes %d\n%s".formatted(target, workload, nodes, steps),
        Registry.load(),
        new SimEnvironment());
  }

  private static SimulatedTrial underLoad(String target, String workload, int nodes)
      throws Exception {

    TrialPlan named = scenario(target, workload + " keys=1", nodes, "write n1").plan();
    Needs.check(
        Prerequisite.SERVERS,
        EnvironmentException.class,
        () -> new SimEnvironment().check(named.target()));
    TrialPlan plan =
        Trial.named("load")
            .target(named.target())
            .workload(named.workload())
            .on(new SimEnvironment())
            .nodes(nodes)
            .nemesis("none")
            .clients(4)
            .rate(300)
            .timeLimit(Duration.ofMillis(500))
            .seed(1)
            .plan();
    return simulator.run(plan);
  }

  private static void assertValid(SimulatedTrial run) {
    assertThat(run.verdict().status()).as(run.verdict().reason()).isEqualTo(Verdict.Status.VALID);
  }

  @Test
  void a_file_is_blamed_for_a_lost_update_only_if_its_level_forbids_it() throws Exception {
    String strong = "register-txn level=\"snapshot-isolation\"";

    assertValid(underLoad(h2("read-committed"), "register-txn", 1));
    assertValid(underLoad(h2("read-committed"), "append-txn", 1));
    assertThat(underLoad(h2("read-committed"), strong, 1).verdict().status())
        .isEqualTo(Verdict.Status.INVALID);
    assertValid(underLoad(h2("serializable"), strong, 1));
    assertValid(
        ScenarioTrial.run(
            scenario(
                h2("serializable"),
                "append-txn",
                1,
                "write n1\npause n1\nback n1\nwrite n1\nread n1"),
            simulator));
  }

  @Test
  void a_level_that_replaces_that_of_the_file_is_kept_for_a_replay() throws Exception {
    Scenario given =
        scenario(h2("read-committed"), "append-txn level=\"serializable\"", 1, "write n1");

    assertThat(ScenarioText.of(given, List.of())).contains("level=\"serializable\"");
    assertThat(given.plan().command()).contains("--set level=serializable");
  }

  @Test
  void built_in_targets_promise_levels_that_the_checker_knows() {
    for (String isolation : List.of("read-committed", "repeatable-read", "serializable")) {
      for (String name : List.of("postgres", "galera")) {
        Target target = Registry.load().target(name).with(Map.of("isolation", isolation));
        assertThat(TransactionalTarget.atPromisedLevel(target, new AppendTxnWorkload()))
            .isPresent();
      }
    }
  }

  @Test
  void a_standby_of_postgres_reads_old_snapshots() throws Exception {
    String strict = "append-txn level=\"strict-serializable\"";
    String steps = "cut n2\n" + "write n1\n".repeat(4) + "read n2\nwait 1s\n".repeat(12);
    String standby = "postgres reads=\"standby\"";

    assertValid(underLoad(standby, "append-txn level=\"snapshot-isolation\"", 2));
    assertValid(underLoad("postgres", strict, 2));
    assertThat(
            ScenarioTrial.run(scenario(standby, strict + " keys=1", 2, steps), simulator)
                .verdict()
                .status())
        .isEqualTo(Verdict.Status.INVALID);
  }
}
