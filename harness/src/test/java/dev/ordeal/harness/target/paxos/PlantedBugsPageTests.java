package dev.ordeal.harness.target.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.PlantedBug;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** docs/planted-bugs.md describes its bugs in the words of {@code ordeal list bugs}. */
class PlantedBugsPageTests {
  private static final Path PAGE = Path.of("../docs/planted-bugs.md");

  /** An id, its sentence, and perhaps in brackets where the bug is known from. */
  private static final Pattern ROW =
      Pattern.compile("- \\*\\*([FM]\\d\\d)\\*\\* (.+?)(?: \\(.*\\))?");

  @Test
  void each_bug_of_the_page_has_its_own_sentence() throws IOException {
    List<String> rows =
        Files.readAllLines(PAGE).stream()
            .map(ROW::matcher)
            .filter(Matcher::matches)
            .map(row -> row.group(1) + ": " + row.group(2))
            .toList();

    assertThat(rows)
        .isNotEmpty()
        .isSubsetOf(new PaxosTarget().plants().stream().map(PlantedBugsPageTests::words).toList());
  }

  private static String words(PlantedBug bug) {
    return bug.id() + ": " + bug.sentence();
  }
}
