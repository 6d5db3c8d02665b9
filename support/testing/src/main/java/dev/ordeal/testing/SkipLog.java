package dev.ordeal.testing;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Notes each skipped test with its reason, in the file that the property {@code ordeal.skipped}
 * names. The last module of a build prints the summary.
 */
public final class SkipLog implements TestExecutionListener {
  /** JUnit creates it. */
  public SkipLog() {}

  /** Prints the summary of the file that is named. */
  public static void main(String[] arguments) throws IOException {
    Path log = Path.of(arguments[0]);
    if (Files.exists(log)) {
      summary(Files.readAllLines(log)).forEach(System.out::println);
    }
  }

  /** Groups the lines of the file by their reasons. */
  public static List<String> summary(List<String> log) {
    Map<String, Set<String>> byReason = new TreeMap<>();
    for (String line : log) {
      String[] parts = line.split("\t", 2);
      byReason.computeIfAbsent(parts[1], reason -> new TreeSet<>()).add(parts[0]);
    }
    List<String> lines = new ArrayList<>();
    byReason.forEach((reason, tests) ->
        lines.add("skipped (%s): %s".formatted(reason, String.join(", ", tests))));
    return lines;
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    note(test, reason);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
      note(test, result.getThrowable().map(Throwable::getMessage).orElse("no reason was given"));
    }
  }

  private static void note(TestIdentifier test, String reason) {
    String why = reason.replaceAll("\\s+", " ");
    String line = name(test) + "\t" + why;
    if (!reason.equals(SkipRules.SLOW)) {
      // A build of some modules has no last one.
      System.out.println(summary(List.of(line)).get(0));
    }
    String log = System.getProperty("ordeal.skipped");
    if (log != null) {
      try {
        Files.createDirectories(Path.of(log).getParent());
        Files.writeString(Path.of(log), line + "\n", CREATE, APPEND);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static String name(TestIdentifier test) {
    Object source = test.getSource().orElse(null);
    if (source instanceof MethodSource method) {
      return method.getJavaClass().getSimpleName() + "." + method.getMethodName();
    }
    return source instanceof ClassSource type
        ? type.getJavaClass().getSimpleName()
        : test.getDisplayName();
  }
}
