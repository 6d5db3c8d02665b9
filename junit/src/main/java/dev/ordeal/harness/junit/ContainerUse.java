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
import java.util.stream.Stream;

/**
 * Tells whether a test class uses Testcontainers, also through other classes of its project,
 * without running it.
 */
final class ContainerUse {
  private static final Pattern CLASS_NAME = Pattern.compile("[a-z]\\w*+(?:/[\\w$]++)++");
  private static final Pattern OF_TOOLS = Pattern.compile("(java|org/junit|dev/ordeal)/.*");

  private static final ClassValue<Boolean> KNOWN =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> test) {
          return search(test);
        }
      };

  private ContainerUse() {}

  static boolean isIn(Class<?> test) {
    return KNOWN.get(test);
  }

  /** Of other package roots, it reads only the classes that the project names. */
  private static boolean search(Class<?> test) {
    String first = test.getName().replace('.', '/');
    String project = first.replaceFirst("^(([^/]+/){1,2}).*", "$1");
    Pattern ownClass = Pattern.compile(Pattern.quote(project) + "[\\w/$]+");
    Set<String> seen = new HashSet<>(Set.of(first));
    Deque<String> unread = new ArrayDeque<>(seen);
    while (!unread.isEmpty()) {
      String type = unread.pop();
      String code = classFile(test, type);
      if (code.contains("org/testcontainers/") || code.contains("jdbc:tc:")) {
        return true;
      }
      if (type.startsWith(project)) {
        Stream.concat(
                ownClass.matcher(code).results().map(MatchResult::group),
                CLASS_NAME
                    .matcher(code)
                    .results()
                    .map(MatchResult::group)
                    .filter(OF_TOOLS.asMatchPredicate().negate()))
            .filter(seen::add)
            .forEach(unread::add);
      }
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
