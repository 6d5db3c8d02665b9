package dev.ordeal.harness.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.ordeal.history.text.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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

  private static JsonNode versions(Path trial) {
    try {
      return Json.JSON.readTree(trial.toFile()).path("versions");
    } catch (IOException missingOrDamaged) {
      return MissingNode.getInstance();
    }
  }
}
