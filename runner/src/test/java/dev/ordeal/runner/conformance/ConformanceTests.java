package dev.ordeal.runner.conformance;

import static dev.ordeal.harness.Environments.sim;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs one program on a real JVM and in two simulated nodes. They may differ in the facts that the
 * manual lists, and must differ in those.
 */
@Tag("processes")
class ConformanceTests {
  private static final Path PAGE = Path.of("../docs/reference/simulator.md");
  private static final String HEAD = "| differs | in the simulation |";

  @TempDir private Path folder;

  @Test
  void the_manual_lists_every_difference_from_a_real_jvm() throws Exception {
    Map<String, String> real = facts(onRealJvm());
    TrialResult result =
        Trial.named("facts")
            .target(new FactsTarget())
            .on(sim().with(Map.of("twice", true)))
            .nodes(2)
            .nemesis("none")
            .timeLimit(Duration.ofMillis(100))
            .seed(1)
            .store(folder.resolve("runs"))
            .run();
    Map<String, String> first = facts(result.run().nodes().resolve("n1/node.log"));

    assertThat(facts(result.run().nodes().resolve("n2/node.log"))).isEqualTo(first);
    assertThat(real.values())
        .filteredOn(value -> value.startsWith("throws "))
        .singleElement()
        .asString()
        .contains("OutOfMemoryError");
    assertThat(real.keySet()).isEqualTo(first.keySet()).containsAll(listed());
    Map<String, String> differences = new TreeMap<>();
    real.forEach((name, value) -> {
      if (!value.equals(first.get(name))) {
        differences.put(name, "real " + value + ", simulated " + first.get(name));
      }
    });
    assertThat(differences).containsOnlyKeys(listed());
    assertThat(result.run().path().resolve("trial.json")).content(UTF_8).contains("\"2026-01-01\"");
    assertThat(result.remarks()).anyMatch(remark -> remark.contains("its machine cannot run: ls"));
  }

  private Path onRealJvm() throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Needs.jdk25(SimulatorJvm::find).java().toString());
    command.addAll(
        FactsTarget.arguments(Files.createDirectory(folder.resolve("real")).toString(), false));
    Path log = folder.resolve("real.log");
    Process jvm =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    assertThat(jvm.waitFor()).as(Files.readString(log)).isZero();
    return log;
  }

  private static Map<String, String> facts(Path log) throws IOException {
    return Files.readAllLines(log).stream()
        .filter(line -> line.contains(Facts.MARK))
        .map(line -> line.split(Facts.MARK, 2)[1].split(" = ", 2))
        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
  }

  private static List<String> listed() throws IOException {
    return Files.readAllLines(PAGE).stream()
        .dropWhile(line -> !line.equals(HEAD))
        .takeWhile(line -> line.startsWith("|"))
        .skip(2)
        .map(line -> line.split("\\|", -1)[1].strip())
        .toList();
  }
}
