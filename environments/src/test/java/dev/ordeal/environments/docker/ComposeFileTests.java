package dev.ordeal.environments.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComposeFileTests {
  @Test
  void the_released_type_reads_and_writes_the_value_of_the_option() {
    ComposeFile file = ComposeFile.parse("a.yml,b.yml").without(List.of("agent")).with("tests");

    assertThat(file)
        .isEqualTo(
            new ComposeFile(
                List.of(Path.of("a.yml"), Path.of("b.yml")), List.of("agent"), List.of("tests")))
        .hasToString("a.yml,b.yml,without:agent,with:tests");
    assertThat(file.notes()).singleElement().asString().endsWith(": agent");
  }
}
