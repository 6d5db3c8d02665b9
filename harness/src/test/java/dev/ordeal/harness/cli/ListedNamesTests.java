package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds the manual's tables to {@code ordeal list}. They say more, so they are not generated. */
class ListedNamesTests {
  private static final Pattern LISTED = Pattern.compile("(?m)^\\S+");
  private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");

  @ParameterizedTest
  @CsvSource({
    "workloads, workloads.md, | workload | what must hold |",
    "checkers, checkers.md, | `--checker` |",
    "models, checkers.md, | `--model` |"
  })
  void a_table_has_the_names_that_list_prints(String topic, String page, String head)
      throws IOException {
    List<String> listed =
        LISTED.matcher(Result.of("list", topic).out()).results().map(name -> name.group()).toList();
    List<String> firstColumn =
        Files.readAllLines(Path.of("../docs/reference", page)).stream()
            .dropWhile(line -> !line.startsWith(head))
            .skip(2)
            .takeWhile(line -> line.startsWith("|"))
            .flatMap(row -> QUOTED.matcher(row.substring(0, row.indexOf('|', 1))).results())
            .map(name -> name.group(1))
            .toList();

    assertThat(firstColumn).isNotEmpty().containsExactlyInAnyOrderElementsOf(listed);
  }
}
