package dev.ordeal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.experiment.ExperimentFile;
import dev.ordeal.harness.nightly.NightFile;
import dev.ordeal.harness.target.Port;
import dev.ordeal.runner.registry.Registry;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads files with every key of a release. The readers refuse a key that they do not know. */
class StoredFilesTests {
  private static final Path RELEASES = Path.of("../../harness/src/test/resources/releases");
  private static final Path FIRST = RELEASES.resolve("3eb57d82/files");
  private static final Path LAST = RELEASES.resolve("e7f31f73/files");

  @Test
  void nights_are_read() {
    assertThat(NightFile.read(FIRST.resolve("nightly.yml")).matrix()).isNotEmpty();
    assertThat(NightFile.read(FIRST.resolve("every-key-night.yml")).matrix()).isNotEmpty();
    assertThat(NightFile.read(LAST.resolve("keys-of-nights.yml")).matrix()).hasSize(4);
  }

  @Test
  void experiments_are_read() {
    assertThat(ExperimentFile.read(FIRST.resolve("every-key-experiment.yml")).steadyState())
        .isNotEmpty();
    assertThat(ExperimentFile.read(LAST.resolve("keys-of-experiments.yml")).steadyState())
        .hasSize(13);
  }

  @ParameterizedTest
  @CsvSource({"http, 8080", "sql, 5432", "lists, 5432", "program, 27017", "built-in, 2479"})
  void target_files_are_read(String client, int port) {
    Path file = LAST.resolve("target-" + client + ".yml");
    assertThat(Registry.load().target(file.toString()).ports()).map(Port::number).contains(port);
  }
}
