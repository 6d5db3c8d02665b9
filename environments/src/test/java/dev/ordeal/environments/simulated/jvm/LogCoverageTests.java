package dev.ordeal.environments.simulated.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogCoverageTests {
  @TempDir private Path directory;

  @Test
  void messages_that_differ_in_numbers_are_of_one_kind() {
    assertThat(LogCoverage.kind("12.345678 INFO [main:Peer@42] - New election. My id = 3"))
        .isEqualTo(LogCoverage.kind("13.000001 INFO [main:Peer@42] - New election. My id = 1"))
        .isEqualTo("INFO - New election. My id");
  }

  @Test
  void each_kind_is_counted_once() throws Exception {
    LogCoverage coverage = new LogCoverage();
    coverage.add(Files.writeString(directory.resolve("1"), "1 up\n2 up\n3 down\n"));
    coverage.add(Files.writeString(directory.resolve("2"), "4 down\n5 up\n"));
    coverage.add(directory.resolve("missing"));

    assertThat(coverage.kinds().cardinality()).isEqualTo(2);
  }
}
