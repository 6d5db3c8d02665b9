package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.search.SearchPlan;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.example.journal.JournalStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code explore} finds and keeps, {@code replay} shows the same again. */
@Tag("search")
class ExploreCommandTests {
  @TempDir private Path store;

  private Result run(String... arguments) {
    List<String> all = new ArrayList<>(Arrays.asList(arguments));
    all.add("--store=" + store);
    return Result.of(all.toArray(String[]::new));
  }

  @Test
  void an_exploration_without_a_trial_is_unknown() {
    Result result =
        Result.of(
            "explore",
            "--seeds",
            "1",
            "--seed",
            "1",
            "--time-limit",
            "1ns",
            "--store",
            store.toString());

    assertThat(result.out())
        .contains(
            "result: unknown, because no trial ended within the time limit",
            "next: give it more time");
    assertThat(result.exitCode()).isEqualTo(ExitCode.UNKNOWN);
  }

  @Test
  void an_exploration_in_which_no_trial_has_a_verdict_is_unknown() throws IOException {
    String echo = Files.readString(Path.of("src/test/nodes/echo.sh"));
    Path refusing = store.resolve("refusing.sh");
    Files.writeString(refusing, echo.replace("\"echo_ok\"", "\"error\",\"code\":11"));

    Result result =
        run(
            "explore",
            "--node=bash " + refusing,
            "-w=echo",
            "--nemesis=none",
            "--seed=1",
            "--seeds=1");

    assertThat(result.out())
        .contains("1 without a verdict", "1 trial without a verdict, such as 1: No ", "  to do: ")
        .containsPattern("no verdict: .* replay .* 1\\R");
    assertThat(result.exitCode()).isEqualTo(ExitCode.UNKNOWN);
  }

  @Test
  void the_node_as_it_is_survives_and_the_exit_code_says_so() {
    Result result = run("explore", "--seed", "1", "--seeds", "40", "--time-limit", "5m");

    assertThat(result.out())
        .contains("trials run for up to 5m; on top of that: about 2m to shrink")
        .containsPattern(
            """
            result: nothing found in 40 trials, too few to rule out a rare bug
            tried: 40 trials with \\d+ faults in .*
            next: run more trials with --seeds
            page: .*
            $\
            """);
    assertThat(result.exitCode()).isZero();
    assertThat(store.toFile().list()).containsExactly("searches");
  }

  @Test
  void a_long_search_gets_more_time_for_shrinking() {
    assertThat(SearchPlan.shrinkLimit(Duration.ofSeconds(20), false)).hasMinutes(1);
    assertThat(SearchPlan.shrinkLimit(Duration.ofMinutes(10), true)).hasMinutes(5);
    assertThat(SearchPlan.shrinkLimit(Duration.ofHours(1), false)).hasMinutes(12);
  }

  @Test
  void a_corpus_is_where_the_next_exploration_begins() throws IOException {
    Path corpus = store.resolve("corpus");
    String[] options = {"--seeds", "12", "--time-limit", "5m", "--corpus", corpus.toString()};
    List<String> first = new ArrayList<>(List.of("explore", "--seed", "1", "--shard", "1/2"));
    first.addAll(List.of(options));
    List<String> second = new ArrayList<>(List.of("explore", "--seed", "1000"));
    second.addAll(List.of(options));

    assertThat(run(first.toArray(String[]::new)).exitCode()).isZero();
    List<String> kept = Files.readAllLines(corpus.resolve("paxos.txt"));
    Result result = run(second.toArray(String[]::new));

    assertThat(kept).hasSizeGreaterThan(1).contains("1").doesNotContain("2");
    assertThat(result.out()).contains(", before " + (kept.size() - 1) + "\n");
  }

  @Test
  void a_shard_needs_the_seed_that_all_machines_share() {
    Result result = run("explore", "--shard", "1/2");

    assertThat(result.exitCode()).isEqualTo(254);
    assertThat(result.err()).contains("--shard needs --seed");
  }

  @Test
  void a_planted_bug_is_found_kept_shrunk_and_replayed_from_its_one_line() throws IOException {
    Result found =
        run("explore", "--plant", "M09", "--seed", "1", "--threads", "1", "--time-limit", "5m");

    assertThat(found.exitCode()).isEqualTo(1);
    assertThat(found.out())
        .containsPattern("state +failure +trials +needs +scenario\\Rnew ")
        .containsPattern("result: 1 new failure .*\\Rtried: .*\\Rnext: .* recheck ")
        .containsOnlyOnce("\n  expect ");
    assertThat(found.out().substring(0, found.out().indexOf("; shrinking")))
        .as("output before shrinking")
        .contains("\nagain:  ./ordeal ");
    String again = line(found.out(), "again:  ./ordeal ");
    String scenario = line(found.out(), "shrunk: ./ordeal replay ");
    Path kept = Path.of(line(found.out(), "kept in "));
    assertThat(kept.resolve("report.html")).exists();
    assertThat(Files.readAllLines(Path.of(scenario)).stream().filter(each -> each.startsWith("at")))
        .hasSizeLessThan(12);

    Result seed = run(again.split(" "));
    assertThat(seed.exitCode()).isEqualTo(1);
    Path replayed = store.resolve("explore-M09").resolve("latest").toRealPath();
    assertThat(replayed).isNotEqualTo(kept.toRealPath());
    assertThat(replayed.resolve("history.jsonl"))
        .hasSameBinaryContentAs(kept.resolve("history.jsonl"));

    Result run = run("replay", kept.toString());
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out()).contains("same trace as recorded, event by event");

    Path carried = Files.copy(kept.resolve("trial.json"), store.resolve("carried.json"));
    Result elsewhere = run("replay", carried.toString());
    assertThat(elsewhere.exitCode()).isEqualTo(1);
    assertThat(elsewhere.out())
        .contains("no trace.json beside " + carried + ": the trace cannot be compared")
        .contains(line(run.out(), "trace "))
        .doesNotContain("same trace");

    Result shrunk = run("replay", scenario);
    assertThat(shrunk.exitCode()).isEqualTo(1);
    assertThat(shrunk.out()).contains("failed as expected: ");
  }

  @Test
  void several_bugs_are_searched_for_with_the_chosen_workload() {
    Result result = run("explore", "--plant", "M09,M39", "--workload", "set", "--seeds", "1");

    assertThat(result.out()).contains("\n| M09 | set | ").doesNotContain("| M09 | register");
  }

  private static String line(String out, String prefix) {
    return out.lines()
        .filter(each -> each.startsWith(prefix))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no line begins with '" + prefix + "' in " + out))
        .substring(prefix.length());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          explore --plant M99       | plant: unknown bug 'M99'; did you mean M09? (available: F01, F02,
          explore --plant M09,M99   | plant: unknown bug 'M99'; did you mean M09? (available: F01, F02,
          explore --nemesis flood   | unknown fault 'flood'; available: partition, kill, pause, delay,
          explore --nodes 1 --nemesis partition | the fault 'partition' needs links between nodes
          explore --seeds 0         | an exploration needs at least one seed
          explore --target etcd     | unknown target 'etcd' (available: paxos, stdio)
          explore --node ./none -w txn-rw-register | the program ./none does not exist
          explore --node bash       | nodes on stdin and stdout need -w with one of echo, unique-ids,
          explore --clients 3       | --clients is drawn anew for each trial: leave it out
          explore --set disk=ext4   | the simulation of target paxos has no settings [disk], which are for Java programs
          explore --set patience=0s | patience: expected a duration above zero
          replay                    | Missing required parameter: 'SEED|RUN|FILE'
          replay nothing            | cannot replay nothing: no such file or run, and not a seed such as 4711.3
          replay 4711.x             | cannot replay 4711.x: no such file or run
          replay pom.xml            | cannot replay pom.xml: line 3: expected a name and a value
          replay .                  | cannot replay .: the directory contains no trial.json
          replay pom.xml --set keys=1 | cannot replay pom.xml: --set applies only to a seed; the trial has
          replay 7 --on moon        | cannot replay 7: unknown environment 'moon' (available: sim, local, docker)
          """)
  void bad_arguments_are_one_line(String arguments, String message) {
    Result result = run(arguments.split(" "));

    assertThat(result.err()).startsWith("ordeal: " + message).hasLineCount(1);
    assertThat(result.out()).isEmpty();
    assertThat(result.exitCode()).isEqualTo(254);
  }

  @Test
  @Tag("nightly")
  void coverage_counts_the_lines_of_the_nodes_and_names_what_never_ran() throws IOException {
    Needs.jdk25(SimulatorJvm::find);
    Result result =
        run(
            "explore",
            "--target=" + JournalStore.describe(store, "none"),
            "--nemesis=walk,kill",
            "--seed=1",
            "--seeds=2",
            "--threads=1",
            "--coverage=org.example");

    assertThat(result.out())
        .containsPattern("coverage: [23]\\d of [\\d,]+ lines ran")
        .containsPattern("\\d lines  org.example.")
        .doesNotContain("JournalStore");
    Path page = Path.of(result.out().replaceFirst("(?s).* lines ran; see (\\S+).*", "$1"));
    assertThat(page).content(UTF_8).contains("org.example.journal");
    assertThat(page.resolveSibling("jacoco.csv"))
        .content(UTF_8)
        .containsPattern("JournalStore.Truncation,\\d+,0,");
  }

  @Test
  void coverage_without_classes_is_refused_before_the_search() throws IOException {
    Needs.jdk25(SimulatorJvm::find);
    Result model = run("explore", "--coverage");
    Result typo =
        run(
            "explore",
            "--target=" + JournalStore.describe(store, "none"),
            "--coverage=org.exampel");

    assertThat(model.err()).contains("target paxos has none").hasLineCount(1);
    assertThat(typo.err()).contains("no class of org.exampel").hasLineCount(1);
    assertThat(List.of(model.exitCode(), typo.exitCode())).containsOnly(ExitCode.BAD_ARGUMENTS);
    assertThat(model.out() + typo.out()).isEmpty();
  }
}
