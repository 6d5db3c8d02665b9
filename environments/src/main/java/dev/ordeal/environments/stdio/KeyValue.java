package dev.ordeal.environments.stdio;

import dev.ordeal.harness.target.MessageProgram;
import dev.ordeal.harness.target.MessageProgram.ProtocolException;
import java.util.Map;
import java.util.Objects;

/**
 * What a request does to the state of a key-value store.
 *
 * @param reply the answer
 * @param key the key whose value changes; null if the request changes nothing
 * @param value the new value
 */
record KeyValue(Map<String, Object> reply, Object key, Object value) {
  private static final int KEY_DOES_NOT_EXIST = 20;
  private static final int PRECONDITION_FAILED = 22;

  /**
   * Executes a request on a state, without changing it.
   *
   * @throws ProtocolException if the store does not know such requests
   */
  static KeyValue of(Map<Object, Object> state, Map<String, Object> request)
      throws ProtocolException {
    String type = String.valueOf(request.get("type"));
    return switch (type) {
      case "read" -> read(state, field(request, "key"));
      case "write" -> write(state, field(request, "key"), field(request, "value"), "write_ok");
      case "cas" -> cas(state, request);
      default -> throw new ProtocolException("it knows read, write and cas, not '" + type + "'");
    };
  }

  static Object field(Map<String, Object> request, String name) throws ProtocolException {
    if (!request.containsKey(name)) {
      throw new ProtocolException(
          "the request %s needs the field '%s'".formatted(request.get("type"), name));
    }
    return request.get(name);
  }

  private static KeyValue read(Map<Object, Object> state, Object key) {
    return state.containsKey(key)
        ? unchanged(MessageProgram.fields("type", "read_ok", "value", state.get(key)))
        : missing();
  }

  private static KeyValue write(Map<Object, Object> state, Object key, Object value, String ok) {
    Map<String, Object> reply = Map.of("type", ok);
    boolean changes = !state.containsKey(key) || !Objects.equals(state.get(key), value);
    return changes ? new KeyValue(reply, key, value) : unchanged(reply);
  }

  private static KeyValue cas(Map<Object, Object> state, Map<String, Object> request)
      throws ProtocolException {
    Object key = field(request, "key");
    Object from = field(request, "from");
    Object to = field(request, "to");
    if (!state.containsKey(key)) {
      return Boolean.TRUE.equals(request.get("create_if_not_exists"))
          ? write(state, key, to, "cas_ok")
          : missing();
    }
    Object present = state.get(key);
    return Objects.equals(present, from)
        ? write(state, key, to, "cas_ok")
        : unchanged(
            error(
                PRECONDITION_FAILED,
                "expected %s, but it is %s".formatted(Message.json(from), Message.json(present))));
  }

  private static KeyValue missing() {
    return unchanged(error(KEY_DOES_NOT_EXIST, "key does not exist"));
  }

  private static KeyValue unchanged(Map<String, Object> reply) {
    return new KeyValue(reply, null, null);
  }

  private static Map<String, Object> error(long code, String text) {
    return MessageProgram.fields("type", "error", "code", code, "text", text);
  }
}
