package dev.ordeal.environments.simulated.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("java")
@Tag("nightly")
class PreparedDataTests {
  @TempDir Path cache;
  @TempDir Path programs;

  @BeforeAll
  static void needsSimulator() throws Exception {
    Needs.jdk25(SimulatorJvm::find);
  }

  private Path prepared(String script) throws IOException {
    return PreparedData.in(cache, script, programs + ":/usr/bin:/bin");
  }

  private void install(String body) throws IOException {
    Files.writeString(programs.resolve("create"), body);
  }

  @Test
  void the_script_runs_again_only_for_another_input_or_damaged_data() throws IOException {
    String script = "bash < " + programs + "/create > $1/file";
    install("echo $SRANDOM");
    Path first = prepared(script);
    assertThat(prepared(script)).isEqualTo(first);
    String drawn = Files.readString(first.resolve("file"));
    Files.delete(first.resolve("file"));
    assertThat(prepared(script).resolve("file")).usingCharset(UTF_8).hasContent(drawn);
    install("echo new");
    assertThat(prepared(script).resolve("file")).hasContent("new");
  }

  @Test
  void a_script_that_fails_is_quoted_and_leaves_nothing() {
    assertThatThrownBy(() -> prepared("echo no licence; exit 3"))
        .hasMessage("the script that prepares the data ends with exit code 3: no licence");
    assertThat(cache).isEmptyDirectory();
  }
}
