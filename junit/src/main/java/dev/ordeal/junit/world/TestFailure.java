package dev.ordeal.junit.world;

import dev.ordeal.harness.target.OwnCode;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Why a run of a test failed.
 *
 * @param kind equal for two runs that fail in the same way
 * @param stack where it happened, a line for each frame
 * @param isOfContainerStart whether Testcontainers could not start a container
 */
record TestFailure(String kind, String message, List<String> stack, boolean isOfContainerStart) {
  private static final String FAILED_START =
      "org.testcontainers.containers.ContainerLaunchException";
  private static final int CAUSES_MAX = 5;

  /** Mockito's own advice is to use its agent, which {@link TestClassPath} has turned off. */
  private static final Pattern BEYOND_MOCKITO =
      Pattern.compile("(?s)org\\.mockito\\.exceptions\\..*(\\bfinal\\b|The used MockMaker)");

  /** Frames that say nothing about the test. */
  private static final List<String> HIDDEN =
      Stream.concat(
              OwnCode.PACKAGES.stream(),
              Stream.of(
                  "dev.ordeal.simulator.",
                  "org.junit.",
                  "jdk.internal.",
                  "java.lang.reflect.",
                  "java.util.stream.",
                  "java.util.Spliterators",
                  "java.lang.VirtualThread"))
          .toList();

  /** Two failures are alike if the same line of the test threw the same kind of exception. */
  static TestFailure of(Throwable thrown, TestMethod test) {
    String outermost = test.type().replaceFirst("\\$.*", "");
    List<StackTraceElement> shown = shown(thrown.getStackTrace());
    String line =
        shown.stream()
            .filter(frame -> frame.getClassName().startsWith(outermost))
            .map(frame -> " in line " + frame.getLineNumber())
            .findFirst()
            .orElse("");
    StringBuilder message =
        new StringBuilder(
            thrown instanceof AssertionError && thrown.getMessage() != null
                ? thrown.getMessage().strip()
                : thrown.toString());
    withCauses(thrown).skip(1).forEach(cause -> message.append("\nCaused by: ").append(cause));
    if (BEYOND_MOCKITO.matcher(message).find()) {
      message.insert(
          0,
          "In a simulation test, Mockito cannot mock final classes or methods, static methods or constructors. Mock an interface, or use the real class.\n");
    }
    return new TestFailure(
        thrown.getClass().getName() + line,
        // The address in the name of a lambda differs between two runs of a seed.
        message.toString().replaceAll("(?<=\\$\\$Lambda)/0x\\p{XDigit}+", ""),
        shown.stream().map(TestFailure::words).toList(),
        withCauses(thrown).anyMatch(each -> each.getClass().getName().equals(FAILED_START)));
  }

  static Stream<Throwable> withCauses(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(1 + CAUSES_MAX);
  }

  static List<StackTraceElement> shown(StackTraceElement[] stack) {
    return Stream.of(stack)
        .takeWhile(frame -> !frame.getClassName().startsWith("org.junit.jupiter.engine."))
        .filter(frame -> HIDDEN.stream().noneMatch(frame.getClassName()::startsWith))
        .filter(frame -> !frame.getMethodName().endsWith("$ensure"))
        .toList();
  }

  /** Leaves out the name of the class loader, which keeps an IDE from linking the line. */
  static String words(StackTraceElement frame) {
    return new StackTraceElement(
            frame.getClassName(),
            frame.getMethodName().replaceFirst(".*\\$clinit", "<clinit>"),
            frame.getFileName(),
            frame.getLineNumber())
        .toString();
  }

  static TestFailure ofNode(String what, String node) {
    return new TestFailure(what.replaceFirst("[(:].*", ""), node + " " + what, List.of(), false);
  }

  /** The test has not ended in time; its own thread is the first of the dump. */
  static TestFailure ofEndless(String limit, String threads) {
    return new TestFailure(
        "endless",
        "The test has not ended after " + limit + " of simulated time.",
        threads
            .lines()
            .skip(1)
            .takeWhile(line -> !line.isEmpty())
            .map(line -> line.strip().replaceFirst("^at (.*/)?", ""))
            .takeWhile(frame -> !frame.startsWith("org.junit.jupiter.engine."))
            .filter(frame -> HIDDEN.stream().noneMatch(frame::startsWith))
            .toList(),
        false);
  }
}
