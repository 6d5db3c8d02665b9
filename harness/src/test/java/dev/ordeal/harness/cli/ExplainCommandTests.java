package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.confirmed.Suspects;
import dev.ordeal.report.page.HtmlReport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From a failed run to its story, its suspects and its evidence. */
class ExplainCommandTests {
  private static final String PASSING =
      "target paxos\nnodes 3\nat 0s n1 write k 1\nat 1s begin 1 kill n2\nat 3s end 1\n";

  @TempDir private Path store;

  private Path scenario() throws Exception {
    return Files.writeString(store.resolve("passing.scenario"), PASSING);
  }

  @Test
  void tries_a_scenario_without_each_line_and_names_suspects() throws Exception {
    String failing =
        """
        target paxos partitions=1 plant="M20"
        world base="calm"
        nodes 3
        until 0.6s
        clients 2
        seed 3
        at 0s n1 read k0
        at 0s begin 1 partition n2 deaf to n1 n3; n1 deaf to n2; n3 deaf to n2
        at 0.5s n2 read k0
        """;
    Path file = Files.writeString(store.resolve("failing.scenario"), failing);

    Result result = Result.of("explain", file.toString(), "--store=" + store);

    assertThat(result.exitCode()).as(result.err()).isEqualTo(ExitCode.VALID);
    assertThat(result.out())
        .containsSubsequence("without 'at 0s: partition", ": passes", "suspect 1: ", "report.md");
  }

  @Test
  @Tag("search")
  @Tag("nightly")
  void shrinks_a_run_tries_each_line_and_tells_the_shrunk_story_first() throws Exception {
    String failing =
        "test --on=sim --plant=M20 --nemesis=partition:leader --nodes=3 --time-limit=10s --rate=50 --keys=1 --seed=1 --name=stale";
    Result.of(
        Stream.concat(Stream.of(failing.split(" ", -1)), Stream.of("--store=" + store))
            .toArray(String[]::new));
    RunDirectory run = RunDirectory.open(store.resolve("stale/latest"));

    Result result = Result.of("explain", run.path().toString());

    assertThat(result.exitCode()).as(result.err()).isEqualTo(ExitCode.VALID);
    Suspects suspects = Suspects.read(run.path()).orElseThrow();
    List<String> lines =
        suspects.scenario().lines().filter(each -> each.startsWith("at ")).toList();
    assertThat(suspects.neighbours().subList(0, lines.size()))
        .extracting(Suspects.Neighbour::change)
        .isEqualTo(lines.stream().map(line -> "without '" + line + "'").toList());
    assertThat(suspects.neighbours()).anyMatch(each -> each.outcome() == Suspects.Outcome.PASSES);
    assertThat(result.out()).contains("suspect 1: ");
    assertThat(run.report())
        .content(UTF_8)
        .containsSubsequence("What happened", "suspect 1", "The original trial");
    assertThat(run.path().resolve("at-failure/n1/node.log")).isNotEmptyFile();
    assertThat(HtmlReport.markdown(run))
        .content(UTF_8)
        .contains(suspects.scenario())
        .doesNotContain(store.toString());
  }

  @Test
  void refuses_what_does_not_fail_in_one_line() throws Exception {
    for (Path what : List.of(scenario(), store.resolve("scenario/latest"), store.resolve("none"))) {
      Result result = Result.of("explain", what.toString(), "--store=" + store);

      assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_ARGUMENTS);
      assertThat(result.err()).hasLineCount(1).contains("cannot explain " + what);
    }
  }

  @Test
  void a_replay_that_is_stopped_is_the_beginning_of_the_whole_and_proves_nothing()
      throws Exception {
    Path history = store.resolve("scenario/latest/history.jsonl");
    Result.of("replay", scenario().toString(), "--store=" + store);
    String whole = Files.readString(history);

    Result result = Result.of("replay", scenario().toString(), "--until=2.5s", "--store=" + store);

    assertThat(result.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(result.out()).contains("stopped at 2.500 s");
    assertThat(history).content(UTF_8).contains("start-kill").doesNotContain("stop-kill");
    assertThat(whole).startsWith(Files.readString(history));
  }

  @Test
  void the_run_of_a_scenario_names_replay_as_the_command_that_repeats_it() throws Exception {
    Result.of("replay", scenario().toString(), "--store=" + store);
    Path run = store.resolve("scenario/latest").toRealPath();

    assertThat(run.resolve("report.html"))
        .content(UTF_8)
        .containsPattern("ordeal replay \\S*" + run.getFileName())
        .doesNotContain("ordeal test");
  }

  /** The drawing comes from the history, and a simulated node logs when it starts and ends. */
  @ParameterizedTest
  @ValueSource(strings = {"restarts,pause,partition", "walk,kill,power,pause,partition"})
  @Tag("search")
  void draws_a_node_as_down_just_when_it_has_no_process(String nemesis) throws Exception {
    for (int seed = 1; seed <= 3; seed++) {
      Result.of(
          "test",
          "--on=sim",
          "--nodes=3",
          "--rate=5",
          "--time-limit=15s",
          "--interval=500ms",
          "--nemesis=" + nemesis,
          "--seed=" + seed,
          "--name=lanes",
          "--store=" + store);
      RunDirectory run = RunDirectory.open(store.resolve("lanes/latest"));
      run.write(run.verdict(), "{\"verdict\":\"invalid\",\"reason\":\"Told as a failure.\"}");
      String page = Files.readString(HtmlReport.write(run));
      double begun =
          Long.parseLong(all("\"environmentNanos\":(\\d+)", Files.readString(run.events())).get(0))
              / 1e9;

      int down = 0;
      for (String row : all("(?s)(<tr class=\"step-(?:operations|fault|heal)\">.*?</tr>)", page)) {
        double at = begun + Double.parseDouble(all("\"when\">(\\S+) s", row).get(0));
        for (String node : List.of("n1", "n2", "n3")) {
          String log = Files.readString(run.nodes().resolve(node).resolve("node.log"));
          // The page rounds to milliseconds, and an injection takes a few.
          if (!changes(log, at)) {
            assertThat(row.contains(node + ": down"))
                .as("seed %d, %s: %s", seed, node, row)
                .isNotEqualTo(runs(log, at));
            down += runs(log, at) ? 0 : 1;
          }
        }
      }
      assertThat(down).as("cells of nodes that are down, seed %d", seed).isPositive();
    }
  }

  private static boolean runs(String log, double seconds) {
    return count(log, "starts", seconds) > count(log, "ends", seconds);
  }

  private static boolean changes(String log, double seconds) {
    return count(log, "(?:starts|ends)", seconds - 0.001)
        != count(log, "(?:starts|ends)", seconds + 0.003);
  }

  private static long count(String log, String what, double seconds) {
    return all("(?m)^ *(\\S+) process \\d+ " + what, log).stream()
        .filter(time -> Double.parseDouble(time) <= seconds)
        .count();
  }

  private static List<String> all(String pattern, String text) {
    List<String> found = new ArrayList<>();
    for (Matcher matcher = Pattern.compile(pattern).matcher(text); matcher.find(); ) {
      found.add(matcher.group(1));
    }
    return found;
  }
}
