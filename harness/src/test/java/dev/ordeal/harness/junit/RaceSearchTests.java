package dev.ordeal.harness.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.ClassPath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulation tests find races between threads, and only those. */
@Tag("junit")
class RaceSearchTests {
  private static final String LIBRARIES = "-Dordeal.races=libraries";
  private static final String SEATS = "org.example.races.SeatExamples";
  private static final String PROGRAMS = "org.example.races.ProgramExamples";

  @TempDir private Path directory;

  private UserProject project() {
    return new UserProject(directory, ClassPath.ofThisProgram().files());
  }

  private static String find(String pattern, String text) {
    assertThat(text).containsPattern(pattern);
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
  }

  @Test
  void races_fail_with_their_places_and_correct_programs_pass() throws Exception {
    assertThat(project().test(SEATS, LIBRARIES))
        .containsPattern(
            "Switch: app \"pool.*\" stopped at Seats.book:\\d+ .write taken.*, and meanwhile \"pool.*\" ran Seats.book:\\d+ .read taken")
        .containsPattern(
            "kill app .*\n(    .*\n)*Switch: app .* stopped at Seats.book:\\d+ .call put")
        .containsPattern("for \\d\\d+ ms, and meanwhile .*\nNote: .*-Dordeal.hold")
        .contains(
            "stopped at ByteArrayBuilder.append:",
            "stopped within LinkedHashMap.",
            "a_sleep_is_long_enough_for_another_thread(World) SUCCESSFUL",
            "work_ends_within_its_time_out(World) SUCCESSFUL",
            "an_initialiser_takes_a_lock(World) SUCCESSFUL",
            "a class initialiser waited for a stopped thread")
        .doesNotContain("not repeatable", "ran differently");
  }

  @Test
  @Tag("nightly")
  void twenty_kinds_of_bug_are_found() throws Exception {
    String output = project().test(PROGRAMS);
    assertThat(output).doesNotContain("no suspects");
    assertThat(output.lines().filter(line -> line.contains("(World) ")))
        .hasSize(20)
        .allMatch(line -> line.contains("FAILED"))
        .noneMatch(line -> line.contains("could not be simulated"))
        .anyMatch(line -> line.contains("Threads of test wait for each other"));
  }

  @Test
  @Tag("nightly")
  void their_corrections_pass() throws Exception {
    assertThat(project().test(PROGRAMS, "-Dfixed=true", "-Dordeal.seeds=40"))
        .contains("and switched threads", "aba(World) SUCCESSFUL")
        .doesNotContain("FAILED", "Warning");
  }

  @ParameterizedTest
  @Tag("nightly")
  @ValueSource(
      strings = {
        SEATS + "#a_seat_is_sold_once",
        SEATS + "#a_library_keeps_both_bytes",
        PROGRAMS + "#dateFormat"
      })
  void a_switch_replays_in_a_new_jvm(String test) throws Exception {
    String failure = project().test(test, LIBRARIES);
    String scenario = find(" replay (\\S+)", failure);
    String words = find("Switch: (.*)\\.", failure);
    String hash =
        find(
            "\"([0-9a-f]{16})\"",
            Files.readString(directory.resolve(scenario).resolveSibling("trace.json")));

    assertThat(directory.resolve(scenario))
        .content(UTF_8)
        .contains("\nswitch at ")
        .doesNotContain("races=");
    assertThat(directory.resolve(scenario).resolveSibling("suspects.json"))
        .content(UTF_8)
        .containsPattern("without 'switch at .*\\n.*PASSES")
        .doesNotContain("without 'wait");
    assertThat(directory.resolve(scenario).resolveSibling("at-failure/test/node.log")).exists();
    assertThat(project().ordeal("replay", scenario)).contains("failed as expected", hash, words);
    assertThat(
            project()
                .test(
                    test,
                    "-Dordeal.seed=" + find("-Dordeal.seed=(\\d+)", failure),
                    "-Dordeal.faults=" + find("faults='(.*)'", failure)))
        .contains("FAILED", words);
    assertThat(project().test(test, "-Dordeal.seed=99")).contains("saved in", words);
  }

  @Test
  @Tag("nightly")
  void a_switch_that_stops_nobody_is_no_pass() throws Exception {
    assertThat(
            project()
                .test(
                    PROGRAMS + "#plainCheck",
                    "-Dordeal.faults=switch at org.example.Gone.book:1 write x #1 for 1ms"))
        .contains("FAILED", "No thread stopped for");
  }

  @ParameterizedTest
  @Tag("nightly")
  @ValueSource(strings = {"0s", "50ms"})
  void no_thread_is_held_for_longer_than_allowed(String hold) throws Exception {
    assertThat(project().test(SEATS + "#a_late_customer_gets_none")).contains("FAILED");
    assertThat(
            project()
                .test(
                    SEATS + "#a_late_customer_gets_none",
                    "-Dordeal.hold=" + hold,
                    "-Dordeal.seeds=20"))
        .contains("Passed 20 seeds", "since a switch was not injected");
  }

  @Test
  @Tag("nightly")
  void a_hang_of_the_program_fails_and_one_of_the_simulator_warns() throws Exception {
    assertThat(project().test("org.example.races.StuckExamples", "-Dordeal.longest-step=5"))
        .contains("an_initialiser_takes_a_monitor(World) SUCCESSFUL", "waited for a stopped thread")
        .containsPattern("FAILED .*looped without end.*Seats.book");
  }
}
