package dev.ordeal.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.example.DemoTrial;
import dev.ordeal.report.page.HistoryReport;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Draws the picture of the tour again; {@code -Ddocs.rewrite=true} replaces it. */
class ReadmePictureTests {
  private static final Path PICTURE = Path.of("../docs/stale-read.svg");

  @TempDir private Path store;

  @Test
  void the_command_of_the_readme_still_draws_its_picture() throws Exception {
    TrialResult result = DemoTrial.run(store);

    String picture =
        HistoryReport.of(result.run().history(), result.history(), result.verdict())
            .svg()
            .orElseThrow();

    if (Boolean.getBoolean("docs.rewrite")) {
      Files.writeString(PICTURE, picture);
    }
    assertThat(PICTURE).usingCharset(UTF_8).hasContent(picture);
  }
}
