package dev.ordeal.targetapi.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ShellTests {
  private static final String LETTERS = "a1 '\"\\$`;|&()<>*?[]{}~#!,=%\n\t\033\u009bä";

  @Test
  void aShellReadsEveryArgumentAsItWas() throws Exception {
    SplittableRandom random = new SplittableRandom(1);
    List<String> arguments = new ArrayList<>(List.of("", "a;b", "a|b", "my exp $(echo x).yml"));
    while (arguments.size() < 500) {
      StringBuilder argument = new StringBuilder();
      random
          .ints(random.nextInt(1, 5), 0, LETTERS.length())
          .forEach(index -> argument.append(LETTERS.charAt(index)));
      arguments.add(argument.toString());
    }
    String quoted = arguments.stream().map(Shell::quoted).collect(Collectors.joining(" "));

    Process shell = new ProcessBuilder("bash").redirectErrorStream(true).start();
    try (OutputStream input = shell.getOutputStream()) {
      input.write(("printf '%s\\0' " + quoted).getBytes(UTF_8));
    }

    assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8))
        .isEqualTo(String.join("\0", arguments) + "\0");
    assertThat(quoted).doesNotContainPattern("\\p{Cc}");
  }

  @Test
  void quotesOnlyWhatNeedsIt() {
    assertThat(Shell.ordeal("replay", "my file", "--seed", 7))
        .endsWith("ordeal replay 'my file' --seed 7");
  }
}
