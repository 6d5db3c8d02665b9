package dev.ordeal.environments.docker.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a search without {@code --compose}. */
class FoundFilesTests {
  @TempDir private Path folder;

  private Path file(String name) throws IOException {
    return Files.writeString(folder.resolve(name), "");
  }

  private static List<Path> foundFrom(Path start) throws IOException {
    return ComposeFiles.foundFrom(start).orElseThrow().files().stream()
        .map(Path::normalize)
        .toList();
  }

  @Test
  void the_override_follows_its_file_also_from_a_folder_below() throws IOException {
    file("docker-compose.yml");
    List<Path> expected = List.of(file("compose.yaml"), file("compose.override.yml"));

    assertThat(foundFrom(folder)).isEqualTo(expected);
    assertThat(foundFrom(Files.createDirectory(folder.resolve("tests")))).isEqualTo(expected);
  }

  @Test
  void the_files_of_the_variable_replace_the_usual_ones() throws IOException {
    file("compose.yaml");
    file("compose.override.yml");
    Files.writeString(folder.resolve(".env"), "COMPOSE_FILE=a.yml:b.yml\n");

    assertThat(foundFrom(folder)).containsExactly(folder.resolve("a.yml"), folder.resolve("b.yml"));
  }
}
