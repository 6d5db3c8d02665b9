package dev.ordeal.report.confirmed;

import dev.ordeal.history.text.Json;
import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.secret.SecretFiles;
import dev.ordeal.report.secret.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * A file of a run that holds one record as JSON, with the format version as its first field.
 *
 * @param command the command that writes it
 */
public record RecordFile<T>(String name, String command, StoredFormat format, Class<T> type) {
  private static final String FORMAT = "format";
  private static final JsonMapper JSON =
      Json.STORED_JSON
          .rebuild()
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .build();

  public void write(RunDirectory run, T value) throws IOException {
    ObjectNode json = JSON.createObjectNode().put(FORMAT, format.version());
    json.setAll((ObjectNode) JSON.valueToTree(value));
    run.write(run.path().resolve(name), masked("", json).toPrettyString() + "\n");
  }

  private static JsonNode masked(String field, JsonNode json) {
    if (json instanceof ObjectNode object) {
      object.properties().forEach(each -> each.setValue(masked(each.getKey(), each.getValue())));
    } else if (json instanceof ArrayNode list) {
      for (int i = 0; i < list.size(); i++) {
        list.set(i, masked(field, list.get(i)));
      }
    } else if (json.isString()) {
      return new StringNode(
          field.equals("scenario")
              ? SecretFiles.maskedScenario(json.asString(""))
              : Secrets.masked(json.asString("")));
    }
    return json;
  }

  public Optional<T> read(Path run) throws IOException {
    Path file = run.resolve(name);
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    format.checkJson(file, FORMAT);
    try {
      return Optional.ofNullable(JSON.readValue(file.toFile(), type));
    } catch (JacksonException e) {
      throw new IOException(file + " is damaged: delete it, or write it again with " + command, e);
    }
  }
}
