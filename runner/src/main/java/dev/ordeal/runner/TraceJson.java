package dev.ordeal.runner;

import static dev.ordeal.history.text.Json.JSON;

import dev.ordeal.environments.Trace;
import dev.ordeal.history.text.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Reads and writes {@code trace.json}, which identifies the whole course of a simulated trial. */
public final class TraceJson {

  private TraceJson() {}

  static Path file(Path run) {
    return run.resolve("trace.json");
  }

  static String of(Trace trace) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("hash", trace.hash());
    json.put("events", trace.events());
    return Json.compact(json) + "\n";
  }

  /**
   * Returns what was kept in the folder of a run; empty if nothing was: it was not simulated, or
   * the folder holds only a part of it.
   *
   * @throws IOException if it is there and cannot be read
   */
  public static Optional<Trace> read(Path run) throws IOException {
    if (!Files.exists(file(run))) {
      return Optional.empty();
    }
    JsonNode json = Json.checked(() -> JSON.readTree(Files.readString(file(run))));
    return Optional.of(new Trace(json.path("hash").asString(""), json.path("events").asLong(0)));
  }
}
