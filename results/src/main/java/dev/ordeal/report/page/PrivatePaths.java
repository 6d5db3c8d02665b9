package dev.ordeal.report.page;

import dev.ordeal.report.RunDirectory;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes the directories of this machine from a text, and keeps the file names. A path whose first
 * directory does not exist here is kept, because it is more likely a key of the system under test,
 * such as {@code /locks/a}.
 */
final class PrivatePaths {
  private static final String NAME = "[^\\s/:;,'\"`|()\\[\\]{}<>=]++";
  private static final Pattern PATH =
      Pattern.compile("(?<![\\w.…])/(%1$s)(?:/%1$s)*?/(%1$s)(?!/%1$s)".formatted(NAME));

  private PrivatePaths() {}

  static String removed(String text, RunDirectory run) {
    String rest = text;
    // These paths may contain spaces, and may end in the name of the user.
    for (String known :
        List.of(
            run.path().toAbsolutePath().toString(),
            System.getProperty("user.dir"),
            System.getProperty("user.home"))) {
      if (known.length() > 1) {
        Pattern whole =
            Pattern.compile("(?<![\\w.])" + Pattern.quote(known) + "(?![\\w-])(/" + NAME + ")*");
        rest =
            whole
                .matcher(rest)
                .replaceAll(
                    end ->
                        Matcher.quoteReplacement(end.group(1) == null ? "…" : "…" + end.group(1)));
      }
    }
    return PATH.matcher(rest).replaceAll(path -> Matcher.quoteReplacement(shown(path)));
  }

  private static String shown(MatchResult path) {
    try {
      if (!Files.isDirectory(Path.of("/", path.group(1)))) {
        return path.group();
      }
    } catch (InvalidPathException noFolder) {
      return path.group();
    }
    return "…/" + path.group(2);
  }
}
