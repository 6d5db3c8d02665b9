package dev.ordeal.junit.docker;

import dev.ordeal.history.text.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** An answer of the Engine API. */
public record EngineResponse(int status, Body body) {
  static final EngineResponse DONE = new EngineResponse(204, Optional::empty);
  static final EngineResponse UNCHANGED = new EngineResponse(304, Optional::empty);

  /** A body that may still be growing. */
  public interface Body {
    /** Returns the bytes that have come since the last call, perhaps none; empty at the end. */
    Optional<byte[]> next();
  }

  static ObjectNode object() {
    return Json.JSON.createObjectNode();
  }

  static EngineResponse of(JsonNode json) {
    return once(() -> true, () -> bytes(json));
  }

  static byte[] bytes(JsonNode json) {
    return json.toString().getBytes(StandardCharsets.UTF_8);
  }

  /** Returns an answer whose whole body comes when a condition holds. */
  static EngineResponse once(BooleanSupplier isDue, Supplier<byte[]> content) {
    Deque<Supplier<byte[]>> left = new ArrayDeque<>(List.of(content));
    return new EngineResponse(
        200,
        () ->
            left.isEmpty()
                ? Optional.empty()
                : Optional.of(isDue.getAsBoolean() ? left.remove().get() : new byte[0]));
  }

  static EngineResponse error(int status, String message) {
    return new EngineResponse(status, of(object().put("message", message)).body());
  }
}
