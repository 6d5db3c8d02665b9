package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Await;
import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.FailureEntry.State;
import dev.ordeal.report.search.SearchRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nights that search the built-in store, whose bug F01 shows in every trial. */
class NightlySearchTests {
  private static final String BUG = "plant: F01, seeds: 2";
  private static final String FIXED = "seeds: 1";

  @TempDir private Path directory;

  private Path file(String options) throws IOException {
    return Files.writeString(
        directory.resolve("n.yml"),
        "budget: 1h\nsearches:\n  - {nodes: 3, nemesis: 'walk,partition', threads: 1, known: '%s', %s}\n"
            .formatted(directory.resolve("known"), options));
  }

  private Result run(String options, String store, String... more) throws IOException {
    return Result.of(
        Stream.concat(
                Stream.of(
                    "nightly", file(options).toString(), "--store=" + directory.resolve(store)),
                Stream.of(more))
            .toArray(String[]::new));
  }

  private Result merge(String options) throws IOException {
    return run(options, "all", "--merge=" + directory.resolve("shards"));
  }

  private Result night(String options, int seed) throws IOException {
    for (int shard = 1; shard <= 2; shard++) {
      assertThat(run(options, "shards/" + shard, "--seed=" + seed, "--shard=" + shard + "/2").err())
          .isEmpty();
    }
    return merge(options);
  }

  private List<FailureEntry> failures() throws IOException {
    return SearchRecord.read(directory.resolve("all/searches/latest")).orElseThrow().failures();
  }

  private void known(String name, String text) throws IOException {
    Path file = directory.resolve("known").resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  @Test
  @Tag("search")
  void a_failure_is_new_then_known_then_no_longer_seen_then_back_again() throws Exception {
    Result first = night(BUG, 1);
    assertThat(first.exitCode()).as(first.out()).isEqualTo(1);
    assertThat(failures()).extracting(FailureEntry::state).containsOnly(State.NEW);
    assertThat(failures().get(0).scenario()).contains("# When saved, ");
    assertThat(
            directory
                .resolve("all/searches/latest")
                .resolve(failures().get(0).run())
                .resolve("report.html"))
        .exists();
    assertThat(directory.resolve("all/nights/latest/junit.xml"))
        .content(UTF_8)
        .contains("<failure type=\"new\"");
    assertThat(directory.resolve("all/nights/latest/summary.md"))
        .content(UTF_8)
        .contains("| **new** | I05 | no fault |");
    assertThat(directory.resolve("all/searches/latest/index.html"))
        .content(UTF_8)
        .contains("expect I05", "<path d=\"M0 100H", ">partition<");
    String accept = first.out().replaceFirst("(?s).*to accept: ([^\n]*).*", "$1");
    assertThat(new ProcessBuilder("sh", "-c", accept).start().waitFor()).isZero();

    Result second = night(BUG, 2);
    assertThat(second.exitCode()).as(second.out()).isZero();
    assertThat(failures()).extracting(FailureEntry::state).containsOnly(State.KNOWN);
    assertThat(directory.resolve("all/nights/latest/junit.xml"))
        .content(UTF_8)
        .contains("<skipped message=\"known: ")
        .doesNotContain("<failure");

    Result third = night(FIXED, 3);
    assertThat(third.exitCode()).as(third.out()).isZero();
    assertThat(failures()).extracting(FailureEntry::state).containsOnly(State.NO_LONGER_SEEN);
    Result recheck = Result.of(failures().get(0).command().replaceFirst("\\S+ ", "").split(" "));
    assertThat(recheck.out())
        .as(failures().get(0).command() + recheck.err())
        .startsWith("fixed: 0 of 40");

    for (int night = 4; night <= 5; night++) {
      Result again = run(BUG, "shards/1", "--shard=1/2");
      assertThat(again.out())
          .contains("back again  I05")
          .containsPattern("paxos-1.txt, before [1-9]");
      assertThat(again.exitCode()).isEqualTo(1);
    }
  }

  @Test
  void a_scenario_in_fixed_is_back_again_without_an_earlier_night() throws IOException {
    known("fixed/a.scenario", RecheckCommandTests.SCENARIO);

    assertThat(run(BUG, "all", "--seed=1").exitCode()).isEqualTo(1);
    assertThat(failures())
        .extracting(FailureEntry::line)
        .contains("back again: I05 (fixed/a.scenario); needs no fault");
  }

  @Test
  void a_failure_that_lacks_what_the_known_one_needs_is_new() throws IOException {
    known("a.scenario", RecheckCommandTests.SCENARIO + "kill n1\n");

    assertThat(run(BUG, "all", "--seed=1").exitCode()).isEqualTo(1);
    assertThat(failures())
        .extracting(FailureEntry::line)
        .contains("new: I05; needs no fault", "known: I05 (a.scenario); needs kill");
  }

  @Test
  void a_scenario_that_cannot_be_read_never_counts_as_fixed() throws IOException {
    known("a.scenario", RecheckCommandTests.SCENARIO + "kill n9\n");
    known("empty.scenario", "");

    Result result = run(FIXED, "all", "--seed=1");

    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.out()).contains("a.scenario: line 6: ");
    assertThat(failures())
        .extracting(FailureEntry::state)
        .containsExactly(State.NOT_CHECKED, State.NOT_CHECKED);
  }

  @Test
  void a_merge_needs_every_shard_and_the_same_searches() throws IOException {
    run(FIXED, "shards/1", "--seed=1", "--shard=1/2");

    assertThat(merge(FIXED).exitCode()).isEqualTo(255);
    assertThat(merge("name: other").err()).contains("ran the searches [paxos], not [other]");
  }

  @Test
  @Tag("search")
  void a_killed_night_keeps_what_it_found() throws Exception {
    Path output = directory.resolve("output");
    Process night =
        new ProcessBuilder(
                OrdealJvm.command(
                    "nightly",
                    file("plant: F01").toString(),
                    "--store=" + directory.resolve("shards/1")))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      Await.until(
          "a failure is seen",
          () -> Files.readString(output).contains(", kept in ") || !night.isAlive());
    } finally {
      night.destroyForcibly().waitFor();
    }

    Result merged = merge(BUG);
    assertThat(merged.exitCode()).as(merged.err()).isEqualTo(1);
    assertThat(merged.out()).contains("the search has not finished");
    assertThat(directory.resolve("all/searches/latest/new").resolve(failures().get(0).fileName()))
        .content(UTF_8)
        .contains("expect I");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "target: paxo|unknown target 'paxo'",
        "set: {replica: 3}|replica",
        "plant: M99|unknown bug 'M99'",
        "seed: 1|seeds"
      })
  void a_mistake_is_told_with_its_place_and_nothing_runs(String options, String message)
      throws IOException {
    Result result = run(options, "all");

    assertThat(result.err()).contains("n.yml:3:", message).hasLineCount(1);
    assertThat(result.exitCode()).isEqualTo(254);
    assertThat(directory.resolve("all")).doesNotExist();
  }
}
