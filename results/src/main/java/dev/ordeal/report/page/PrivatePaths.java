package dev.ordeal.report.page;

import dev.ordeal.report.RunDirectory;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes the directories of this machine from a text, and keeps the file names. A path whose first
 * directory does not exist here is kept, because it is more likely a key of the system under test,
 * such as {@code /locks/a}.
 */
final class PrivatePaths {
  private static final String NAME = "[^\\s/:;,'\"`|()\\[\\]{}<>=]++";
  private static final Pattern FIRST = Pattern.compile("(?<![\\w.…])/" + NAME);
  private static final Pattern NEXT = Pattern.compile("/" + NAME);

  /** The longest name of a file. */
  private static final int NAME_MAX = 255;

  private PrivatePaths() {}

  static String removed(String text, RunDirectory run) {
    // These paths may end in the name of the user.
    List<String> known =
        List.of(
            run.path().toAbsolutePath().toString(),
            System.getProperty("user.dir"),
            System.getProperty("user.home"));
    StringBuilder rest = new StringBuilder();
    Matcher first = FIRST.matcher(text);
    int done = 0;
    for (int from = 0; from < text.length() && first.find(from); ) {
      int start = first.start();
      from = end(text, start);
      String path = text.substring(start, from);
      String bare = path.replaceFirst("\\.+$", "");
      if (known.contains(bare)) {
        rest.append(text, done, start).append('…');
        done = start + bare.length();
      } else if (path.lastIndexOf('/') > 0 && exists(path.substring(0, path.indexOf('/', 1)))) {
        rest.append(text, done, start).append('…');
        done = start + path.lastIndexOf('/');
      }
    }
    return rest.append(text, done, text.length()).toString();
  }

  /** Returns where a path ends. A name has blanks or brackets in it only if such a file exists. */
  private static int end(String text, int start) {
    Matcher next = NEXT.matcher(text);
    int end = start;
    boolean isHere = true;
    while (next.region(end, text.length()).lookingAt()) {
      int most = Math.min(text.length(), end + 1 + NAME_MAX);
      end = next.end();
      for (int i = end + 1; isHere && i <= most && "/\n".indexOf(text.charAt(i - 1)) < 0; i++) {
        boolean endsWord = i == text.length() || !Character.isLetterOrDigit(text.charAt(i));
        end = endsWord && exists(text.substring(start, i)) ? i : end;
      }
      isHere = isHere && exists(text.substring(start, end));
    }
    return end;
  }

  private static boolean exists(String path) {
    try {
      return Files.exists(Path.of(path));
    } catch (InvalidPathException noFile) {
      return false;
    }
  }
}
