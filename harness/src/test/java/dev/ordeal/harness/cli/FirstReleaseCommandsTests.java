package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.ordeal.harness.target.PlantedBug;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.nemesis.Faults;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command lines of the docs of release 3eb57d82, with shorter trials. */
class FirstReleaseCommandsTests {
  private static final String FILES = "src/test/resources/release-3eb57d82/";

  @TempDir private Path directory;

  @Test
  void a_planted_bug_is_found_proven_and_replayed() throws IOException {
    String found =
        run(
            1,
            "test --on sim --plant F02 --heal n2:dead --nodes 3 --nemesis none --time-limit 1s --seed 3 --name tour --store DIR --json");
    String checked =
        run(
            0,
            "check DIR/tour/latest --witness DIR/proof.json --failed-cas observe --engine search --json");
    run(0, "verify DIR/tour/latest DIR/proof.json");
    run(1, "replay DIR/tour/latest --store DIR");

    assertThat(fields(found)).contains("verdict", "remarks", "trace");
    assertThat(fields(checked)).contains("file", "reads", "pinnedReads", "usableIndeterminate");
  }

  @Test
  void night_and_experiment_files_are_understood() {
    run(0, "nightly " + FILES + "nightly.yml --shard 1/4 --seed 4711 --dry-run --store DIR");
    run(0, "nightly " + FILES + "every-key-night.yml --budget 1m --dry-run --store DIR");
    run(0, "experiment " + FILES + "every-key-experiment.yml --seed 1 --store DIR");
  }

  @Test
  void every_model_has_its_name() {
    for (String model :
        words(
            "register cas-register multi-register kv mutex set fifo-queue unordered-queue priority-queue stack counter")) {
      run(0, "generate --model %s --operations 20 --clients 2 DIR/%<s.jsonl".formatted(model));
      run(0, "check --model %s DIR/%<s.jsonl".formatted(model));
    }
  }

  @Test
  void every_fault_and_planted_bug_has_its_name() {
    Map<String, String> variants =
        Map.of(
            "partition", "one leader halves ring mute",
            "kill pause delay loss duplicate reorder corrupt wipe",
                "one minority majority leader followers all",
            "disk", "slow full eio flip truncate",
            "clock", "jump drift strobe");
    variants.forEach((families, each) -> {
      for (String family : words(families)) {
        for (String variant : words(each)) {
          assertThat(Faults.BUILT_IN.parse(family + ":" + variant)).hasSize(1);
        }
      }
    });
    assertThat(new PaxosTarget().plants())
        .extracting(PlantedBug::id)
        .containsAll(
            words(
                "F01 F02 M01 M02 M03 M04 M05 M06 M07 M08 M09 M10 M11 M12 M13 M14 M15 M16 M17 M18"))
        .containsAll(words("M20 M21 M22 M23 M24 M31 M32 M35 M36 M37 M38 M39 M46 M47"));
  }

  private String run(int exitCode, String line) {
    Result result =
        Result.of(
            words(line).stream()
                .map(word -> word.replace("DIR", directory.toString()))
                .toArray(String[]::new));
    assertThat(result.exitCode())
        .as("%s%n%s%s", line, result.out(), result.err())
        .isEqualTo(exitCode);
    return result.out();
  }

  private static List<String> words(String text) {
    return List.of(text.split(" ", -1));
  }

  private static Stream<String> fields(String json) throws IOException {
    return JsonMapper.builder().build().readTree(json).propertyStream().map(Map.Entry::getKey);
  }
}
