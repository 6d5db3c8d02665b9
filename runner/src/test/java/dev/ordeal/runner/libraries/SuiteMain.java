package dev.ordeal.runner.libraries;

import dev.ordeal.runner.libraries.Outcome.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The program that runs a library's tests, on a plain JVM or in the simulation. */
final class SuiteMain implements TestExecutionListener {
  /** Begins a line of the selection that names a method to leave out. */
  static final String WITHOUT = "-";

  /** Its exit code, which differs from that of a test that calls {@code System.exit}. */
  static final int DONE = 77;

  private final Path report;

  private SuiteMain(Path report) {
    this.report = report;
  }

  /**
   * Takes a file that selects classes or unique ids, and the report. What has ended by that report
   * is not run again.
   */
  public static void main(String[] arguments) throws IOException {
    List<String> selection = Files.readAllLines(Path.of(arguments[0]));
    Path report = Path.of(arguments[1]);
    List<Outcome> ended =
        Outcome.read(report).stream().filter(each -> each.status() != Status.BEGUN).toList();
    PostDiscoveryFilter remaining =
        test -> {
          String id = test.getUniqueId().toString();
          return FilterResult.includedIf(
              !selection.contains(WITHOUT + name(test.getSource()))
                  && ended.stream().noneMatch(each -> each.contains(id)));
        };
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(
                    selection.stream()
                        .filter(line -> !line.startsWith(WITHOUT))
                        .map(SuiteMain::selector)
                        .toList())
                .filters(remaining)
                .enableImplicitConfigurationParameters(false)
                .configurationParameter("junit.jupiter.execution.timeout.default", "2m")
                .build(),
            new SuiteMain(report));
    // Tests leave threads behind.
    Runtime.getRuntime().halt(DONE);
  }

  private static DiscoverySelector selector(String line) {
    return line.startsWith("[")
        ? DiscoverySelectors.selectUniqueId(line)
        : DiscoverySelectors.selectClass(line);
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    begun(test).appendTo(report);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    result.getThrowable().ifPresent(thrown -> log(test, thrown));
    boolean passed = result.getStatus() == TestExecutionResult.Status.SUCCESSFUL;
    begun(test)
        .ended(
            passed ? Status.PASSED : Status.FAILED,
            result.getThrowable().map(Throwable::toString).orElse(""))
        .appendTo(report);
  }

  /** A condition may hold only in the simulation, so the plain JVM is asked about this test too. */
  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    begun(test).ended(Status.FAILED, "skipped: " + reason).appendTo(report);
  }

  private static void log(TestIdentifier test, Throwable thrown) {
    System.out.println(test.getUniqueId());
    thrown.printStackTrace(System.out);
  }

  private static Outcome begun(TestIdentifier test) {
    return new Outcome(test.getUniqueId(), name(test.getSource()), test.isTest(), Status.BEGUN, "");
  }

  private static String name(Optional<TestSource> source) {
    if (source.orElse(null) instanceof MethodSource method) {
      return simpleName(method.getClassName()) + "#" + method.getMethodName();
    }
    return source.orElse(null) instanceof ClassSource type ? simpleName(type.getClassName()) : "";
  }

  static String simpleName(String className) {
    return className.substring(className.lastIndexOf('.') + 1);
  }
}
