package dev.ordeal.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.ClassPath;
import java.nio.file.Path;
import org.example.till.ExcuseExamples;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link ExcuseExamples} as a user's build would. */
@Tag("junit")
class ExcusedErrorsTests {
  @Test
  void only_a_connection_error_during_a_fault_is_excused(@TempDir Path directory) throws Exception {
    assertThat(
            new UserProject(directory, ClassPath.ofThisProgram().files())
                .test(ExcuseExamples.class.getName()))
        .contains("passes_errors_on(World, TestInfo) SUCCESSFUL")
        .containsPattern(
            "with a fault, [12] reached the end of the test, and an excused error ended [12]")
        .containsPattern("adds_twice.World. FAILED .*expected: <a> but was: <a a>")
        .containsPattern("never_survives.World. FAILED .*No run with a fault reached the end")
        .containsPattern("fails_after_healing.World. FAILED .*still lost")
        .containsPattern("fails_long_after_the_fault.World. FAILED .*still lost");
  }
}
