package dev.ordeal.harness.cli;

import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.history.text.Json;
import dev.ordeal.runner.registry.UserClassPath;
import dev.ordeal.runner.scenario.ScenarioSource;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.simulator.Architecture;
import dev.ordeal.targetapi.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Compares the machines of two runs, for a replay that has missed its trace or its failure. */
final class MachineDifferences {
  private record Part(String field, String name) {}

  private static final List<Part> PARTS =
      List.of(
          new Part("ordeal", "version of Ordeal"),
          new Part("java", "Java"),
          new Part("os", "operating system"),
          new Part("processor", "processor"));

  private MachineDifferences() {}

  /** Takes the {@code trial.json} of each. */
  static List<String> between(Path recorded, Path replayed) {
    JsonNode then = versions(recorded);
    JsonNode now = versions(replayed);
    if (then.isMissingNode()) {
      return List.of("the machines cannot be compared without the trial.json of the recorded run");
    }
    List<String> lines = new ArrayList<>();
    List<String> same = new ArrayList<>();
    for (Part part : PARTS.stream().filter(each -> then.has(each.field)).toList()) {
      if (then.path(part.field).equals(now.path(part.field))) {
        same.add(part.name);
      } else {
        lines.add(
            "NOT the same %s as recorded: %s then, and %s now"
                .formatted(
                    part.name,
                    then.path(part.field),
                    now.has(part.field) ? now.path(part.field) : "unknown"));
      }
    }
    if (!same.isEmpty()) {
      lines.add("unchanged: " + String.join(", ", same));
    }
    return lines;
  }

  /**
   * Says that a run or scenario of Linux programs comes from another kind of processor, and what to
   * do.
   *
   * @param trial the {@code trial.json} that may lie beside it
   */
  static Optional<String> ofArchitecture(Path recorded, Path trial) throws IOException {
    Optional<Path> scenario =
        Stream.of(
                recorded,
                trial.resolveSibling(FailureStore.SCENARIO),
                trial.resolveSibling(ScenarioTrial.STEPS))
            .filter(file -> Files.isRegularFile(file) && !file.toString().endsWith(".json"))
            .findFirst();
    String text = scenario.isPresent() ? ScenarioSource.read(scenario.get(), Optional.empty()) : "";
    Optional<Architecture> named =
        ScenarioText.processor(text)
            .or(() ->
                Stream.of(versions(trial).path("os").asString("").split("[ ,]"))
                    .flatMap(word -> Architecture.named(word).stream())
                    .findFirst());
    Architecture then = named.orElse(Architecture.AMD64);
    String remedy =
        scenario
            .map(file ->
                "; to search around it: " + Shell.ordeal("recheck", file) + UserClassPath.option())
            .orElse("");
    return WorkerHost.architecture()
        .filter(now -> now != then)
        .map(now ->
            "%s recorded on %s, its binaries differ from those for %s, and it may run differently%s"
                .formatted(
                    named.isPresent() ? "since it was" : "if it was",
                    then.dockerName(),
                    now.dockerName(),
                    remedy));
  }

  private static JsonNode versions(Path trial) {
    try {
      return Json.checked(() -> Json.JSON.readTree(trial.toFile())).path("versions");
    } catch (IOException missingOrDamaged) {
      return MissingNode.getInstance();
    }
  }
}
