package dev.ordeal.targetapi.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.target.ClassPath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finding jars in the user's Maven repositories, and remembering them. */
class MavenArtifactsTests {
  private static final List<String> LOGGING = List.of("org.slf4j:slf4j-simple:2.0.17");

  @TempDir Path lists;

  private List<String> names(List<String> coordinates, String... exclusions) {
    return new MavenArtifacts(lists)
        .resolve(coordinates, List.of(exclusions)).stream()
            .map(jar -> jar.getFileName().toString())
            .toList();
  }

  private Path onlyList() throws Exception {
    try (Stream<Path> files = Files.list(lists)) {
      return files.toList().get(0);
    }
  }

  @Test
  void jars_come_with_all_that_they_need_except_what_is_excluded() {
    assertThat(names(LOGGING)).containsExactly("slf4j-simple-2.0.17.jar", "slf4j-api-2.0.17.jar");
    assertThat(names(LOGGING, "org.slf4j:slf4j-api")).containsExactly("slf4j-simple-2.0.17.jar");
    assertThat(names(LOGGING, "*:slf4j-api")).containsExactly("slf4j-simple-2.0.17.jar");
  }

  @Test
  void a_list_is_remembered_until_one_of_its_jars_is_gone() throws Exception {
    names(LOGGING);
    Path list = onlyList();
    Path other = Files.writeString(lists.resolve("other.jar"), "");
    Files.writeString(list, other + "\n");

    assertThat(names(LOGGING)).containsExactly("other.jar");

    Files.delete(other);
    assertThat(names(LOGGING)).contains("slf4j-simple-2.0.17.jar");
  }

  @Test
  void an_artifact_that_does_not_exist_is_named_in_one_line() {
    assertThatThrownBy(() -> names(List.of("dev.ordeal.absent:nothing:1.0")))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageStartingWith("cannot resolve the class path: Could not ")
        .hasMessageContaining("dev.ordeal.absent:nothing")
        .hasMessageNotContaining("\n");
    assertThatThrownBy(() -> names(List.of("zookeeper")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("expected Maven coordinates as group:artifact:version, found 'zookeeper'");
    assertThatThrownBy(() -> names(LOGGING, "slf4j"))
        .hasMessage("expected an excluded library as group:artifact, found 'slf4j'");
  }

  @Test
  void a_class_path_looks_nothing_up_before_its_entries_are_needed() {
    ClassPath classPath = ClassPath.maven("dev.ordeal.absent:nothing:1.0").excluding("a:b");

    assertThatThrownBy(classPath::entries).hasMessageContaining("dev.ordeal.absent:nothing");
  }
}
