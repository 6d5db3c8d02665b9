package dev.ordeal.environments.stdio;

import dev.ordeal.harness.target.MessageProgram;
import dev.ordeal.harness.target.MessageProgram.ProtocolException;
import dev.ordeal.history.text.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** One message between nodes, clients and services. */
record Message(String src, String dest, Map<String, Object> body) {
  private static final JsonMapper JSON =
      Json.JSON
          .rebuild()
          .enable(DeserializationFeature.USE_LONG_FOR_INTS)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private static final TypeReference<Map<String, Object>> OBJECT = new TypeReference<>() {};
  private static final Set<String> FIELDS = Set.of("id", "src", "dest", "body");
  private static final int QUOTED_MAX = 200;

  /**
   * Reads a line that a node wrote.
   *
   * @throws ProtocolException if it is not a message; the exception's text continues a sentence
   *     that begins with the node's name
   */
  static Message parse(String line) throws ProtocolException {
    Map<String, Object> fields;
    try {
      fields = JSON.readValue(line, OBJECT);
    } catch (JacksonException e) {
      fields = null;
    }
    if (fields == null) {
      throw new ProtocolException(
          "wrote a line to stdout that is no JSON message: " + quoted(line) + "; print to stderr");
    }
    Set<String> extra = new TreeSet<>(fields.keySet());
    extra.removeAll(FIELDS);
    if (!extra.isEmpty()) {
      throw new ProtocolException(
          ("wrote a message with the field '%s' beside src, dest and body, perhaps one of the"
                  + " body: %s")
              .formatted(extra.iterator().next(), quoted(line)));
    }
    if (!(fields.get("src") instanceof String src) || !(fields.get("dest") instanceof String to)) {
      throw new ProtocolException(
          "wrote a message whose src and dest are not both texts: " + quoted(line));
    }
    if (!(fields.get("body") instanceof Map<?, ?> body)) {
      throw new ProtocolException("wrote a message without a body: " + quoted(line));
    }
    Map<String, Object> copy = new LinkedHashMap<>();
    body.forEach((name, value) -> copy.put((String) name, value));
    return new Message(src, to, copy);
  }

  /** Quotes a text in an error message; of a long text, only the beginning. */
  static String quoted(String text) {
    return text.length() <= QUOTED_MAX
        ? "'" + text + "'"
        : "'" + text.substring(0, QUOTED_MAX) + "…'";
  }

  /** Returns the line that a node reads. */
  String line(long id) {
    return json(MessageProgram.fields("id", id, "src", src, "dest", dest, "body", body));
  }

  /** Writes a value as JSON, in one line. */
  static String json(Object value) {
    return Json.write(JSON.writer(), value);
  }

  /** Returns the request that this message answers; null if it is no reply. */
  Long inReplyTo() {
    return body.get("in_reply_to") instanceof Long id ? id : null;
  }

  /** Returns a reply to this message with these fields. */
  Message reply(Map<String, Object> fields) {
    Map<String, Object> answer = new LinkedHashMap<>(fields);
    answer.put("in_reply_to", body.get("msg_id"));
    return new Message(/* src= */ dest, /* dest= */ src, answer);
  }
}
