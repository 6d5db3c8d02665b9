package dev.ordeal.harness.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.TrialResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds docs/guides/failures.md to the sections that a report has. */
class ReadingAReportTests {
  private static final Path PAGE =
      Path.of("").toAbsolutePath().resolveSibling("docs/guides/failures.md");

  @TempDir private Path store;

  @Test
  void the_page_explains_each_heading_of_a_report() throws Exception {
    TrialResult result = DemoTrial.run(store);

    Set<String> headings = all("<h2[^>]*>([^<]*)</h2>", Files.readString(result.run().report()));
    Set<String> explained = all("^(?:## |\\| )([A-Z][^|\\n]*?)(?: \\||$)", Files.readString(PAGE));

    assertThat(headings).isNotEmpty();
    assertThat(explained).containsAll(headings);
  }

  private static Set<String> all(String pattern, String text) throws IOException {
    Set<String> found = new LinkedHashSet<>();
    Matcher matcher = Pattern.compile(pattern, Pattern.MULTILINE).matcher(text);
    while (matcher.find()) {
      found.add(matcher.group(1));
    }
    return found;
  }
}
