package dev.ordeal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cli.OrdealAccess;
import dev.ordeal.harness.experiment.ExperimentFile;
import dev.ordeal.harness.file.Value;
import dev.ordeal.harness.file.Yaml;
import dev.ordeal.harness.nightly.NightFile;
import dev.ordeal.harness.plan.TrialOptions;
import dev.ordeal.harness.registry.Registry;
import dev.ordeal.harness.target.Port;
import dev.ordeal.model.Models;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Holds what users write on a command line and in files. */
class CommandLineTests {
  private final Registry registry = Registry.load();

  @Test
  void the_commands_and_flags_of_the_release_are_accepted() throws IOException {
    CommandLine ordeal = OrdealAccess.commandLine();
    Release.tryEach("commands.txt", line -> Baseline.parse(ordeal, line));
    // A flag that is gone must not pass as a file or an argument.
    for (String command : List.of("test", "check x", "report x")) {
      assertThatThrownBy(() -> Baseline.parse(ordeal, "ordeal " + command + " --gone"))
          .isInstanceOf(CommandLine.UnmatchedArgumentException.class);
    }
  }

  @Test
  void the_options_and_settings_of_the_release_take_their_values() throws IOException {
    Release.tryEach(
        "settings.txt",
        line -> {
          List<String> name = List.of(line.substring(0, line.indexOf('=')).split(" ", -1));
          for (String value : line.substring(line.indexOf('=') + 1).split("\\|", -1)) {
            switch (name.get(0)) {
              case "option" -> TrialOptions.named(name.get(1)).type().parse(value);
              case "target" -> registry.target(name.get(1)).settings().parse(name.get(2), value);
              case "workload" ->
                  registry.workload(name.get(1)).settings().parse(name.get(2), value);
              default -> throw new IllegalArgumentException("unknown kind of setting");
            }
          }
        });
  }

  @Test
  void the_names_of_the_release_are_known(@TempDir Path directory) throws IOException {
    String history = Files.writeString(directory.resolve("history.edn"), "[]").toString();
    Release.tryEach(
        "names.txt",
        line -> {
          String name = line.substring(line.indexOf(' ') + 1);
          switch (line.substring(0, line.indexOf(' '))) {
            case "environment" -> registry.environment(name);
            case "target" -> registry.target(name);
            case "workload" -> registry.workload(name);
            case "fault" -> registry.faults().parse(name);
            case "model" -> Models.named(name);
            case "checker" ->
                OrdealAccess.run("check", "--model=register", "--checker", name, history);
            case "level" ->
                OrdealAccess.run("check", "--checker=transactions", "--level", name, history);
            case "bug" -> require(name, bugs());
            case "action-input" -> require(name, List.copyOf(actionInputs().keySet()));
            default -> throw new IllegalArgumentException("unknown kind of name");
          }
        });
  }

  @Test
  void the_action_requires_no_input() {
    assertThat(actionInputs().values())
        .map(input -> input.entries().get("required"))
        .noneMatch(required -> required != null && required.flag());
  }

  /** Both readers refuse a key that they do not know. */
  @Test
  void files_with_every_key_of_the_release_are_read() {
    assertThat(NightFile.read(Release.FILES.resolve("night.yml")).matrix()).hasSize(4);
    assertThat(ExperimentFile.read(Release.FILES.resolve("experiment.yml")).steadyState())
        .hasSize(13);
  }

  @ParameterizedTest
  @CsvSource({"http, 8080", "sql, 5432", "lists, 5432", "program, 27017", "built-in, 2479"})
  void target_files_with_every_key_of_the_release_are_read(String client, int port) {
    Path file = Release.FILES.resolve("target-" + client + ".yml");

    assertThat(registry.target(file.toString()).ports()).map(Port::number).contains(port);
  }

  private static boolean isInShell(StringBuilder code, String name) {
    return code.indexOf("${" + name + "}") >= 0 || code.indexOf("${" + name + ":-") >= 0;
  }

  /** Finds a name that is gone; what each one does is tested with the code that reads it. */
  @Test
  void the_properties_and_variables_of_the_release_are_named_in_the_code() throws IOException {
    StringBuilder code = new StringBuilder(Files.readString(Path.of("../../ordeal")));
    for (String module :
        List.of("harness", "trial", "jvm-simulator", "systems", "results", "workloads")) {
      try (Stream<Path> files = Files.walk(Path.of("../..", module, "src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          code.append(Files.readString(file));
        }
      }
    }
    Release.tryEach(
        "properties.txt",
        name -> {
          if (code.indexOf("\"" + name + "\"") < 0 && !isInShell(code, name)) {
            throw new IllegalArgumentException("nothing reads it");
          }
        });
  }

  private List<String> bugs() {
    return registry.targets().stream()
        .flatMap(target -> target.plants().stream())
        .map(bug -> bug.id())
        .toList();
  }

  private static Map<String, Value> actionInputs() {
    return Yaml.read(Path.of("../../action.yml")).entries().get("inputs").entries();
  }

  private static void require(String name, List<String> known) {
    if (!known.contains(name)) {
      throw new IllegalArgumentException("there are only " + known);
    }
  }
}
