package dev.ordeal.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.ordeal.harness.world.World;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.example.till.TillExamples;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;

/** Runs the simulation tests of {@link TillExamples}, and reads what their user would. */
@Tag("slow")
class SimulationExtensionTests {
  @TempDir private static Path directory;
  private static Map<String, String> said;

  @BeforeAll
  static void runAll() {
    said = run(selectClass(TillExamples.class), Map.of("ordeal.seed", "1"));
  }

  /** Returns for each test its status, followed by its failure or its summary. */
  private static Map<String, String> run(DiscoverySelector tests, Map<String, String> settings) {
    Map<String, String> summaries = new TreeMap<>();
    Map<String, String> ends = new TreeMap<>();
    for (Event event :
        EngineTestKit.engine("junit-jupiter")
            .selectors(tests)
            .configurationParameters(settings)
            .configurationParameter("ordeal.store", directory.resolve("runs").toString())
            .outputDirectoryCreator(new InDirectory(directory.resolve("attached")))
            .execute()
            .testEvents()
            .list()) {
      String name = event.getTestDescriptor().getDisplayName().replaceFirst("\\(.*", "");
      Object payload = event.getPayload().orElse("");
      if (payload instanceof ReportEntry entry) {
        summaries.put(name, entry.getKeyValuePairs().getOrDefault("simulation", ""));
      } else if (payload instanceof TestExecutionResult result) {
        ends.put(
            name,
            result.getStatus()
                + " "
                + result.getThrowable().map(Throwable::getMessage).orElse(summaries.get(name)));
      }
    }
    return ends;
  }

  @Test
  void finds_the_lost_answer_and_gives_a_line_that_repeats_it() {
    String failure = said.get("retries_blindly");
    assertThat(failure)
        .startsWith("FAILED charged twice: ")
        .contains("\tat org.example.till.TillExamples.charges(TillExamples.java:")
        .containsPattern("with these faults:\n  [^\n]+\nTo run it again")
        .doesNotContain("not repeatable");
    assertThat(Path.of(failure.substring(failure.indexOf("Report: ") + 8))).isNotEmptyFile();
    Matcher again =
        Pattern.compile("-Dordeal.seed=(\\d+).*? -Dordeal.faults='(.*)'").matcher(failure);
    assertThat(again.find()).isTrue();

    Map<String, String> repeated =
        run(
            selectMethod(TillExamples.class, "retries_blindly", World.class),
            Map.of("ordeal.seed", again.group(1), "ordeal.faults", again.group(2)));

    assertThat(repeated.get("retries_blindly"))
        .startsWith(failure.substring(0, failure.indexOf("\nSeed")));
  }

  @Test
  void a_fault_that_was_given_must_land() {
    String fault = "after till1 fsync \"*\" #1: kill till1 for 2s";

    Map<String, String> repeated =
        run(
            selectMethod(TillExamples.class, "retries_with_care", World.class),
            Map.of("ordeal.faults", fault));

    assertThat(repeated.get("retries_with_care"))
        .startsWith("FAILED The fault '" + fault + "' never landed.");
  }

  @Test
  void a_pass_says_what_ran() {
    assertThat(said.get("retries_with_care"))
        .matches("SUCCESSFUL Passed 20 seeds from 1 on, with \\d\\d faults: .*");
    assertThat(said.get("runs_out_of_time"))
        .startsWith("SUCCESSFUL Passed ")
        .contains("\nNote: The budget of 0.001s ended the search before its 100 seeds");
  }

  @Test
  void a_test_can_steer_by_hand() {
    assertThat(said.get("steers_by_hand")).startsWith("SUCCESSFUL Passed 1 seed");
  }

  @Test
  void what_tested_nothing_fails() {
    assertThat(said.get("gives_faults_no_chance")).startsWith("FAILED No fault landed in 3 seeds");

    assertThat(said.get("starts_what_crashes"))
        .startsWith("FAILED broken has crashed without any fault")
        .contains("NumberFormatException");
    assertThat(said.get("starts_what_is_not_there"))
        .startsWith("FAILED")
        .contains("missing cannot start", "no-coordinates");
    assertThat(said.get("never_ends"))
        .startsWith("FAILED The test has not ended after 30s")
        .contains("TillExamples.never_ends");
  }

  @Test
  void a_false_assumption_skips_the_test_or_a_later_seed() {
    assertThat(said.get("assumes"))
        .startsWith("ABORTED")
        .contains("no ledger for assumes(World) [inside]");
    assertThat(said.get("assumes_an_answer"))
        .contains("assumption")
        .doesNotContain("Passed 6 seeds", "ABORTED", "Report:");
  }
}
