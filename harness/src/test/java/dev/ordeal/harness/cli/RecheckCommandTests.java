package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecheckCommandTests {
  static final String SCENARIO =
      "target paxos partitions=1 plant=\"F01\"\nworld base=\"calm\"\nnodes 3\nexpect I05\nwait 0s\n";
  private static final String MENDED = SCENARIO.replace(" plant=\"F01\"", "");

  @TempDir private Path directory;

  private Result run(String text, String... options) throws IOException {
    Path file = Files.writeString(directory.resolve("a.scenario"), text);
    return Result.of(
        Stream.concat(
                Stream.of("recheck", file.toString(), "--store=" + directory), Stream.of(options))
            .toArray(String[]::new));
  }

  private static String saved(int failed) {
    return "# When saved, " + failed + " of 10 runs around it failed.\n";
  }

  @Test
  void saving_replaces_the_count_and_nothing_else() throws IOException {
    Result result = run(SCENARIO + saved(3), "--runs=10", "--save");

    assertThat(result.out()).startsWith("still fails: 10 of 10 runs fail now");
    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(directory.resolve("a.scenario"))
        .usingCharset(UTF_8)
        .hasContent(SCENARIO + saved(10));
  }

  @ParameterizedTest
  @CsvSource({"8, 10, fixed, 0", "7, 10, not seen, 2", "10, 3, cannot tell, 2"})
  void passing_runs_mean_fixed_only_if_enough_failed_before(
      int failed, int runs, String answer, int code) throws IOException {
    Result result = run(MENDED + saved(failed), "--runs=" + runs);

    assertThat(result.out())
        .startsWith(
            "%s: 0 of %d runs fail now; %d of 10 did when it was saved"
                .formatted(answer, runs, failed));
    assertThat(result.exitCode()).isEqualTo(code);
  }

  @Test
  void saving_says_which_failure_was_counted() throws IOException {
    run(SCENARIO.replace("expect I05\n", ""), "--runs=2", "--save");

    assertThat(directory.resolve("a.scenario")).content(UTF_8).contains("\nexpect I05\n");
  }

  @Test
  void another_failure_is_no_fix() throws IOException {
    Result result = run(SCENARIO.replace("I05", "L1") + saved(10), "--runs=2");

    assertThat(result.out()).startsWith("fails in another way: ");
    assertThat(result.exitCode()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "--runs=0, --runs from 1",
    "--set=plnt=F01, plnt",
    "--save --set=plant=M09, leave out --set"
  })
  void bad_arguments_are_one_line(String options, String message) throws IOException {
    Result result = run(SCENARIO, options.split(" "));

    assertThat(result.err()).contains(message).hasLineCount(1);
    assertThat(result.exitCode()).isEqualTo(254);
  }
}
