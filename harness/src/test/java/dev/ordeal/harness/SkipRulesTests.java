package dev.ordeal.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import dev.ordeal.testing.SkipLog;
import dev.ordeal.testing.SkipRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

class SkipRulesTests {
  static class Lacking {
    @RegisterExtension static final SkipRules RULES = new SkipRules("KNOSSOS, ROOT,");

    @Test
    void allowed() {
      Needs.that(Prerequisite.ROOT, false, "in any words");
    }

    @Test
    void untyped() {
      abort("ROOT");
    }

    @Test
    void not_allowed() {
      Needs.that(Prerequisite.CHROMIUM, false, "none for ROOT");
    }

    @TestFactory
    DynamicTest factory() {
      return DynamicTest.dynamicTest(
          "dynamic", () -> Needs.that(Prerequisite.LANGUAGES, false, "no Ruby"));
    }

    @Tag("commands")
    @Test
    void slow() {}
  }

  static class WithoutArea {
    @RegisterExtension static final SkipRules RULES = new SkipRules("");

    @Tag("nightly")
    @Test
    void nightly() {}

    @Tag("dokcer")
    @Test
    void misspelled() {}
  }

  static class LackingFromTheStart {
    @RegisterExtension static final SkipRules RULES = new SkipRules("");

    @BeforeAll
    static void lacks() {
      Needs.that(Prerequisite.CHROMIUM, false, "none for ROOT");
    }

    @Test
    void never_runs() {}
  }

  private static Events run(Class<?> tests, Map<String, String> parameters) {
    return EngineTestKit.engine("junit-jupiter")
        .selectors(selectClass(tests))
        .configurationParameters(parameters)
        .execute()
        .allEvents();
  }

  @Test
  void a_skip_that_is_not_allowed_fails() {
    Events events = run(Lacking.class, Map.of());

    assertThat(events.aborted().map(each -> each.getTestDescriptor().getDisplayName()))
        .containsExactly("allowed()");
    assertThat(events.failed().map(each -> each.getTestDescriptor().getDisplayName()))
        .containsExactlyInAnyOrder("not_allowed()", "untyped()", "dynamic");
    assertThat(run(LackingFromTheStart.class, Map.of()).failed().count()).isOne();
  }

  @Test
  void slow_tests_are_left_out_only_if_they_are_not_asked_for() {
    assertThat(run(Lacking.class, Map.of("ordeal.slow", "false")).skipped().count()).isOne();
    assertThat(run(Lacking.class, Map.of("ordeal.slow", "true")).skipped().count()).isZero();
    assertThat(run(Lacking.class, Map.of("ordeal.slow", "false", "test", "L*")).skipped().count())
        .isZero();
  }

  @Test
  void a_tagged_test_without_an_area_fails() {
    assertThat(run(WithoutArea.class, Map.of("ordeal.slow", "false")).failed().count())
        .isEqualTo(2);
  }

  /** Maven runs only the classes whose names end in Tests. */
  @Test
  void every_other_class_with_tests_is_run_by_one_that_names_it() throws IOException {
    Map<Path, String> sources = new TreeMap<>();
    for (MatchResult module :
        Pattern.compile("<module>(.*)</module>")
            .matcher(Files.readString(Path.of("../pom.xml")))
            .results()
            .toList()) {
      Path folder = Path.of("..", module.group(1), "src/test/java");
      try (Stream<Path> files = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          sources.put(file, Files.readString(file));
        }
      }
    }
    Pattern test = Pattern.compile("\\n *@(\\w*Test|TestFactory)\\b");

    assertThat(sources.keySet())
        .filteredOn(file ->
            !file.toString().endsWith("Tests.java") && test.matcher(sources.get(file)).find())
        .isNotEmpty()
        .filteredOn(file -> {
          String name = file.getFileName().toString().replace(".java", "");
          return sources.values().stream().filter(text -> text.contains(name)).count() < 2;
        })
        .as("classes that belong to no level; end their names in Tests")
        .isEmpty();
  }

  @Test
  void the_summary_names_each_test_once_under_its_reason() {
    assertThat(SkipLog.summary(List.of("B.b\tno engine", "C\tno JDK", "A\tno engine", "C\tno JDK")))
        .containsExactly("skipped (no JDK): C", "skipped (no engine): A, B.b");
  }

  @Test
  void an_unknown_prerequisite_is_refused() {
    assertThatThrownBy(() -> new SkipRules("need root"))
        .hasMessageContainingAll("need root", "[ROOT, ");
  }
}
