package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineBreaksTests {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"linearizability", "set-full"})
  void a_value_or_a_file_name_begins_no_line(String checker) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("a\nforged.jsonl"),
            """
            {"process":0,"type":"invoke","f":"read"}
            {"process":0,"type":"ok","f":"read","value":"a\\nforged\\rforged"}
            """);

    Result result = Result.of("check", "--checker", checker, file.toString());

    assertThat(result.out() + result.err())
        .contains("a\\nforged")
        .doesNotContainPattern("\n *forged");
  }
}
