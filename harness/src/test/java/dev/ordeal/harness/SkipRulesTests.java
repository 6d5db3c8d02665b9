package dev.ordeal.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import dev.ordeal.testing.SkipLog;
import dev.ordeal.testing.SkipRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;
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

    @Tag("slow")
    @Test
    void slow() {}
  }

  static class Lengthy {
    @RegisterExtension static final SkipRules RULES = new SkipRules("");

    @Tag("nightly")
    @Test
    void nightly() {}
  }

  @Tag("nightly")
  static class OfEveryKind {
    @RegisterExtension static final SkipRules RULES = new SkipRules("");

    @Test
    void plain() {}

    @ParameterizedTest(name = "case {0}")
    @ValueSource(ints = {1, 2, 3})
    void cases(int number) {}

    @TestFactory
    DynamicTest factory() {
      return DynamicTest.dynamicTest("dynamic", () -> {});
    }

    @Nested
    class Inner {
      @Test
      void nested() {}
    }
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
  void nightly_tests_need_their_switch_even_if_a_pattern_names_them() {
    assertThat(
            run(Lengthy.class, Map.of("ordeal.nightly", "false", "test", "L*")).skipped().count())
        .isOne();
    assertThat(run(Lengthy.class, Map.of("ordeal.nightly", "true")).skipped().count()).isZero();
  }

  @Test
  void each_nightly_test_is_in_one_share_and_cases_are_spread() {
    List<String> all = new ArrayList<>();
    for (String share : List.of("1/3", "2/3", "3/3")) {
      List<String> ran =
          run(OfEveryKind.class, Map.of("ordeal.nightly", "false", "ordeal.share", share))
              .succeeded()
              .map(Event::getTestDescriptor)
              .filter(TestDescriptor::isTest)
              .map(TestDescriptor::getDisplayName)
              .toList();
      assertThat(ran).filteredOn(name -> name.startsWith("case")).hasSize(1);
      all.addAll(ran);
    }

    assertThat(all)
        .containsExactlyInAnyOrder("plain()", "case 1", "case 2", "case 3", "dynamic", "nested()");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0/3", "4/3", "3"})
  void a_share_that_does_not_exist_fails(String share) {
    assertThat(run(OfEveryKind.class, Map.of("ordeal.share", share)).failed().count()).isOne();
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
