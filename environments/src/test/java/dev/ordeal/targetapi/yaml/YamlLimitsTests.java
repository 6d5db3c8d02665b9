package dev.ordeal.targetapi.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.docker.compose.ComposeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlLimitsTests {
  @TempDir Path folder;

  /** Returns lines that each refer to the line before, wherever the form has a star. */
  private static String chain(String first, String form, int lines) {
    StringBuilder text = new StringBuilder("a0: &a0 " + first + "\n");
    for (int i = 1; i <= lines; i++) {
      text.append("a%d: &a%1$d %s\n".formatted(i, form.replace("*", "*a" + (i - 1) + " ")));
    }
    return text.toString();
  }

  static Stream<Arguments> tooLarge() {
    return Stream.of(
        Arguments.of("50000 values", chain("[]", "[*, *]", 24)),
        Arguments.of("50000 values", chain("x", "{a: *, b: *}", 24)),
        Arguments.of("50000 values", chain("{a: x}", "{<<: [*, *]}", 24)),
        Arguments.of("50000 values", "- x\n".repeat(100_000)),
        Arguments.of("3 MiB of text", chain("x".repeat(100_000), "[*, *]", 5)),
        Arguments.of("256 deep", chain("x", "[".repeat(100) + "*" + "]".repeat(100), 3)),
        Arguments.of("is part of", "a: &a {<<: *a}"));
  }

  @ParameterizedTest(name = "{index}: {0}")
  @MethodSource("tooLarge")
  void refuses_what_expands_past_a_limit(String limit, String text) throws IOException {
    Path file = Files.writeString(folder.resolve("big.yml"), text);

    assertThatThrownBy(() -> Yaml.read(file)).hasMessageMatching(".*big.yml:\\d+:\\d+: .*" + limit);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "include: [compose.yml, big.yml]",
        "include: [{path: [big.yml]}]",
        "services:\n  a:\t{ports: !reset [], extends: {file: big.yml}}"
      })
  void compose_is_not_given_such_a_file(String text) throws IOException {
    Files.writeString(folder.resolve("big.yml"), chain("x", "[*, *]", 17));
    Path file = Files.writeString(folder.resolve("compose.yml"), text);

    assertThatThrownBy(() -> new ComposeFiles(List.of(file)).services())
        .hasMessageContainingAll("big.yml:", "500000 values");
  }

  @Test
  void many_small_aliases_are_read() {
    assertThat(Yaml.parse("t", "- &a {b: c}\n" + "- *a\n".repeat(300)).list()).hasSize(301);
  }
}
