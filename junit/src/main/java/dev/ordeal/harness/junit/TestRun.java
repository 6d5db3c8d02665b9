package dev.ordeal.harness.junit;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.MediaType;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.JUnitException;

/** Collects the results of a test's trials and attaches them to the test's report. */
final class TestRun implements TrialListener {
  private static final int NAME_LENGTH_MAX = 100;

  private final ExtensionContext test;
  private final List<TrialResult> results = new CopyOnWriteArrayList<>();

  TestRun(ExtensionContext test) {
    this.test = test;
  }

  List<TrialResult> results() {
    return List.copyOf(results);
  }

  /**
   * Returns the name of the test in a form that is valid for a directory. The runs of a
   * parameterized test are numbered.
   */
  String trialName() {
    String own =
        test.getRequiredTestClass().getSimpleName()
            + "."
            + test.getRequiredTestMethod().getName()
            + (TrialExtension.runsOnce(test) ? "" : "." + number());
    List<Class<?>> outer = outerClasses();
    // Earlier releases left the outer classes out, and their saved failures must still run first.
    if (outer.isEmpty() || Files.isDirectory(store().resolve(cut(safe(own), "")))) {
      return cut(safe(own), "");
    }
    String name =
        safe(
            outer.stream().map(each -> each.getSimpleName() + ".").collect(Collectors.joining())
                + own);
    return cut(name, "-" + Integer.toHexString(name.hashCode()));
  }

  private static String safe(String name) {
    return name.replaceAll("[^A-Za-z0-9._-]", "_").replaceAll("^[.-]", "_");
  }

  private static String cut(String name, String endingIfCut) {
    return name.length() <= NAME_LENGTH_MAX
        ? name
        : name.substring(0, NAME_LENGTH_MAX - endingIfCut.length()) + endingIfCut;
  }

  /** Returns the classes around a {@code Nested} one, outermost first. */
  List<Class<?>> outerClasses() {
    List<Class<?>> classes = new ArrayList<>();
    for (Optional<ExtensionContext> each = test.getParent();
        each.isPresent();
        each = each.get().getParent()) {
      each.get().getTestClass().ifPresent(type -> classes.add(0, type));
    }
    return classes.stream().filter(type -> type != test.getRequiredTestClass()).distinct().toList();
  }

  /** Returns the run store. */
  Path store() {
    return test.getConfigurationParameter("ordeal.store").map(Path::of).orElse(Trial.DEFAULT_STORE);
  }

  /** Returns which run of the test this is, from 1; JUnit only tells it in the id. */
  private String number() {
    return test.getUniqueId().replaceAll("^.*#|\\]$", "");
  }

  /** Returns the command that runs only this test, with a seed. */
  String command(long seed) {
    String type = test.getRequiredTestClass().getName();
    String method = test.getRequiredTestMethod().getName();
    String tool =
        System.getProperty("org.gradle.test.worker") == null
            ? wrapperOr("mvn") + " test -Dtest=" + quoted(type + "#" + method)
            : wrapperOr("gradle") + " test --tests " + quoted(type + "." + method);
    return "%s -D%s=%s".formatted(tool, Trial.SEED_PROPERTY, seed);
  }

  /** Returns the project's wrapper of a build tool, which may lie above the module's folder. */
  private static String wrapperOr(String tool) {
    return Stream.of("./", "../", "../../")
        .map(folder -> folder + tool + "w")
        .filter(wrapper -> Files.isExecutable(Path.of(wrapper)))
        .findFirst()
        .orElse(tool);
  }

  /** Quotes the names of nested classes, whose dollar sign would begin a variable in a shell. */
  private static String quoted(String word) {
    return word.contains("$") ? "'" + word + "'" : word;
  }

  @Override
  public void planned(TrialPlan plan, Path directory) {
    Map<String, String> entries = new LinkedHashMap<>();
    entries.put("seed", Long.toString(plan.seed()));
    entries.put("again", plan.command());
    entries.put("run", directory.toString());
    test.publishReportEntry(entries);
  }

  @Override
  public void judged(TrialResult result) {
    results.add(result);
    Map<String, String> entries = new LinkedHashMap<>();
    entries.put("verdict", result.verdict().status().word());
    entries.put("reason", result.verdict().reason());
    test.publishReportEntry(entries);
    attach(result);
  }

  /**
   * Attaches the report. A failure is only noted, since the report is also in the run directory.
   */
  private void attach(TrialResult result) {
    String name =
        results.size() == 1
            ? "report.html"
            : String.format(Locale.ROOT, "report-%d.html", results.size());
    try {
      test.publishFile(
          name,
          MediaType.parse("text/html;charset=UTF-8"),
          file -> Files.copy(result.run().report(), file, StandardCopyOption.REPLACE_EXISTING));
    } catch (JUnitException | LinkageError e) { // JUnit 5 may lack the method.
      test.publishReportEntry("report not attached", String.valueOf(e.getMessage()));
    }
  }
}
