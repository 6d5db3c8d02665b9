package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportCommandTests {
  @TempDir private Path folder;
  private Path stale;

  @BeforeEach
  void write_a_history() throws IOException {
    stale =
        Files.writeString(
            folder.resolve("history.edn"),
            """
            {:process 0 :type :invoke :f :write :value 1}
            {:process 0 :type :ok :f :write :value 1}
            {:process 1 :type :invoke :f :read}
            {:process 1 :type :ok :f :read :value nil}
            """);
  }

  @Test
  void writes_a_page_beside_the_history() throws IOException {
    Path page = folder.resolve("history.edn.html");

    Result report = Result.of("report", folder.toString());

    assertThat(report.exitCode()).isEqualTo(ExitCode.INVALID);
    assertThat(report.out()).contains("Stale read", "report: " + page);
    assertThat(page).content(UTF_8).contains("<h1 id=\"verdict\">Invalid</h1>");

    Files.delete(page);
    Result check = Result.of("check", "--report", stale.toString());
    assertThat(check.out()).contains("Stale read", "report: " + page);
    assertThat(page).exists();
  }

  @Test
  void keeps_json_lines_free_of_other_text() {
    Result report = Result.of("report", "--json", stale.toString());

    assertThat(report.out().lines()).singleElement().asString().startsWith("{\"file\":");
    assertThat(report.err()).contains("report: ");
  }

  @Test
  void draws_the_counterexample_as_text_and_as_a_picture() {
    Path picture = folder.resolve("bug.svg");

    assertThat(Result.of("report", "--as", "text", stale.toString()).out())
        .contains("proc 1", "[✗ read → null]");
    Result.of("report", "--as", "svg", "--output", picture.toString(), stale.toString());

    assertThat(picture).content(UTF_8).startsWith("<svg");
  }

  @Test
  void refuses_outputs_that_cannot_be() {
    String file = stale.toString();
    Path missing = folder.resolve("missing/a.html");

    assertThat(Result.of("report", "--output", "a.html", file, file).err())
        .startsWith("ordeal: --output takes the report of one history, not of 2");
    assertThat(Result.of("report", "--as", "text", "--output", "a", file).err())
        .startsWith("ordeal: --output: a drawing as text is printed");
    Result nowhere = Result.of("report", "--output", missing.toString(), file);
    assertThat(nowhere.exitCode()).isEqualTo(ExitCode.BAD_ARGUMENTS);
    assertThat(nowhere.err()).startsWith("ordeal: cannot write " + missing);
    assertThat(Result.of("report", "--report", file).exitCode()).isEqualTo(ExitCode.BAD_ARGUMENTS);
  }
}
