package dev.ordeal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What the manual promises, as the lists in {@code documented} say. */
final class Release {
  static final Path FILES = Path.of("src/test/resources/documented");

  /** Tries one line of a list, and throws if that no longer works. */
  interface Attempt {
    void of(String line) throws Exception;
  }

  private Release() {}

  /** Tries all lines of a list in their order, and fails with those that no longer work. */
  static void tryEach(String list, Attempt attempt) throws IOException {
    List<String> lines =
        Files.readAllLines(FILES.resolve(list)).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .toList();
    assertThat(lines).as(list).isNotEmpty();
    List<String> broken = new ArrayList<>();
    for (String line : lines) {
      try {
        attempt.of(line);
      } catch (Exception e) {
        broken.add(line + "   <- " + e.getMessage());
      }
    }
    failOn(broken, "These lines of " + FILES.resolve(list) + " no longer work");
  }

  /** Fails unless there are no problems. */
  static void failOn(List<String> problems, String heading) {
    if (!problems.isEmpty()) {
      fail("%s (see project/compatibility.md):%n  %s", heading, String.join("\n  ", problems));
    }
  }
}
