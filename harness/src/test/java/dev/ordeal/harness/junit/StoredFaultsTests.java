package dev.ordeal.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.example.till.EveryEventExample;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;

/** Runs the texts that the releases printed for {@code -Dordeal.faults}: every fault and event. */
class StoredFaultsTests {
  @TempDir private Path directory;

  static List<String> texts() throws IOException {
    List<String> texts = new ArrayList<>();
    for (String release : List.of("5dab7b42", "c6a8d1a8")) {
      texts.addAll(
          Files.readAllLines(Path.of("src/test/resources/releases", release, "faults.txt")));
    }
    return texts;
  }

  /** A simulation test fails if a fault that it was given does not land. */
  @Tag("junit")
  @ParameterizedTest(name = "line {index}")
  @MethodSource("texts")
  void every_fault_of_a_stored_text_lands(String faults) {
    Needs.jdk25(SimulatorJvm::find);

    assertThat(failureWith("ordeal.faults", faults)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"faults", "seed", "seeds", "budget", "timeLimit", "threads", "hold", "races"})
  void a_property_of_the_release_is_read(String name) {
    assertThat(failureWith("ordeal." + name, "nonsense").orElseThrow())
        .hasMessageContaining("nonsense");
  }

  private Optional<Throwable> failureWith(String property, String value) {
    List<Event> ends =
        EngineTestKit.engine("junit-jupiter")
            .selectors(selectClass(EveryEventExample.class))
            .configurationParameter("ordeal.seed", "1")
            .configurationParameter("ordeal.store", directory.resolve("runs").toString())
            .configurationParameter(property, value)
            .outputDirectoryCreator(new InDirectory(directory.resolve("attached")))
            .execute()
            .testEvents()
            .finished()
            .list();
    assertThat(ends).hasSize(1);
    return ends.get(0).getRequiredPayload(TestExecutionResult.class).getThrowable();
  }
}
