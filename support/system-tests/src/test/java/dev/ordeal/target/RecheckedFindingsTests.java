package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.junit.OrdealSearch;
import dev.ordeal.harness.junit.Search;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.search.Deadline;
import dev.ordeal.search.Recheck;
import dev.ordeal.search.ScenarioFile;
import dev.ordeal.testing.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Asks "is it fixed?" of ZooKeeper's published bugs, and prints the counts. */
@Tag("search")
@Tag("nightly")
class RecheckedFindingsTests {
  @ParameterizedTest
  @CsvSource({
    "2845, 3.4.12",
    "3911, 3.6.3",
    "4643, 3.9.2",
    "4646, 3.9.2",
    "4712, 3.9.3",
    "4925, 3.9.4"
  })
  void it_still_fails_on_the_broken_version_and_never_on_the_fixed_one(String bug, String fix)
      throws Exception {
    Path file = Path.of("../../systems/src/main/resources/findings/ZOOKEEPER-" + bug + ".scenario");
    Scenario broken =
        ScenarioFile.read(file, Registry.load())
            .scenario()
            .expecting(new Failure("nonlinearizable-read", ""));
    Scenario fixed =
        broken.with(broken.plan().with(broken.plan().target().with(Map.of("version", fix))));

    assertThat(answers(bug, broken)).containsOnly(Recheck.Answer.STILL_FAILS);
    // Around 4643, the fixed version has a server that cannot start.
    assertThat(answers(bug, fixed))
        .isSubsetOf(Recheck.Answer.NOT_SEEN, Recheck.Answer.FAILS_IN_ANOTHER_WAY);
  }

  @OrdealSearch
  void an_accepted_stale_read_does_not_excuse_a_stale_replica_of_its_scenario(
      Search search, @TempDir Path known) throws Exception {
    Files.writeString(
        known.resolve("stale.scenario"),
        Files.readString(Path.of("../../docs/found/zookeeper-3.9.3-lost-write.scenario"))
            .replaceFirst("(?m)^expect .*", "expect nonlinearizable-read: stale read"));

    assertThatThrownBy(() ->
            search
                .target(Registry.load().target("zookeeper"))
                .set("version", "3.9.3")
                .nodes(1)
                .nemesis("walk,pause")
                .known(known)
                .seed(1)
                .seeds(1)
                .budget(Duration.ofHours(1))
                .run())
        .hasMessageContaining("new: stale replica")
        .hasMessageContaining("stale.scenario failed in another way");
  }

  private static List<Recheck.Answer> answers(String bug, Scenario scenario) throws Exception {
    List<Recheck.Answer> answers = new ArrayList<>();
    try (TrialSimulator simulator = new TrialSimulator()) {
      for (int seed = 1; seed <= Rounds.of(1, 5); seed++) {
        Recheck runs =
            new Recheck.Runner(seed, 1, Deadline.after(Duration.ofHours(1), () -> false), simulator)
                .all(scenario, Recheck.RUNS, Optional.empty());
        System.out.printf(
            "%s on %s from seed %d: %s fail, %d valid%n",
            bug, scenario.plan().target().version(), seed, runs.count().words(), runs.valid());
        answers.add(runs.answer());
      }
    }
    return answers;
  }
}
