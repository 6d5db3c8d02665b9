package dev.ordeal.harness.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds project/found.md to its scenarios, and the README's counts to that page. */
class FoundPageTests {
  private static final Path PAGE = Path.of("../project/found.md");
  private static final Pattern STEPS =
      Pattern.compile("```text\\n(.*?)```.*\\[Scenario]\\((.*?)\\)", Pattern.DOTALL);

  @Test
  void the_first_loss_of_data_shows_the_steps_of_its_scenario() throws IOException {
    Matcher shown = STEPS.matcher(entries("Confirmed losses").get(0));

    assertThat(shown.find()).isTrue();
    assertThat(shown.group(1).lines())
        .isEqualTo(
            Files.readAllLines(PAGE.resolveSibling(shown.group(2))).stream()
                .dropWhile(line -> !line.startsWith("expect "))
                .skip(1)
                .filter(line -> !line.startsWith("#"))
                .toList());
  }

  @Test
  void the_readme_counts_the_entries() throws IOException {
    assertThat(Files.readString(Path.of("../README.md")))
        .contains(
            "[%d failures that real processes confirm]"
                .formatted(entries("Confirmed").size() + listed("Confirmed")),
            " %d of them lose".formatted(entries("Confirmed losses").size()),
            "Another %d ".formatted(listed("Not confirmed")));
  }

  /** Counts the failures that only their scenarios describe. */
  private static long listed(String heading) throws IOException {
    return sections(heading)
        .flatMap(String::lines)
        .filter(line -> line.startsWith("  - ["))
        .count();
  }

  private static Stream<String> sections(String heading) throws IOException {
    return Pattern.compile("\\n## ")
        .splitAsStream(Files.readString(PAGE))
        .filter(section -> section.startsWith(heading));
  }

  private static List<String> entries(String heading) throws IOException {
    return sections(heading)
        .flatMap(section -> Pattern.compile("\\n### ").splitAsStream(section).skip(1))
        .toList();
  }
}
