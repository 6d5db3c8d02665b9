package dev.ordeal.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.environment.docker.TestEngine;
import dev.ordeal.harness.target.ClassPath;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.example.containers.ContainerExamples;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link ContainerExamples} as a user's build would. */
@Tag("slow")
class TestcontainersTests {
  private static final String EXAMPLES = ContainerExamples.class.getName();

  @TempDir private Path directory;

  private UserProject project() {
    TestEngine.engine();
    return new UserProject(directory, ClassPath.ofThisProgram().files());
  }

  @Test
  void a_refusal_names_its_line_and_nothing_is_set_up_outside() throws Exception {
    assertThat(project().test(EXAMPLES + "#asks_for_privileges"))
        .containsPattern(
            "FAILED .*The setting Privileged .* cannot be simulated.*\n\tat .*asks_for_privileges\\(ContainerExamples.java:")
        .doesNotContain("The class is set up");
  }

  @Test
  @Tag("nightly")
  void containers_are_nodes_and_a_failure_names_its_request() throws Exception {
    assertThat(project().test(EXAMPLES))
        .contains(
            "works_as_on_docker() SUCCESSFUL",
            "builds_its_image(World) SUCCESSFUL",
            "expected: <[1]> but was: <[2]>",
            "counter was about to answer test: POST /count\n")
        .doesNotContain(
            "is_disabled(World)", "is_not_enabled(World)", "not repeatable", "ran differently");
    assertThat(
            directory.resolve("target/ordeal/ContainerExamples.retries_blindly/latest/report.md"))
        .content(StandardCharsets.UTF_8)
        .containsOnlyOnce("s: Reset the connections");
  }
}
