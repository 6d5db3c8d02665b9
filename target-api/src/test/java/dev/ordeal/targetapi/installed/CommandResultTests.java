package dev.ordeal.targetapi.installed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CommandResultTests {
  private static CommandResult run(String script, Duration limit) throws IOException {
    return CommandResult.of(new ProcessBuilder("sh", "-c", script), limit);
  }

  @Test
  void a_failure_has_the_output_and_the_errors_as_its_message() throws IOException {
    CommandResult result = run("echo one; echo two >&2; exit 3", Duration.ofMinutes(1));

    assertThat(result.exitCode()).isEqualTo(3);
    assertThatIOException().isThrownBy(result::linesOrThrow).withMessage("one; two");
  }

  @Test
  void a_command_that_reads_its_input_finds_it_empty() throws IOException {
    assertThat(run("cat; echo done", Duration.ofMinutes(1)).lines()).containsExactly("done");
  }

  @Test
  void the_limit_ends_a_command_that_keeps_its_output_open() {
    assertThatIOException()
        .isThrownBy(() -> run("sleep 3600; true", Duration.ofSeconds(1)))
        .withMessage("sh did not end within 1 s");
  }
}
