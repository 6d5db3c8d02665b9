package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A stored run is held to what its trial demanded, unless an option asks another question. */
class CheckOfRunTests {
  private static final String STALE_READ =
      """
      {"index":0,"time":1,"process":0,"type":"invoke","f":"write","key":"k","value":1}
      {"index":1,"time":2,"process":0,"type":"ok","f":"write","key":"k","value":1}
      {"index":2,"time":3,"process":0,"type":"invoke","f":"write","key":"k","value":2}
      {"index":3,"time":4,"process":0,"type":"ok","f":"write","key":"k","value":2}
      {"index":4,"time":5,"process":1,"type":"invoke","f":"read","key":"k","value":null}
      {"index":5,"time":6,"process":1,"type":"ok","f":"read","key":"k","value":1}
      """;

  private static final String WRITE_SKEW =
      """
      {"index":0,"time":1,"process":0,"type":"invoke","f":"txn","value":[["r",1,null],["append",2,1]]}
      {"index":1,"time":2,"process":1,"type":"invoke","f":"txn","value":[["r",2,null],["append",1,1]]}
      {"index":2,"time":3,"process":0,"type":"ok","f":"txn","value":[["r",1,[]],["append",2,1]]}
      {"index":3,"time":4,"process":1,"type":"ok","f":"txn","value":[["r",2,[]],["append",1,1]]}
      {"index":4,"time":5,"process":0,"type":"invoke","f":"txn","value":[["r",1,null],["r",2,null]]}
      {"index":5,"time":6,"process":0,"type":"ok","f":"txn","value":[["r",1,[1]],["r",2,[1]]]}
      """;

  @TempDir private Path folder;

  private String run(String workload, String options, String history) throws IOException {
    Path run = Files.createDirectories(folder.resolve("trial/20260101T000000.000Z"));
    Files.writeString(
        run.resolve("trial.json"),
        "{\"version\":1,\"seed\":1,\"workload\":{\"name\":\"%s\",\"options\":{%s}}}"
            .formatted(workload, options));
    Files.writeString(run.resolve("history.jsonl"), history);
    return run.toString();
  }

  @ParameterizedTest
  @CsvSource({
    "\"promises\":\"eventual\", 0",
    "\"promises\":\"sessions\", 0",
    "\"stale\":true, 0",
    "\"promises\":\"regular\", 1",
    "\"promises\":\"linearizable\", 1"
  })
  void a_stale_read_fails_only_a_run_whose_promise_forbids_it(String option, int exitCode)
      throws IOException {
    String run = run("register", option, STALE_READ);

    Result result = Result.of("check", run);

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(exitCode);
    assertThat(Result.of("report", run).exitCode()).isEqualTo(exitCode);
    assertThat(Result.of("check", "--checker=linearizability", run).exitCode())
        .isEqualTo(ExitCode.INVALID);
  }

  @ParameterizedTest
  @CsvSource({"snapshot-isolation, 0", "serializable, 1"})
  void transactions_are_held_to_the_level_of_their_run(String level, int exitCode)
      throws IOException {
    String run = run("append-txn", "\"level\":\"%s\"".formatted(level), WRITE_SKEW);
    String witness = folder.resolve("proof.json").toString();

    Result result = Result.of("check", run, "--witness", witness);

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(exitCode);
    assertThat(Result.of("verify", run, witness).exitCode()).isZero();
  }

  @Test
  void a_weak_promise_has_no_witness() throws IOException {
    String run = run("register", "\"promises\":\"eventual\"", STALE_READ);

    Result result = Result.of("check", run, "--witness", folder.resolve("w").toString());

    assertThat(result.err()).hasLineCount(1).contains("only the checkers linearizability and");
    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_ARGUMENTS);
  }

  @Test
  void a_run_that_asked_for_linearizability_needs_no_jar_of_its_workload() throws IOException {
    String run = run("own", "", STALE_READ);
    assertThat(Result.of("check", run).err()).contains("add its jar with --classpath");

    Files.writeString(Path.of(run, "verdict.json"), "{\"checker\":\"linearizability\"}");
    assertThat(Result.of("check", run).exitCode()).isEqualTo(ExitCode.INVALID);
  }
}
