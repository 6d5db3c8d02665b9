package dev.ordeal.simulator.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskFilesTests {
  @TempDir private Path directory;

  /**
   * The disk must report a file that it cannot track. It records no fsync for such a file, so a
   * simulated power failure would give a wrong result.
   */
  @Test
  void a_file_that_cannot_be_tracked_is_an_error_but_a_missing_one_is_not() throws IOException {
    Path log = Files.createFile(directory.resolve("log"));
    Path notAFolder = Files.createFile(directory.resolve("links"));
    DiskFiles files = new DiskFiles(directory, notAFolder);

    assertThat(files.at(directory.resolve("missing"))).isEmpty();
    assertThatIOException().isThrownBy(() -> files.at(log));
  }
}
