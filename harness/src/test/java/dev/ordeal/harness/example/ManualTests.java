package dev.ordeal.harness.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual stays short enough to be read in two hours, and its pages can be found. */
class ManualTests {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final Path MANUAL = ROOT.resolve("docs");
  private static final Pattern PAGE = Pattern.compile("\\b(docs/[a-z]+|project)/[a-z-]+\\.md\\b");

  private static List<Path> files(Path folder, String ending) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(ending)).toList();
    }
  }

  @Test
  void it_has_at_most_forty_thousand_words_on_forty_pages() throws IOException {
    List<Path> pages = files(MANUAL, ".md");
    int words = 0;
    for (Path page : pages) {
      words += Files.readString(page).strip().split("\\s+", -1).length;
    }

    assertThat(pages).hasSizeBetween(1, 40).extracting(Path::getFileName).doesNotHaveDuplicates();
    assertThat(words).isLessThanOrEqualTo(40_000);
  }

  @Test
  void the_index_links_to_every_page() throws IOException {
    Path index = MANUAL.resolve("README.md");

    assertThat(Files.readString(index))
        .contains(
            files(MANUAL, ".md").stream()
                .filter(page -> !page.equals(index))
                .map(page -> "](" + MANUAL.relativize(page))
                .toList());
  }

  @Test
  void each_page_that_a_message_or_a_comment_names_exists() throws IOException {
    Set<String> named = new TreeSet<>();
    try (Stream<Path> modules = Files.list(ROOT)) {
      for (Path code :
          modules.map(each -> each.resolve("src/main")).filter(Files::exists).toList()) {
        for (Path file : files(code, ".java")) {
          PAGE.matcher(Files.readString(file))
              .results()
              .map(MatchResult::group)
              .forEach(named::add);
        }
      }
    }

    assertThat(named).isNotEmpty().allSatisfy(page -> assertThat(ROOT.resolve(page)).exists());
  }
}
