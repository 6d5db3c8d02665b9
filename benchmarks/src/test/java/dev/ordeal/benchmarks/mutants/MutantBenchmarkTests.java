package dev.ordeal.benchmarks.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class MutantBenchmarkTests {
  private static final Path SCENARIOS = Path.of("search", "mutant-scenarios").toAbsolutePath();

  @TempDir private Path work;

  @Test
  void searches_nothing_unless_it_is_named() {
    assertThat(run(0).lines()).hasSize(44).anyMatch(line -> line.startsWith("ratis/votes-twice "));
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

  static Stream<Arguments> scenarios() {
    return Stream.of(Library.values())
        .flatMap(library ->
            library.mutants().stream()
                .filter(mutant -> Files.exists(scenario(library, mutant)))
                .map(mutant -> Arguments.of(library, Named.of(mutant.name(), mutant))));
  }

  private static Path scenario(Library library, Mutant mutant) {
    return SCENARIOS.resolve(library.target).resolve(mutant.name() + ".scenario");
  }

  @Test
  void every_scenario_has_its_mutant() throws IOException {
    try (Stream<Path> files = Files.walk(SCENARIOS)) {
      assertThat(files.filter(Files::isRegularFile).count()).isEqualTo(scenarios().count());
    }
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  @Tag("search")
  @Tag("nightly")
  void a_written_scenario_kills_its_mutant_and_not_the_published_jar(Library library, Mutant mutant)
      throws Exception {
    Installation ordeal = new Installation(ordeal("").toString(), work);
    Path scenario = scenario(library, mutant);
    Path folder = ordeal.newFolder("mutated");

    try (RunningCommand replay =
        ordeal.mutated(library, mutant, folder, "replay", scenario.toString())) {
      assertThat(replay.awaitExitCode()).as(Files.readString(Installation.log(folder))).isOne();
    }
    assertThat(LineCount.read(mutant, folder)).anyMatch(each -> each.differed() > 0);
    assertThat(ordeal.isValidUnmutated(scenario, work.resolve("published"))).isTrue();
  }

  private String search(String name, String exploreOptions) throws IOException {
    return run(0, name, "--seeds=1", "--ordeal=" + ordeal(exploreOptions), "--work=" + work);
  }

  private Path ordeal(String exploreOptions) throws IOException {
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
    return ordeal;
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
