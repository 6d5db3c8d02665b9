package dev.ordeal.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.ClassPath;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.example.till.PlainExamples;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link PlainExamples} as a user's build would. */
@Tag("junit")
class SilentPassTests {
  @TempDir private static Path directory;
  private static String output;

  @BeforeAll
  static void runAll() throws Exception {
    output =
        new UserProject(directory, ClassPath.ofThisProgram().files())
            .java(
                Map.of("TILL_MODE", "strict"),
                List.of(
                    "-Dordeal.seed=1",
                    "-Dordeal.threads=1",
                    "-da:org.example.till.PlainExamples",
                    "-Djunit.jupiter.extensions.autodetection.enabled=false",
                    UserProject.class.getName(),
                    PlainExamples.class.getName()));
  }

  @Test
  void a_test_that_another_extension_calls_fails() {
    assertThat(output).containsPattern("is_taken_over.. FAILED .*was not simulated");
  }

  @Test
  void a_fault_of_the_network_counts_only_if_nodes_talk_to_each_other() {
    assertThat(output)
        .containsPattern("cuts_unused_links.World. FAILED .*No fault reached anything")
        .containsPattern("cuts_used_links: Passed 4 seeds from 1 on, with \\d fault");
  }

  @Test
  void ordered_tests_with_shared_state_are_refused_and_other_shared_state_is_named() {
    assertThat(output)
        .containsPattern("deletes.. FAILED .*run in an order and share the field USERS")
        .containsPattern("is_the_first: Warning: .*the field calls")
        .doesNotContain("cuts_used_links: Warning");
  }

  @Test
  void asserts_are_on_in_every_package_unless_the_build_turns_them_off() {
    assertThat(output).containsPattern("trips_an_assert.World. FAILED .*a negative amount");
  }

  @Test
  void a_time_out_applies_in_simulated_time_or_the_test_says_that_it_does_not() {
    assertThat(output)
        .containsPattern("is_too_slow.. FAILED .*timed out after 600 seconds")
        .contains(
            "is_slow_in_a_world: Warning: JUnit's time-outs do not apply",
            "is_slow_in_a_world(World) SUCCESSFUL");
  }

  @Test
  void a_variable_that_is_set_only_outside_is_named_without_its_value() {
    assertThat(output)
        .containsPattern("needs_a_variable: Skipped: .*\nNote: .*variable TILL_MODE")
        .contains("PlainExamples listed the environment variables")
        .doesNotContain("TILL_UNSET", "strict");
  }

  @Test
  void the_folder_of_a_nested_test_has_its_outer_class() {
    assertThat(directory.resolve("target/ordeal/PlainExamples.Sharing.is_the_first")).isDirectory();
  }

  @Test
  void a_test_of_quarkus_is_refused_before_its_application_starts() {
    assertThat(output)
        .containsPattern("needs_quarkus.. FAILED .*quarkus-run.jar")
        .doesNotContain("The application has started");
  }
}
