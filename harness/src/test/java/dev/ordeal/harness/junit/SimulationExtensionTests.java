package dev.ordeal.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.ordeal.harness.world.World;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.example.till.SearchExamples;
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
@Tag("junit")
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
            .configurationParameter("ordeal.threads", "1")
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
  void the_java_of_images_is_read_from_the_configuration_of_junit() {
    DiscoverySelector test = selectMethod(TillExamples.class, "retries_blindly", World.class);

    assertThat(run(test, Map.of("ordeal.imageJava", "borrowed")).get("retries_blindly"))
        .endsWith("must be own, tuned or hosted, not borrowed");
  }

  @Test
  void finds_the_lost_answer_and_gives_a_line_that_repeats_it() {
    String failure = said.get("retries_blindly");
    assertThat(failure)
        .startsWith("FAILED charged twice: ")
        .contains("\tat org.example.till.TillExamples.charges(TillExamples.java:")
        .containsPattern("with these faults:\n  [^\n]+\n    \\w+ was at org.example.till.Lines.")
        .doesNotContain("not repeatable");
    assertThat(Path.of(failure.substring(failure.indexOf("Report: ") + 8))).isNotEmptyFile();
    assertThat(
            Path.of(failure.substring(failure.indexOf("Report: ") + 8))
                .resolveSibling("suspects.json"))
        .content(StandardCharsets.UTF_8)
        .contains("PASSES");
    assertThat(Path.of(failure.substring(failure.indexOf("Report: ") + 8)))
        .content(StandardCharsets.UTF_8)
        .contains("your code", "TillExamples#retries_blindly")
        .doesNotContain("Success rate during", "End the reset");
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
        .startsWith("FAILED The fault '" + fault + "' was never injected.");
  }

  @Test
  void a_pass_says_what_ran() {
    assertThat(said.get("retries_with_care"))
        .containsPattern("^SUCCESSFUL Passed 20 seeds from 1 on, with \\d\\d faults: ")
        .containsPattern("Of these runs, [1-9] mutated")
        .contains("Warning: Without any fault, ledger logged java.io.EOFException ");
    assertThat(
            directory.resolve("runs/TillExamples.retries_with_care/without-faults/till1/node.log"))
        .content(StandardCharsets.UTF_8)
        .contains("open for business");
    assertThat(said.get("runs_out_of_time"))
        .startsWith("SUCCESSFUL Passed ")
        .contains("\nNote: The budget of 0.001s ended the search before its 100 seeds");
  }

  @Test
  void a_test_can_steer_by_hand() {
    assertThat(said.get("steers_by_hand")).startsWith("SUCCESSFUL Passed 1 seed");
  }

  @Test
  void the_logging_of_the_command_line_does_not_reach_a_test() {
    assertThat(said.get("logs")).startsWith("SUCCESSFUL");
  }

  @Test
  void a_thread_that_retries_without_a_pause_needs_few_tries_for_a_long_time() {
    assertThat(said.get("retries_without_a_pause")).startsWith("SUCCESSFUL");
  }

  @Test
  void the_resolver_of_netty_finds_the_nodes() {
    assertThat(said.get("reads_the_hosts_file")).startsWith("SUCCESSFUL");
  }

  @Test
  void the_start_of_a_node_is_repeated_if_its_main_method_throws_after_a_fault() {
    assertThat(said.get("fails_to_start_once")).startsWith("SUCCESSFUL");
  }

  @Test
  void a_node_that_crashes_without_a_fault_comes_with_a_command_that_starts_it_for_real()
      throws Exception {
    String command =
        said.get("starts_what_crashes")
            .replaceFirst("(?s).*without the other nodes: ([^\n]*).*", "$1");
    assertThat(command).startsWith("sh ");
    Process real = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true).start();

    assertThat(new String(real.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains("NumberFormatException");
  }

  @Test
  void what_tested_nothing_fails() {
    assertThat(said.get("gives_faults_no_chance"))
        .startsWith("FAILED No fault was injected in 3 seeds");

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

  @Test
  void a_saved_failure_runs_first_whatever_the_seed() {
    assertThat(
            run(
                    selectMethod(TillExamples.class, "retries_blindly", World.class),
                    Map.of("ordeal.seed", "900", "ordeal.seeds", "1"))
                .get("retries_blindly"))
        .startsWith("FAILED charged twice")
        .contains("(saved in ");
  }

  @Test
  @Tag("nightly")
  void several_threads_find_the_setting_that_a_failure_needs() {
    DiscoverySelector test = selectMethod(SearchExamples.class, "needs_a_setting", World.class);
    assertThat(run(test, Map.of("ordeal.seed", "1", "ordeal.threads", "2")).get("needs_a_setting"))
        .contains(
            "With the drawn setting ledger.port=7001", "-Dordeal.faults='set ledger.port=7001'")
        .doesNotContain("ledger.idle");
    assertThat(run(test, Map.of("ordeal.faults", "set ledger.port=7001")).get("needs_a_setting"))
        .startsWith("FAILED java.net.ConnectException");
  }

  @Test
  @Tag("nightly")
  void a_fault_hits_the_first_start_and_the_hang_names_its_thread() {
    assertThat(
            run(
                    selectMethod(SearchExamples.class, "migrates", World.class),
                    Map.of("ordeal.seed", "1"))
                .get("migrates"))
        .startsWith("FAILED app is not ready")
        .contains("to ledger while starting\"")
        .containsPattern(
            "At the end, app \"main\" is in .*sleep at .*Migrating.main\\(SearchExamples.java:");
  }

  @Test
  @Tag("nightly")
  void a_spin_fails_the_test_but_a_later_failure_of_its_own_comes_first() {
    DiscoverySelector test =
        selectMethod(SearchExamples.class, "spins_after_a_restart", World.class);

    assertThat(
            run(test, Map.of("ordeal.seed", "1", "ordeal.seeds", "2")).get("spins_after_a_restart"))
        .startsWith("FAILED Invariant violated (spin)");
    assertThat(
            run(test, Map.of("ordeal.seed", "1", "ordeal.seeds", "1")).get("spins_after_a_restart"))
        .startsWith("FAILED Invariant violated (spin)")
        .contains("(saved in ");
    assertThat(run(test, Map.of("ordeal.seed", "1")).get("spins_after_a_restart"))
        .startsWith("FAILED short outage")
        .contains("At the end, thread \"main\" of app spins");
  }

  @Test
  void a_shutdown_runs_the_hooks_for_thirty_seconds_at_most() {
    assertThat(
            run(
                    selectMethod(SearchExamples.class, "drains", World.class),
                    Map.of(
                        "ordeal.seed",
                        "1",
                        "ordeal.faults",
                        "at 1s: shutdown quick for 0.2s; at 15s: shutdown slow for 0.2s"))
                .get("drains"))
        .startsWith("SUCCESSFUL");
  }

  @Test
  @Tag("nightly")
  void a_peer_that_vanishes_leaves_a_reader_waiting() {
    assertThat(
            run(
                    selectMethod(SearchExamples.class, "reads_without_a_time_out", World.class),
                    Map.of("ordeal.seed", "1"))
                .get("reads_without_a_time_out"))
        .startsWith("FAILED The test has not ended")
        .contains(
            ": vanish ledger for ",
            "test \"test\" waits for its connection to ledger at org.example.till.SearchExamples");
  }

  /** A second turn for the thread would count its end twice, and so end the process. */
  @Test
  void reading_where_a_thread_stands_gives_it_no_second_turn() {
    assertThat(
            run(
                    selectMethod(SearchExamples.class, "greets", World.class),
                    Map.of(
                        "ordeal.seed",
                        "1",
                        "ordeal.faults",
                        "after app log \"hello\" #1: pause app for 0.2s"))
                .get("greets"))
        .startsWith("SUCCESSFUL");
  }

  @Test
  @Tag("nightly")
  void a_run_that_does_not_end_is_abandoned_and_is_no_pass() {
    assertThat(
            run(
                    selectMethod(SearchExamples.class, "polls_for_ever_after_a_fault", World.class),
                    Map.of("ordeal.seed", "1"))
                .get("polls_for_ever_after_a_fault"))
        .startsWith("FAILED Not every run")
        .contains("Seed 2 took", ": kill ledger for");
  }

  @Test
  void a_saved_failure_whose_fault_does_not_land_is_not_called_checked() throws IOException {
    Files.writeString(
        Files.createDirectories(directory.resolve("runs/TillExamples.steers_by_hand"))
            .resolve("failure.scenario"),
        "target simulation-test test=\"org.example.till.TillExamples#steers_by_hand\" starts=[\"ledger\"]\nworkload test\nat 1s: kill ledger for 1s\n");
    assertThat(
            run(
                    selectMethod(TillExamples.class, "steers_by_hand", World.class),
                    Map.of("ordeal.seed", "1"))
                .get("steers_by_hand"))
        .contains("Warning: The saved failure was not checked");
  }
}
