package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/**
 * The page that holds the help of every command; the launcher shows it before anything is built.
 */
class CommandsPageTests {
  private static final Path PAGE = Path.of("../docs/reference/commands.md");

  /** Set the system property {@code docs.rewrite} to write the page anew. */
  @Test
  void the_page_shows_the_help_of_every_command() throws IOException {
    StringBuilder page =
        new StringBuilder(
            """
            # Commands

            The help of every command, as `ordeal COMMAND --help-all` prints it. `--help` shows only the common options.
            """);
    CommandLine ordeal = Ordeal.commandLine();
    add(page, "ordeal", ordeal);
    ordeal
        .getSubcommands()
        .forEach((name, command) -> {
          if (!name.equals("help")) {
            add(page, "ordeal " + name, command);
            command
                .getSubcommands()
                .forEach((inner, each) -> add(page, "ordeal " + name + " " + inner, each));
          }
        });
    if (Boolean.getBoolean("docs.rewrite")) {
      Files.writeString(PAGE, page);
    }

    assertThat(PAGE).content(UTF_8).isEqualTo(page.toString()).doesNotContain("null)");
  }

  private static void add(StringBuilder page, String name, CommandLine command) {
    // Other pages link to the exit codes. Their heading is of the third level, since the launcher
    // prints the page up to the next heading of the second.
    String help =
        command
            .getUsageMessage(Ansi.OFF)
            .stripTrailing()
            .replace("\n" + Ordeal.EXIT_CODES, "```\n\n### Exit codes\n\n```text");
    page.append("\n## ").append(name).append("\n\n```text\n").append(help).append("\n```\n");
  }
}
