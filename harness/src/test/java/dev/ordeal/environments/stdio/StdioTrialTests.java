package dev.ordeal.environments.stdio;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.Environment;
import dev.ordeal.harness.Environments;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.stdio.StdioTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes in several languages, right and subtly wrong, as users do. */
@Tag("linux")
class StdioTrialTests {
  private static final List<String> WORKLOADS =
      List.of(
          "echo",
          "unique-ids",
          "broadcast",
          "g-set",
          "g-counter",
          "pn-counter",
          "lin-kv",
          "kafka",
          "append-txn",
          "register-txn");

  @TempDir private Path store;

  private Trial trial(String node, String workload, Environment environment)
      throws IOException, InterruptedException {
    Trial trial =
        Trial.named("stdio")
            .target(StdioTarget.running(new Programs(store).command(node)))
            .on(environment)
            .workload(Registry.load().workload(workload))
            .nodes(3)
            .clients(6)
            .rate(workload.equals("unique-ids") ? 100 : 20)
            .nemesis(node.startsWith("broadcast") ? "partition:one@1s+2s" : "none")
            .clientTimeout(Duration.ofSeconds(5))
            .timeLimit(Duration.ofSeconds(4))
            .seed(5);
    return workload.equals("kafka") || workload.endsWith("txn")
        ? trial.nodes(2).clients(4).rate(50)
        : trial;
  }

  /** A program with its arguments, a workload, and the verdict that it deserves. */
  private record Case(String node, String workload, Verdict.Status status, String reason) {}

  private static final List<Case> CASES =
      List.of(
          new Case("echo.sh", "echo", Verdict.Status.VALID, "No wrong echo"),
          new Case("echo.sh debug", "echo", Verdict.Status.INVALID, "is no JSON message: 'got"),
          new Case(
              "echo.sh crash",
              "echo",
              Verdict.Status.INVALID,
              "ended by itself with exit code 3: out of ideas"),
          new Case(
              "echo.sh silent",
              "echo",
              Verdict.Status.INVALID,
              "wrote nothing to stdout: it must read stdin, and flush"),
          new Case("echo.py previous", "echo", Verdict.Status.INVALID, "Wrong echo"),
          new Case("unique-ids.js", "unique-ids", Verdict.Status.VALID, "No duplicate"),
          new Case("unique-ids.js time", "unique-ids", Verdict.Status.INVALID, "Duplicate id"),
          new Case("unique-ids.py", "unique-ids", Verdict.Status.VALID, "No duplicate"),
          new Case("unique-ids.py random", "unique-ids", Verdict.Status.INVALID, "Duplicate id"),
          new Case("broadcast.py", "broadcast", Verdict.Status.VALID, "No element lost"),
          new Case("broadcast.py no-retry", "broadcast", Verdict.Status.INVALID, "Stale replica"),
          new Case("broadcast.py", "g-set", Verdict.Status.VALID, "No element lost"),
          new Case("broadcast.py no-retry", "g-set", Verdict.Status.INVALID, "Stale replica"),
          new Case("g-set.js", "g-set", Verdict.Status.VALID, "No element lost"),
          new Case("g-set.js news", "g-set", Verdict.Status.INVALID, "Stale replica"),
          new Case("counter.py", "g-counter", Verdict.Status.VALID, "No wrong sum"),
          new Case("counter.py shared", "pn-counter", Verdict.Status.INVALID, "Wrong final sum"),
          new Case("lin-kv.py", "lin-kv", Verdict.Status.VALID, "Linearizable"),
          new Case("lin-kv.py cache", "lin-kv", Verdict.Status.INVALID, "Stale read"),
          new Case("kafka.py", "kafka", Verdict.Status.VALID, "No message lost"),
          new Case("kafka.py race", "kafka", Verdict.Status.INVALID, "Two messages at one offset"),
          new Case("kafka.py forgets", "kafka", Verdict.Status.INVALID, "Lost commit"),
          new Case("lin-kv.py as-client", "lin-kv", Verdict.Status.VALID, "Linearizable"),
          new Case("txn.py", "append-txn", Verdict.Status.VALID, "Serializable"),
          new Case("txn.py write", "append-txn", Verdict.Status.INVALID, "read"),
          new Case("txn.py", "register-txn", Verdict.Status.VALID, "Serializable"),
          new Case("txn.py write", "register-txn", Verdict.Status.INVALID, "ost update"));

  @TestFactory
  Stream<DynamicTest> a_simulated_node_gets_the_verdict_that_it_deserves() {
    return atOnce(
        CASES,
        each -> {
          Trial trial = trial(each.node, each.workload, Environments.sim());

          SimulatedTrial result = SimulatedTrial.of(trial.plan());

          assertThat(result.verdict().reason()).contains(each.reason);
          assertThat(result.verdict().status()).isEqualTo(each.status);
        });
  }

  /**
   * Those in Java take minutes, so they run only with the property {@code ordeal.all-languages}.
   */
  @Tag("nightly")
  @TestFactory
  Stream<DynamicTest> one_program_is_right_or_wrong_in_all_workloads() {
    List<String> programs = new ArrayList<>(List.of("leader.sh", "leader.js"));
    if (Boolean.getBoolean("ordeal.all-languages")) {
      programs.add("java");
    }
    List<Case> cases = new ArrayList<>();
    for (String program : programs) {
      for (String workload : WORKLOADS) {
        String node = program + " " + workload;
        cases.add(new Case(node, workload, Verdict.Status.VALID, ""));
        cases.add(new Case(node + " wrong", workload, Verdict.Status.INVALID, ""));
      }
    }
    return atOnce(
        cases,
        each -> {
          Trial trial =
              trial(each.node, each.workload, Environments.sim())
                  .nodes(2)
                  .clients(4)
                  .nemesis("partition:one@200ms+1s")
                  .timeLimit(Duration.ofSeconds(2));

          SimulatedTrial result = SimulatedTrial.of(trial.plan());

          assertThat(result.violations()).isEmpty();
          assertThat(result.verdict().status())
              .as(result.verdict().reason())
              .isEqualTo(each.status);
        });
  }

  /** Runs the cases on all processors: a trial uses only one. */
  private static Stream<DynamicTest> atOnce(List<Case> cases, ThrowingConsumer<Case> test) {
    ExecutorService threads =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    List<DynamicTest> tests = new ArrayList<>();
    for (Case each : cases) {
      Future<Throwable> failure = threads.submit(() -> failure(each, test));
      tests.add(
          DynamicTest.dynamicTest(
              each.node + " as " + each.workload,
              () -> {
                if (failure.get() != null) {
                  throw failure.get();
                }
              }));
    }
    threads.shutdown();
    return tests.stream();
  }

  /** Returns why a test failed or was skipped, or null. */
  private static Throwable failure(Case each, ThrowingConsumer<Case> test) {
    try {
      test.accept(each);
      return null;
    } catch (Throwable e) {
      return e;
    }
  }

  @Test
  void a_simulated_walk_pauses_and_resumes_nodes() throws Exception {
    TrialResult result = trial("echo.py", "echo", Environments.sim()).nemesis("walk:3,pause").run();

    assertThat(result.verdict().status()).isEqualTo(Verdict.Status.VALID);
    assertThat(result.history().events())
        .map(event -> event.operation().f())
        .contains("start-pause", "stop-pause");
  }

  @Test
  void a_restarted_node_gets_init_before_the_operations_of_clients() throws Exception {
    Trial trial =
        trial("echo.py", "echo", Environments.sim())
            .clients(30)
            .rate(10_000)
            .clientTimeout(Duration.ofMillis(4))
            .nemesis("kill:one@100ms+100ms")
            .timeLimit(Duration.ofMillis(300));

    SimulatedTrial result = SimulatedTrial.of(trial.plan());

    assertThat(result.violations()).isEmpty();
    assertThat(result.verdict().status()).isEqualTo(Verdict.Status.VALID);
  }

  @Test
  void nodes_run_in_real_time_too_and_survive_faults() throws Exception {
    Trial trial =
        trial("lin-kv.py", "lin-kv", Environments.local())
            .nemesis("kill:one@500ms+500ms,pause:one@2s+500ms")
            .store(store);

    var result = trial.run();

    assertThat(result.verdict().status()).isEqualTo(Verdict.Status.VALID);
    assertThat(result.violations()).isEmpty();
    assertThat(result.run().nodes().resolve("messages.jsonl")).isNotEmptyFile();
  }
}
