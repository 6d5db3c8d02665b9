package dev.ordeal.environments.simulated.jvm;

import static dev.ordeal.history.text.Json.JSON;

import dev.ordeal.environments.Containers;
import dev.ordeal.report.secret.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.ObjectNode;

/** Parses the output of the Antithesis SDKs, and remembers what it could not read. */
public final class SdkParser {
  /** The SDKs prefer this library of Antithesis to a file, also if it is only a stub. */
  private static final String LIBRARY = "/usr/lib/libvoidstar.so";

  private static final String ASSERT = "antithesis_assert";
  private static final Pattern START = Pattern.compile("(?=\\{\\s*\"antithesis_)");

  /** Python writes NaN and Infinity into an assertion's details. */
  private static final ObjectReader READER =
      JSON.readerFor(JsonNode.class)
          .with(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private final SdkAssertions assertions = new SdkAssertions(new ArrayList<>(), new TreeMap<>());

  /** By source, the start of a message of several lines, as jq and older Python SDKs write them. */
  private final Map<String, String> unfinished = new TreeMap<>();

  private Optional<String> unreadable = Optional.empty();
  private boolean isSetUp;

  /** Returns why the assertions of a container cannot be seen at all. */
  public static Optional<String> whyHidden(Containers.Container container) {
    return container.hasFile(LIBRARY)
        ? Optional.of(
            "The SDKs in %s report to %s, where Ordeal cannot see their assertions: remove that file from the image."
                .formatted(container.service(), LIBRARY))
        : Optional.empty();
  }

  /** Adds the lines of a file. Most programs never create it. */
  void addFile(String source, Path file) {
    try {
      if (Files.exists(file)) {
        new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
            .lines()
            .forEach(line -> addLine(source, line));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Adds the next line of a node or container. */
  public void addLine(String source, String line) {
    boolean goesOn = unfinished.containsKey(source) && !line.startsWith("{\"");
    if (goesOn && line.stripTrailing().equals("}")) {
      addText(source, unfinished.remove(source) + line);
    } else if (goesOn || line.strip().equals("{")) {
      unfinished.merge(source, line, String::concat);
    } else {
      addText(source, line);
    }
  }

  /** A kill can cut a message short, and the next process then appends to that line. */
  private void addText(String source, String text) {
    for (String part : parse(text).isPresent() ? List.of(text) : List.of(START.split(text, -1))) {
      boolean isRead =
          parse(part)
              .map(messages -> messages.stream().allMatch(message -> add(source, message)))
              .orElseGet(() -> addCutShort(source, part));
      if (!isRead) {
        unreadable = unreadable.or(() -> Optional.of(doubt(source, part)));
      }
    }
  }

  private static Optional<List<JsonNode>> parse(String text) {
    try (MappingIterator<JsonNode> messages = READER.readValues(text)) {
      return Optional.of(messages.readAll());
    } catch (JacksonException notJson) {
      return Optional.empty();
    }
  }

  private boolean add(String source, JsonNode message) {
    isSetUp |= message.path("antithesis_setup").path("status").asString("").equals("complete");
    return message.has(ASSERT) ? addAssertion(source, message.get(ASSERT)) : message.isObject();
  }

  /** Reads the fields before the cut, and returns whether they tell the assertion's outcome. */
  private boolean addCutShort(String source, String text) {
    ObjectNode fields = JSON.createObjectNode();
    try (JsonParser parser = READER.createParser(text)) {
      if (parser.nextToken() == JsonToken.START_OBJECT
          && ASSERT.equals(parser.nextName())
          && parser.nextToken() == JsonToken.START_OBJECT) {
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
          String name = parser.currentName();
          parser.nextToken();
          fields.set(name, READER.<JsonNode>readValue(parser));
        }
      }
      return false;
    } catch (JacksonException atCut) {
      return fields.has("message") && addAssertion(source, fields);
    }
  }

  private boolean addAssertion(String source, JsonNode fields) {
    JsonNode hit = fields.path("hit");
    boolean hasOutcome =
        switch (fields.path("assert_type").asString("")) {
          case "always", "sometimes" -> fields.path("condition").isBoolean();
          case "reachability" -> fields.path("must_hit").isBoolean();
          default -> false;
        };
    boolean isKnown = hit.isBoolean() && (hasOutcome || !hit.asBoolean(false));
    if (isKnown) {
      assertions.add(source, fields);
    }
    return isKnown;
  }

  private static String doubt(String source, String text) {
    return "An assertion may be lost, since the SDK output of %s cannot be read: %.120s"
        .formatted(source, Secrets.masked(text).replaceAll("\\p{Cntrl}+", " "));
  }

  /** Returns why an assertion may have been missed. */
  public Optional<String> doubt() {
    return unreadable.or(() ->
        unfinished.entrySet().stream()
            .findFirst()
            .map(each -> doubt(each.getKey(), each.getValue())));
  }

  /** Returns whether a process has reported {@code setup_complete}. */
  public boolean isSetUp() {
    return isSetUp;
  }

  public SdkAssertions assertions() {
    return assertions;
  }
}
