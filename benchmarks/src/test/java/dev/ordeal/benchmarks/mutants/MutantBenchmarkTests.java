package dev.ordeal.benchmarks.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MutantBenchmarkTests {
  @TempDir private Path work;

  @Test
  void searches_nothing_unless_it_is_named() {
    assertThat(run(0).lines()).hasSize(36).anyMatch(line -> line.startsWith("ratis/votes-twice "));
  }

  @Test
  void refuses_an_unknown_name_before_any_search() {
    assertThat(run(254, "microraft", "microraft/typo").lines())
        .containsExactly(
            "mutants: no target or mutant is named 'microraft/typo'; run without arguments to list them");
  }

  @Test
  @Tag("search")
  @Tag("nightly")
  void counts_a_failure_that_the_published_jar_lacks() throws IOException {
    assertThat(search("microraft/commit-quorum-short", ""))
        .contains("commit-quorum-short: found, ", "from seed 1: found 1 of 1")
        .containsPattern("RaftNodeImpl:1902 ran [1-9]");
  }

  @Test
  @Tag("search")
  @Tag("nightly")
  void does_not_count_a_failure_of_the_published_jar() throws IOException {
    assertThat(search("microraft/unmutated", "--set reads=local"))
        .contains("unmutated: not found", "not valid on the published jar: ");
  }

  private String search(String name, String exploreOptions) throws IOException {
    Needs.jdk25(SimulatorJvm::find);
    Path ordeal =
        Files.writeString(
            work.resolve("ordeal"),
            """
        #!/bin/sh
        [ "$1" != explore ] || set -- "$@" %s
        exec '%s/bin/java' -XX:TieredStopAtLevel=1 -cp '%s' dev.ordeal.harness.cli.Ordeal "$@"
        """
                .formatted(
                    exploreOptions,
                    System.getProperty("java.home"),
                    System.getProperty("java.class.path")));
    assertThat(ordeal.toFile().setExecutable(true)).isTrue();
    return run(0, name, "--seeds=1", "--ordeal=" + ordeal, "--work=" + work);
  }

  private static String run(int exitCode, String... arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    assertThat(MutantBenchmark.commandLine().setOut(out).setErr(out).execute(arguments))
        .as(text.toString())
        .isEqualTo(exitCode);
    return text.toString();
  }
}
