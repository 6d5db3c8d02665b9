package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that Ordeal accepts the options of each challenge, as its section shows them. */
class ChallengeCommandsTests {
  private static final Path PAGE = Path.of("../docs/guides/maelstrom.md");
  private static final Pattern COMMAND =
      Pattern.compile("(?m)(?:^|`)\\./ordeal (test --node \\./my-node [^`\\n]*)");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| \\d[^|]*\\|[^`\\n]*`(--[^`]*)`");

  static Stream<String> commands() throws IOException {
    List<String> commands = new ArrayList<>();
    List<String> sections = List.of(Files.readString(PAGE).split("(?m)^### [1-6]: ", -1));
    for (String text : sections.subList(1, sections.size())) {
      Matcher command = COMMAND.matcher(text);
      assertThat(command.find()).as("a command in %s", text).isTrue();
      commands.add(command.group(1));
      ROW.matcher(text)
          .results()
          .forEach(row -> commands.add(command.group(1) + " " + row.group(1)));
    }
    return commands.stream();
  }

  /** The program does not exist, and Ordeal looks for it once all options are right. */
  @ParameterizedTest
  @MethodSource("commands")
  void the_options_of_a_challenge_are_accepted(String command) {
    Result result = Result.of(command.strip().split(" +", -1));

    assertThat(result.err()).contains("the program ./my-node does not exist");
  }
}
