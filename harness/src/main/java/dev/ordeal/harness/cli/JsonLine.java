package dev.ordeal.harness.cli;

import static dev.ordeal.history.text.Json.JSON;

import dev.ordeal.history.text.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.core.type.TypeReference;

/** Writes the output of {@code --json} on one line. */
final class JsonLine {

  private JsonLine() {}

  /** Returns the object with a line's end; its values are JSON values. */
  static String of(Object object) {
    return Json.compact(object) + "\n";
  }

  /** Returns the fields of a record in order. */
  static Map<String, Object> fields(Record object) {
    return JSON.convertValue(object, new TypeReference<LinkedHashMap<String, Object>>() {});
  }
}
