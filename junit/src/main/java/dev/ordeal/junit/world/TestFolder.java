package dev.ordeal.junit.world;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.StartDate;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.secret.SecretFiles;
import dev.ordeal.runner.Inspection;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioException;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.targetapi.shell.Shell;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a test keeps beside its runs: its last failure, its class path, and the logs of its last run
 * without faults.
 */
record TestFolder(Path path, TestTarget test) {
  private static final int EXCEPTIONS_MAX = 3;
  private static final Pattern EXCEPTION =
      Pattern.compile(
          "(?<![\\w.$])(?:[a-z]\\w*+\\.){1,20}[A-Z][\\w$]*(?:Exception|Error)(?:: .{0,160}|$)");

  Path failure() {
    return path.resolve("failure.scenario");
  }

  private Path logs() {
    return path.resolve("without-faults");
  }

  private Path classPath() {
    return path.resolve("classpath");
  }

  /** Returns the last failure, unless it is that of another test with the same short name. */
  Optional<TestRecipe> saved() throws IOException {
    return savedScenario().map(TestRecipe::of);
  }

  Optional<LocalDate> savedDate() throws IOException {
    return savedScenario()
        .map(scenario -> scenario.plan().environment().settings().get(StartDate.SETTING))
        .map(date -> LocalDate.parse(date.toString()));
  }

  private Optional<Scenario> savedScenario() throws IOException {
    if (Files.notExists(failure())) {
      return Optional.empty();
    }
    try {
      Scenario scenario =
          ScenarioReader.read(Files.readString(failure()), Registry.load(), new SimEnvironment());
      return TargetAbilities.of(scenario.plan().target())
          .find(TestTarget.class)
          .filter(other -> other.test().type().equals(test.test().type()))
          .map(same -> scenario);
    } catch (ScenarioException e) {
      throw new IOException(
          "cannot read the saved failure %s (%s): mend or delete it"
              .formatted(failure(), e.getMessage()),
          e);
    }
  }

  /** The failure of another seed that this replaces stays beside it. */
  void save(Scenario scenario) throws IOException {
    Optional<Long> replaced =
        saved().map(TestRecipe::seed).filter(seed -> seed != scenario.plan().seed());
    if (replaced.isPresent()) {
      Files.copy(
          failure(),
          path.resolve("failure-" + replaced.get() + ".scenario"),
          StandardCopyOption.REPLACE_EXISTING);
    }
    Files.createDirectories(path);
    Path draft = path.resolve(".failure.draft");
    Files.writeString(
        draft,
        SecretFiles.maskedScenario(
            ScenarioText.of(
                scenario, List.of("The test runs this first. Delete the file to forget it."))));
    Files.move(draft, failure(), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Writes the class path down, and returns the command that replays a run with it. */
  String replayCommand(RunDirectory run) throws IOException {
    Files.writeString(classPath(), test.joinedClasses());
    return "%s --classpath \"$(cat %s)\""
        .formatted(
            // A project has no ./ordeal of its own, so this is the installed one.
            Shell.ordeal("replay", run.path().resolve(ScenarioTrial.STEPS))
                .replaceFirst("^\\./", ""),
            Shell.quoted(classPath().toString()));
  }

  /** Returns a simulator whose next run replaces the logs. */
  TrialSimulator keepingLogs(TrialSimulator simulator) throws TrialException {
    try {
      WorkDirectory.eraseData(Files.createDirectories(logs()));
      Files.delete(logs());
    } catch (IOException e) {
      throw new TrialException(
          TrialException.Kind.FAILED, "cannot replace " + logs() + ": " + e, e);
    }
    return simulator.with(Inspection.NONE.into(logs()));
  }

  /** Names the folder of the logs, and each node's most frequent exceptions in them. */
  String logsInWords() throws IOException {
    StringBuilder words = new StringBuilder();
    try (Stream<Path> nodes = Files.list(logs())) {
      for (Path node :
          nodes.filter(each -> Files.exists(each.resolve(Deployment.NODE_LOG))).sorted().toList()) {
        for (List<String> alike : exceptions(node.resolve(Deployment.NODE_LOG))) {
          words.append(
              "Warning: Without any fault, %s logged %s (%s)\n"
                  .formatted(
                      node.getFileName(), alike.get(0), Phrases.count(alike.size(), "time")));
        }
      }
    }
    return words + "Logs of the run without faults: " + logs();
  }

  private static List<List<String>> exceptions(Path log) throws IOException {
    // This reader takes any bytes, and programs may log in any encoding.
    try (BufferedReader text =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(log), StandardCharsets.UTF_8))) {
      return text
          .lines()
          .flatMap(line -> EXCEPTION.matcher(line).results().limit(1).map(found -> found.group()))
          .collect(
              Collectors.groupingBy(
                  each -> each.split(":", 2)[0], LinkedHashMap::new, Collectors.toList()))
          .values()
          .stream()
          .sorted(Comparator.comparingInt(alike -> -alike.size()))
          .limit(EXCEPTIONS_MAX)
          .toList();
    }
  }
}
