package dev.ordeal.search.explorer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.runner.registry.Registry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedFileTests {
  @TempDir private Path directory;

  @Test
  void returns_what_was_written_and_merges_with_other_files_line_by_line() throws IOException {
    SeedFile file = file("kill,partition");
    assertThat(file.read()).isEmpty();

    file.write(List.of(SeedPath.parse("7"), SeedPath.parse("4711.3.1"), SeedPath.parse("7")));

    assertThat(file.path()).hasFileName("paxos-nemesis-kill-partition.txt");
    assertThat(file.path())
        .usingCharset(UTF_8)
        .hasContent(
            """
            # ./ordeal replay --target paxos --nemesis kill,partition SEED
            4711.3.1
            7\
            """);
    Files.writeString(file.path(), Files.readString(file.path()) + "\n7\n8.1\n");
    assertThat(file.read().stream().map(SeedPath::toString))
        .containsExactly("4711.3.1", "7", "8.1");
  }

  @Test
  void names_the_line_that_is_no_seed() throws IOException {
    SeedFile file = file("all");
    Files.writeString(file.path(), "# seeds\n12\ntwelve\n");

    assertThatThrownBy(file::read)
        .isInstanceOf(IOException.class)
        .hasMessage(
            file.path()
                + ":3: 'twelve' is not a seed of an exploration: expected e.g. 4711, 4711.3.1 or w4711");
  }

  private SeedFile file(String nemesis) {
    Registry registry = Registry.load();
    return SeedFile.in(
        directory,
        ExplorationSpace.of(
            registry.target("paxos"), registry.workload("register"), registry.faults(), nemesis));
  }
}
