package dev.ordeal.harness.target.paxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.NodeView;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The search for the node's jar in a distribution and in the source tree. */
class NodeJarTests {
  @TempDir Path root;

  private Path file(String path) throws Exception {
    Path file = root.resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, "");
  }

  @Test
  void found_beside_the_harness_in_a_distribution() throws Exception {
    Path jar = file("ordeal/lib/target-node.jar");
    Path dockerfile = file("ordeal/lib/Dockerfile");

    assertThat(NodeJar.locateAbove(root.resolve("ordeal/harness.jar"))).isEqualTo(jar);
    assertThat(NodeJar.locateAbove(root.resolve("ordeal/lib/harness.jar"))).isEqualTo(jar);
    assertThat(NodeJar.dockerfile(jar)).isEqualTo(dockerfile);
  }

  @Test
  void found_in_the_source_tree() throws Exception {
    Path jar = file("src/target-node/target/target-node.jar");
    Path dockerfile = file("src/target-node/Dockerfile");

    assertThat(NodeJar.locateAbove(root.resolve("src/harness/target/classes"))).isEqualTo(jar);
    assertThat(NodeJar.locateAbove(root.resolve("src/harness/target/h.jar"))).isEqualTo(jar);
    assertThat(NodeJar.dockerfile(jar)).isEqualTo(dockerfile);
  }

  @Test
  void a_missing_jar_is_reported_with_the_way_to_build_it() {
    assertThatThrownBy(() -> NodeJar.locateAbove(root.resolve("a/b/c/d/e/f/g")))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage(
            "target paxos needs target-node.jar: build it with 'mvn -pl target-node -am package',"
                + " or name it with -Dordeal.target-node.jar=FILE");
  }

  @Test
  void a_named_jar_that_is_missing_is_not_replaced_by_another() {
    System.setProperty(NodeJar.PROPERTY, root.resolve("none.jar").toString());
    try {
      assertThatThrownBy(() -> NodeJar.classPath(NodeView.World.LOCAL))
          .hasMessageContaining("none.jar, which is not a file");
    } finally {
      System.clearProperty(NodeJar.PROPERTY);
    }
  }

  @Test
  void the_libraries_that_a_node_fetches_are_those_of_the_build() {
    assertThat(
            ClassPath.ofThisProgram().files().stream().map(each -> each.getFileName().toString()))
        .containsAll(
            NodeJar.LIBRARIES.stream()
                .map(each -> each.split(":", 2)[1].replace(':', '-') + ".jar")
                .toList());
  }
}
