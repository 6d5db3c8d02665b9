package dev.ordeal.harness.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Holds docs/project/found.md to its scenarios, and the README's counts to that page. */
class FoundPageTests {
  private static final Path PAGE = Path.of("../docs/project/found.md");
  private static final Pattern STEPS =
      Pattern.compile("```text\\n(.*?)```.*\\[Scenario]\\((.*?)\\)", Pattern.DOTALL);

  @Test
  void each_loss_of_data_shows_the_steps_of_its_scenario() throws IOException {
    List<String> losses = entries("Confirmed losses");

    assertThat(losses).isNotEmpty();
    for (String entry : losses) {
      Matcher shown = STEPS.matcher(entry);
      assertThat(shown.find()).as(entry).isTrue();
      List<String> steps =
          Files.readAllLines(PAGE.resolveSibling(shown.group(2))).stream()
              .dropWhile(line -> !line.startsWith("expect "))
              .skip(1)
              .filter(line -> !line.startsWith("#"))
              .toList();
      assertThat(shown.group(1).lines()).as(shown.group(2)).isEqualTo(steps);
    }
  }

  @Test
  void the_readme_counts_the_entries() throws IOException {
    assertThat(Files.readString(Path.of("../README.md")))
        .contains(
            "[%d failures that real processes confirm]".formatted(entries("Confirmed").size()),
            " %d of them lose".formatted(entries("Confirmed losses").size()),
            "Another %d ".formatted(entries("Not confirmed").size()));
  }

  private static List<String> entries(String heading) throws IOException {
    return Pattern.compile("\\n## ")
        .splitAsStream(Files.readString(PAGE))
        .filter(section -> section.startsWith(heading))
        .flatMap(section -> Pattern.compile("\\n### ").splitAsStream(section).skip(1))
        .toList();
  }
}
