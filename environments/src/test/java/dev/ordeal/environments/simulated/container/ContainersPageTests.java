package dev.ordeal.environments.simulated.container;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the manual's table of settings to {@link ContainerSetting}. */
class ContainersPageTests {
  private static final Path PAGE = Path.of("../docs/reference/simulator.md");
  private static final String HEAD =
      "| Compose | Testcontainers | in the simulation |\n|---|---|---|\n";

  /** Set the system property {@code docs.rewrite} to write the table anew. */
  @Test
  void the_page_has_every_setting() throws IOException {
    String page = Files.readString(PAGE);
    assertThat(page).contains(HEAD);
    int from = page.indexOf(HEAD) + HEAD.length();
    String rows =
        Stream.of(ContainerSetting.values())
            .map(ContainersPageTests::row)
            .collect(Collectors.joining("\n"));
    String expected = page.substring(0, from) + rows + page.substring(page.indexOf("\n\n", from));
    if (Boolean.getBoolean("docs.rewrite")) {
      Files.writeString(PAGE, expected);
    }

    assertThat(PAGE).usingCharset(UTF_8).hasContent(expected);
  }

  private static String row(ContainerSetting row) {
    return "| %s | %s | **%s**%s |"
        .formatted(
            row.keys(ContainerSetting.Format.COMPOSE).isEmpty()
                ? "a mount"
                : cell(row.keys(ContainerSetting.Format.COMPOSE)),
            cell(row.keys(ContainerSetting.Format.ENGINE)),
            row.treatment.name().toLowerCase(Locale.ROOT),
            row.effect.isEmpty() ? "" : ": " + row.effect);
  }

  private static String cell(List<String> keys) {
    return keys.stream()
        .map(key -> "`" + key.replace("=", ": ").replace(",", ", ").replace("|", "\\|") + "`")
        .collect(Collectors.joining(", "));
  }
}
