package dev.ordeal.harness.junit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Tells whether a test class uses Testcontainers, also through other classes of its project,
 * without running it.
 */
final class ContainerUse {
  private ContainerUse() {}

  static boolean isIn(Class<?> test) {
    String first = test.getName().replace('.', '/');
    String project = first.replaceFirst("^(([^/]+/){1,2}).*", "$1");
    Pattern ownClass = Pattern.compile(Pattern.quote(project) + "[\\w/$]+");
    Set<String> seen = new HashSet<>(Set.of(first));
    Deque<String> unread = new ArrayDeque<>(seen);
    while (!unread.isEmpty()) {
      String code = classFile(test, unread.pop());
      if (code.contains("org/testcontainers/") || code.contains("jdbc:tc:")) {
        return true;
      }
      ownClass
          .matcher(code)
          .results()
          .map(MatchResult::group)
          .filter(seen::add)
          .forEach(unread::add);
    }
    return false;
  }

  /**
   * Errs towards yes: it sees a static initialiser and a call of {@code start}, but not where that
   * is.
   */
  static boolean mayStartWhenLoaded(Class<?> type) {
    String code = classFile(type, type.getName().replace('.', '/'));
    // In a class file, a name follows its length.
    return code.contains("<clinit>") && (code.contains("\0\5start") || code.contains("deepStart"));
  }

  private static String classFile(Class<?> beside, String name) {
    try (InputStream in = beside.getResourceAsStream("/" + name + ".class")) {
      return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
