package dev.ordeal.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.junit.world.TestMethod;
import dev.ordeal.junit.world.TestSearch;
import dev.ordeal.runner.TrialSimulator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.example.till.ShortcutExamples;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kept classes change the verdict of no simulation test, and no run is without limits. */
@Tag("junit")
class ShortcutTests {
  @AutoClose private static final TrialSimulator SIMULATOR = new TrialSimulator();

  private final List<String> progress = new CopyOnWriteArrayList<>();
  @TempDir private Path store;

  private String search(String test, int seeds, Duration budget) {
    TestSearch.Request request =
        new TestSearch.Request(
            TestMethod.of(ShortcutExamples.class, test),
            Trial.named("test").store(store),
            1,
            seeds,
            budget,
            Duration.ofDays(100),
            seed -> "seed " + seed);
    return new TestSearch(request, SIMULATOR, TrialListener.NONE).run(1, progress::add).words();
  }

  private String search(String test, int seeds) {
    return search(test, seeds, Duration.ofHours(1));
  }

  @ParameterizedTest
  @CsvSource({"fails_with_new_classes, 1", "fails_with_new_classes_after_a_fault, 3"})
  void kept_classes_hide_no_failure(String test, int seeds) {
    assertThat(search(test, seeds)).startsWith("hidden").doesNotContain("not repeatable");
  }

  @ParameterizedTest
  @ValueSource(strings = {"fails_with_kept_classes", "fails_with_kept_classes_after_a_fault"})
  void a_failure_that_kept_classes_cause_is_neither_told_nor_saved(String test) {
    assertThat(search(test, 3))
        .startsWith("Passed 3 seeds")
        .containsOnlyOnce("ran differently with kept classes");
    assertThat(progress).noneMatch(line -> line.contains("failed"));
    assertThat(store.resolve("test/failure.scenario")).doesNotExist();
  }

  @Test
  void a_long_log_keeps_its_beginning_and_its_end() throws Exception {
    assertThat(search("logs_much", 1)).startsWith("Passed");

    List<String> lines = Files.readAllLines(store.resolve("test/without-faults/test/node.log"));
    assertThat(lines.size()).isLessThan(17_000);
    assertThat(lines.get(0)).contains("retry 0 ");
    assertThat(lines.get(lines.size() - 1)).endsWith("the end");
    assertThat(lines.stream().filter(line -> line.contains("bytes are left out"))).hasSize(1);
  }

  @Test
  void the_name_server_knows_a_node_once_it_has_started() {
    assertThat(search("asks_the_name_server", 1)).startsWith("Passed");
  }

  @Test
  @Tag("nightly")
  void a_first_run_that_loops_is_abandoned() {
    assertThat(search("loops", 100, Duration.ofMillis(1)))
        .startsWith("Not every run came to its end")
        .doesNotContain("ran differently");
  }

  @Test
  @Tag("nightly")
  void a_loop_that_kept_classes_cause_fails_no_test() {
    assertThat(search("loops_with_kept_classes", 1, Duration.ofMillis(1)))
        .startsWith("Passed 1 seed")
        .contains("ran differently with kept classes");
  }
}
