package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("checkers")
class LocaleCheckTests {
  @Test
  void an_argument_that_has_lost_characters_is_refused() {
    assertThat(LocaleCheck.refusal(new String[] {"check", "\ufffd\ufffdbung.csv"}).orElseThrow())
        .contains("the locale", "bung.csv");
    assertThat(LocaleCheck.refusal(new String[] {"check", "übung.csv"})).isEmpty();
  }

  @Test
  void a_name_within_a_file_is_refused_with_the_locale(@TempDir Path folder) throws Exception {
    Path night =
        Files.writeString(
            folder.resolve("night.yml"),
            "budget: 1m\nmatrix: [{targets: [übung.yml], environments: [sim], nemeses: [none]}]");

    Result result =
        Result.inOwnJvm(Map.of("LC_ALL", "C"), "nightly", night.toString(), "--store=" + folder);

    assertThat(result.err())
        .hasLineCount(1)
        .contains("the locale LC_ALL=C ", "bung.yml", "set LC_ALL=C.UTF-8");
    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_ARGUMENTS);
  }

  @Test
  void output_loses_no_characters_without_a_locale(@TempDir Path folder) throws Exception {
    Path history =
        Files.writeString(
            folder.resolve("history.jsonl"),
            """
            {"process":0,"type":"invoke","f":"read","key":"tür"}
            {"process":0,"type":"ok","f":"read","key":"tür","value":3}
            """);

    assertThat(Result.inOwnJvm(Map.of("LC_ALL", "C"), "check", "--json", history.toString()).out())
        .contains("tür");
  }
}
