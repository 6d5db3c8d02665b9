package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.targetapi.yaml.Value;
import dev.ordeal.targetapi.yaml.Yaml;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import picocli.CommandLine;

/** The workflows that users copy: YAML, actions pinned, and every command of ours is one. */
class WorkflowTests {
  private static final Path ROOT = Path.of("..");

  private static Stream<Path> workflows() throws Exception {
    List<Path> files;
    try (Stream<Path> all = Files.list(ROOT.resolve(".github/workflows"))) {
      files = all.sorted().toList();
    }
    assertThat(files)
        .extracting(file -> file.getFileName().toString())
        .containsExactly("ci.yml", "nightly.yml");
    return files.stream();
  }

  private static Map<?, ?> load(Path file) throws Exception {
    LoadSettings settings = LoadSettings.builder().setLabel(file.toString()).build();
    return (Map<?, ?>) new Load(settings).loadFromString(Files.readString(file));
  }

  private static List<Map<?, ?>> steps(Map<?, ?> workflow) {
    List<Map<?, ?>> steps = new ArrayList<>();
    for (Object job : ((Map<?, ?>) workflow.get("jobs")).values()) {
      for (Object step : (List<?>) ((Map<?, ?>) job).get("steps")) {
        steps.add((Map<?, ?>) step);
      }
    }
    return steps;
  }

  @ParameterizedTest
  @MethodSource("workflows")
  void actions_are_pinned_by_commit_and_rights_are_given_one_by_one(Path file) throws Exception {
    Map<?, ?> workflow = load(file);

    assertThat(workflow.get("permissions")).isEqualTo(Map.of());
    assertThat(workflow.keySet().stream().map(Object::toString)).contains("name", "on", "jobs");
    List<Object> actions =
        steps(workflow).stream()
            .map(step -> (Object) step.get("uses"))
            .filter(a -> a != null)
            .toList();
    assertThat(actions).isNotEmpty();
    assertThat(actions)
        .allSatisfy(action ->
            assertThat(action.toString()).matches("actions/[a-z-]+(/[a-z]+)?@[0-9a-f]{40}"));
    assertThat(Files.readString(file).lines().filter(line -> line.contains("uses:")))
        .allMatch(line -> line.matches(".*@[0-9a-f]{40} # v\\d+\\.\\d+\\.\\d+"));
  }

  @ParameterizedTest
  @MethodSource("workflows")
  void every_command_of_ours_is_one_and_its_file_is_there(Path file) throws Exception {
    int ours = 0;
    for (Map<?, ?> step : steps(load(file))) {
      assertThat(step.containsKey("run") ^ step.containsKey("uses")).as("%s", step).isTrue();
      if (step.get("run") == null) {
        continue;
      }
      for (String line : step.get("run").toString().split("\n", -1)) {
        // An expression in a command would be pasted into the shell: data goes through env.
        assertThat(line).doesNotContain("${{");
        List<String> words = new ArrayList<>(Arrays.asList(line.strip().split(" +", -1)));
        if (words.get(0).equals("./ordeal")) {
          assertThat(ROOT.resolve(words.remove(0))).isExecutable();
          words.replaceAll(word -> word.replace("\"$SHARD\"", "3/4").replace("\"$SEED\"", "7"));
          CommandLine.ParseResult parsed =
              Ordeal.commandLine().parseArgs(words.toArray(String[]::new));
          String command = parsed.subcommand().commandSpec().name();
          assertThat(command).isIn("nightly", "findings", "bench");
          if (command.equals("nightly")) {
            Path night = ROOT.resolve(words.get(1));
            assertThat(night).exists();
            assertThat(
                    Ordeal.execute(
                        "nightly", night.toString(), "--dry-run", "--seed", "7", "--store", "none"))
                .isZero();
          }
          ours++;
        }
      }
    }
    assertThat(ours).isPositive();
  }

  @ParameterizedTest
  @MethodSource("workflows")
  void every_job_brings_maven_and_needs_no_conda(Path file) throws Exception {
    assertThat(((Map<?, ?>) load(file).get("jobs")).values())
        .allSatisfy(
            job -> assertThat(job.toString()).contains(".ci/maven ").doesNotContain("CONDA"));
  }

  @Test
  void the_nightly_workflow_runs_every_step_of_the_full_check() throws Exception {
    Value full = Yaml.read(ROOT.resolve(".github/workflows/nightly.yml"));
    for (String key : List.of("jobs", "full", "strategy", "matrix", "area")) {
      full = full.entries().get(key);
    }

    assertThat(
            listed(0, Stream.concat(Stream.of("arm64"), full.list().stream().map(Value::scalar))))
        .contains("checkers/tests", "commands/nightly")
        .isEqualTo(listed(0, Stream.empty()));
  }

  @Test
  void an_unknown_area_is_refused_with_the_known_ones() throws Exception {
    assertThat(listed(254, Stream.of("dock"))).hasLineCount(1).contains("'dock'", " docker docs ");
  }

  private static String listed(int exitCode, Stream<String> areas) throws Exception {
    Process full =
        new ProcessBuilder(Stream.concat(Stream.of("../.ci/full", "--list"), areas).toList())
            .redirectErrorStream(true)
            .start();
    String output = new String(full.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(full.waitFor()).as(output).isEqualTo(exitCode);
    return output;
  }
}
