package dev.ordeal.harness.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.RunDirectory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class DrawnReportTests {
  @Test
  void a_run_without_its_page_keeps_its_failure() throws IOException {
    RunDirectory run =
        RunDirectory.open(
            Path.of("src/test/resources/releases/5dab7b42/store/scenario/20261229T121023.288Z"));
    ByteArrayOutputStream page = new ByteArrayOutputStream();

    DrawnReport.of(run).orElseThrow().body().writeTo(page);

    assertThat(page.toString(UTF_8)).contains("n3 exited again at each of 3 starts");
  }
}
