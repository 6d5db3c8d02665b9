package dev.ordeal.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.nemesis.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.example.till.Unplugging;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The failure of a simulation test is a scenario like any other, with any fault. */
@Tag("junit")
@Tag("nightly")
class TestScenarioTests {
  private static final String TEST = "org.example.till.SearchExamples#trusts_memory_and_clock";

  @TempDir private Path directory;
  private UserProject project;

  @BeforeEach
  void registerFault() throws IOException {
    Path services = Files.createDirectories(directory.resolve("classes/META-INF/services"));
    Files.writeString(services.resolve(Fault.class.getName()), Unplugging.class.getName());
    project =
        new UserProject(
            directory,
            Stream.concat(
                    ClassPath.ofThisProgram().files().stream(),
                    Stream.of(directory.resolve("classes")))
                .toList());
  }

  private static String find(String pattern, String text) {
    assertThat(text).containsPattern(pattern);
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"clock", "loss", "wipe", "unplug"})
  void a_fault_is_drawn_and_lands_at_any_trigger(String kind) throws Exception {
    String fault =
        find("these faults:\n.*: (" + kind + " .*) for ", project.test(TEST, "-Dfaults=" + kind));
    for (String trigger : List.of("at 0.1s", "before till send \"*\" #2")) {
      String line = trigger + ": " + fault + " for 12s";
      assertThat(project.test(TEST, "-Dfaults=" + kind, "-Dordeal.faults=" + line))
          .contains("FAILED", "these faults:\n  " + line)
          .doesNotContain("not repeatable");
    }
  }

  @Test
  void the_command_line_replays_shrinks_and_explains_it() throws Exception {
    String failure =
        project.test(
            TEST,
            "-Dfaults=unplug",
            "-Dordeal.faults=at 0.1s: slow-disk till for 0.2s; at 1s: unplug ledger for 2s");
    String scenario = find(" replay (\\S+)", failure);
    String classPath = Files.readString(directory.resolve(find("\\(cat (\\S+)\\)", failure)));
    UserProject tool =
        new UserProject(
            directory,
            ClassPath.ofThisProgram().files().stream()
                .filter(each -> !each.endsWith("test-classes"))
                .toList());

    String hash =
        find(
            "\"([0-9a-f]{16})\"",
            Files.readString(directory.resolve(scenario).resolveSibling("trace.json")));
    assertThat(tool.ordeal("replay", scenario, "--classpath", classPath))
        .contains("failed as expected", hash)
        .endsWith("exit 1");
    assertThat(tool.ordeal("explain", "--shrink", scenario, "--classpath", classPath))
        .contains("without 'at 1s: unplug ledger for 2s': passes")
        .doesNotContain("slow-disk")
        .endsWith("exit 0");
    assertThat(
            tool.ordeal("replay", scenario, "--classpath", "classes:" + classPath, "--on", "local"))
        .contains("only in the simulation")
        .endsWith("exit 254");

    Files.writeString(
        directory.resolve("bare.scenario"),
        "target simulation-test test=\"" + TEST + "\"\nworkload test\n");
    assertThat(tool.ordeal("replay", "bare.scenario"))
        .contains("with --classpath")
        .endsWith("exit 254");
  }
}
