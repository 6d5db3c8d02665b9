package dev.ordeal.report;

import static dev.ordeal.history.text.Json.JSON;

import dev.ordeal.history.version.LaterVersionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the {@link RunSummary} of a run from its small files. */
final class SummaryReader {
  private final RunDirectory run;
  private final List<String> problems = new ArrayList<>();

  SummaryReader(RunDirectory run) {
    this.run = run;
  }

  RunSummary read() {
    try {
      return summary();
    } catch (LaterVersionException e) {
      return new RunSummary(
          run,
          RunState.DAMAGED,
          "",
          "",
          "",
          "",
          "",
          "",
          OptionalLong.empty(),
          Optional.empty(),
          lastWritten(run),
          List.of("This run is unreadable: " + e.getMessage() + "."));
    }
  }

  private RunSummary summary() throws LaterVersionException {
    JsonNode trial = JsonFiles.read(run.trial(), problems);
    boolean planDamaged = !problems.isEmpty();
    JsonNode verdict = verdict();
    RunState state = state(verdict, planDamaged);
    return new RunSummary(
        run,
        state,
        verdict.path("reason").asString(""),
        target(trial),
        trial.path("environment").asString(""),
        trial.path("workload").path("name").asString(""),
        trial.path("nemesis").asString(""),
        trial.path("seed").asString(""),
        verdict.path("millis").isNumber()
            ? OptionalLong.of(verdict.path("millis").asLong(0))
            : OptionalLong.empty(),
        figures(),
        lastWritten(run),
        problems);
  }

  private RunState state(JsonNode verdict, boolean planDamaged) {
    if (verdict.isMissingNode() && RunLock.isHeld(run)) {
      return RunState.RUNNING;
    }
    if (verdict.isMissingNode()) {
      return planDamaged || Files.exists(run.verdict(), LinkOption.NOFOLLOW_LINKS)
          ? RunState.DAMAGED
          : RunState.NO_VERDICT;
    }
    return switch (verdict.path("verdict").asString("")) {
      case "valid" -> RunState.VALID;
      case "invalid" -> RunState.INVALID;
      case "unknown" -> RunState.UNKNOWN;
      default -> {
        problems.add("verdict.json contains no verdict.");
        yield RunState.DAMAGED;
      }
    };
  }

  private static String target(JsonNode trial) {
    JsonNode plant = trial.path("targetSettings").path("plant");
    String name = trial.path("target").asString("");
    return plant.isMissingNode() || plant.isNull() ? name : name + "+" + plant.asString("");
  }

  private Optional<RunFigures> figures() throws LaterVersionException {
    if (!Files.exists(run.figures(), LinkOption.NOFOLLOW_LINKS)) {
      return Optional.empty();
    }
    JsonNode json = JsonFiles.read(run.figures(), problems);
    try {
      return json.isMissingNode() ? Optional.empty() : Optional.of(RunFigures.of(json));
    } catch (IllegalArgumentException e) {
      problems.add("figures.json " + e.getMessage() + ".");
      return Optional.empty();
    }
  }

  static Optional<Instant> lastWritten(RunDirectory run) {
    return Stream.of(run.history(), run.jepsenHistory(), run.verdict(), run.trial(), run.path())
        .flatMap(file -> written(file).stream())
        .max(Instant::compareTo);
  }

  private static Optional<Instant> written(Path file) {
    try {
      return Optional.of(Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS).toInstant());
    } catch (IOException absent) {
      return Optional.empty();
    }
  }

  /** Reads the fields of {@code verdict.json} except for the long lists of keys and operations. */
  private JsonNode verdict() {
    Path file = run.verdict();
    if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      return MissingNode.getInstance();
    }
    ObjectNode fields = JSON.createObjectNode();
    try (InputStream in = JsonFiles.open(file);
        JsonParser parser = JSON.createParser(in)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        problems.add("verdict.json is not a JSON object.");
        return MissingNode.getInstance();
      }
      while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
        String name = parser.currentName();
        if (parser.nextToken().isStructStart()) {
          parser.skipChildren();
        } else {
          fields.set(name, JSON.readTree(parser));
        }
      }
      return fields;
    } catch (JacksonException e) {
      problems.add("verdict.json is not valid JSON: " + e.getOriginalMessage());
    } catch (IOException e) {
      problems.add(DiskFailure.of("read", file.getFileName(), e).getMessage() + ".");
    }
    return MissingNode.getInstance();
  }
}
