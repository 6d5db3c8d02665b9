package dev.ordeal.targetapi.stdio;

import dev.ordeal.harness.target.MessageProgram.ProtocolException;
import dev.ordeal.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * One kind of request to nodes, and the reply that the protocol demands.
 *
 * @param type the type of the request; the type of the reply ends with {@code _ok}
 * @param arguments the other fields of the request
 * @param field the field of the reply that has the result; null if there is none
 * @param expected the type of this field
 * @param result makes the operation's result from the field
 */
record Rpc(
    String type,
    Function<Operation, Map<String, Object>> arguments,
    String field,
    Expected expected,
    Result result) {
  private static final String TYPE = "type";

  /** Fields that every reply may have. */
  private static final Set<String> OF_REPLIES = Set.of(TYPE, "in_reply_to", "msg_id");

  /** Makes the result of an operation. */
  interface Result {
    /**
     * Returns the result.
     *
     * @param value the value of the reply's field; null if there is none
     * @throws ProtocolException if this value does not answer the operation
     */
    Object of(Operation operation, Object value) throws ProtocolException;
  }

  /** A type of JSON values. */
  enum Expected {
    ANYTHING("a value"),
    INTEGER("an integer"),
    LIST("a list"),
    OBJECT("an object");

    private final String words;

    Expected(String words) {
      this.words = words;
    }

    private boolean includes(Object value) {
      return switch (this) {
        case ANYTHING -> true;
        case INTEGER -> value instanceof Long;
        case LIST -> value instanceof List;
        case OBJECT -> value instanceof Map;
      };
    }
  }

  /** Returns a request whose reply only acknowledges it. */
  static Rpc acknowledged(String type, Function<Operation, Map<String, Object>> arguments) {
    return new Rpc(type, arguments, null, null, (operation, none) -> operation.value());
  }

  /** Returns a request whose reply has the result in a field. */
  static Rpc answered(
      String type,
      Function<Operation, Map<String, Object>> arguments,
      String field,
      Expected expected) {
    return new Rpc(type, arguments, field, expected, (operation, value) -> value);
  }

  /** Returns the same request with another way to make a result. */
  Rpc resulting(Result otherResult) {
    return new Rpc(type, arguments, field, expected, otherResult);
  }

  Map<String, Object> request(Operation operation) {
    Map<String, Object> body = new LinkedHashMap<>();
    body.put(TYPE, type);
    body.putAll(arguments.apply(operation));
    return body;
  }

  /** Returns the result of the operation, from a reply that is not an error. */
  Object result(Operation operation, Map<String, Object> reply) throws ProtocolException {
    if (!(type + "_ok").equals(reply.get(TYPE))) {
      throw new ProtocolException(
          "its type must be %s_ok or error, not %s".formatted(type, reply.get(TYPE)));
    }
    Set<String> extra = new TreeSet<>(reply.keySet());
    extra.removeAll(OF_REPLIES);
    Object value = field == null ? null : reply.get(field);
    if (value == null && expected == Expected.LIST) {
      value = List.of(); // Go writes an empty slice so.
    }
    if (field != null) {
      if (!extra.remove(field)) {
        throw new ProtocolException("it needs the field '%s'".formatted(field));
      }
      if (!expected.includes(value)) {
        throw new ProtocolException(
            "'%s' must be %s, not %s".formatted(field, expected.words, value));
      }
    }
    if (!extra.isEmpty()) {
      List<String> right = new ArrayList<>(List.of(TYPE, "in_reply_to"));
      if (field != null) {
        right.add(field);
      }
      throw new ProtocolException(
          "it must not have the field '%s', only %s"
              .formatted(extra.iterator().next(), String.join(", ", right)));
    }
    return result.of(operation, value);
  }
}
