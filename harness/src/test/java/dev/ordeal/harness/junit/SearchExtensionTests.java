package dev.ordeal.harness.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.ordeal.runner.registry.Registry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

class SearchExtensionTests {
  @TempDir private static Path directory;

  /** Only the tests of the outer class run these. */
  static class Examples {
    private static Search broken(Search search) {
      return search.target(Registry.load().target("paxos").planted("F01"));
    }

    @OrdealSearch
    void searches(Search search) throws Exception {
      broken(search)
          .nodes(3)
          .nemesis("walk,partition")
          .seed(1)
          .seeds(1)
          .budget(Duration.ofHours(1))
          .known(directory.resolve("known"))
          .run();
    }

    @OrdealSearch
    void forgets(Search search) {
      broken(search);
    }

    @OrdealScenarios
    Stream<DynamicTest> fixed(Search search) throws Exception {
      return search.target(Registry.load().target("paxos")).around(directory.resolve("known"));
    }

    @OrdealScenarios
    Stream<DynamicTest> unfixed(Search search) throws Exception {
      return broken(search).around(directory.resolve("known"));
    }
  }

  /** Returns the messages of all failures. */
  private static String run(String method, Map<String, String> settings) {
    return EngineTestKit.engine("junit-jupiter")
        .selectors(selectMethod(Examples.class, method, Search.class))
        .configurationParameters(settings)
        .configurationParameter("ordeal.store", directory.resolve("runs").toString())
        .outputDirectoryCreator(new InDirectory(directory.resolve("attached")))
        .execute()
        .allEvents()
        .failed()
        .stream()
        .map(event ->
            event
                .getRequiredPayload(TestExecutionResult.class)
                .getThrowable()
                .orElseThrow()
                .toString())
        .collect(Collectors.joining("\n"));
  }

  private static String after(String label, String text) {
    return text.substring(text.indexOf(label) + label.length()).lines().findFirst().orElseThrow();
  }

  @Test
  void a_failure_is_found_kept_and_stays_fixed_by_the_printed_commands() throws Exception {
    assertThat(run("fixed", Map.of())).contains("expected a folder with files named *.scenario");
    String found = run("searches", Map.of());
    assertThat(found).contains("new: I05", "mvn test -Dtest=");
    assertThat(Path.of(after("Page: ", found))).content(UTF_8).doesNotContain("./ordeal");
    assertThat(run("searches", Map.of("ordeal.replay", after("-Dordeal.replay=", found))))
        .contains("still fails: ");
    assertThat(run("searches", Map.of("ordeal.replay", "w1"))).contains("I05");

    assertThat(new ProcessBuilder("sh", "-c", after("To accept: ", found)).start().waitFor())
        .isZero();

    assertThat(run("searches", Map.of())).isEmpty();
    assertThat(Path.of(after("Report: ", run("unfixed", Map.of()))))
        .content(UTF_8)
        .contains("mvn test");
    assertThat(run("fixed", Map.of())).isEmpty();
  }

  @Test
  void a_test_that_does_not_search_fails() {
    assertThat(run("forgets", Map.of())).contains("the test searched nothing");
  }
}
