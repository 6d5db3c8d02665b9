package dev.ordeal.node.server;

import dev.ordeal.node.json.CanonicalJson;
import dev.ordeal.node.json.JsonNull;
import dev.ordeal.node.store.Change;
import dev.ordeal.node.store.Op;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads operations from the JSON of requests: changes of one key, and transactions. */
final class OperationReader {

  private static final String CAS = "cas";
  private static final String CHECK = "check";
  private static final String VALUE = "value";
  private static final String VERSION = "version";

  /** By their names in paths and transactions. */
  private static final Map<String, Change> CHANGES = changes();

  private OperationReader() {}

  private static Map<String, Change> changes() {
    Map<String, Change> changes = new LinkedHashMap<>();
    for (Change each : Change.values()) {
      changes.put(each.code(), each);
    }
    return changes;
  }

  /** The names of all changes of one key. */
  static String names() {
    return CAS + ", " + String.join(", ", CHANGES.keySet());
  }

  /**
   * Reads a change of one key; empty if there is none with this name.
   *
   * @param where what error messages begin with
   * @param json its argument; null if there is none
   */
  static Optional<Op> change(String where, String key, String name, Object json)
      throws BadRequestException {
    if (name.equals(CAS)) {
      return Optional.of(cas(where, key, json));
    }
    Change change = CHANGES.get(name);
    if (change == null) {
      return Optional.empty();
    }
    String argument = json == null ? Change.NO_ARGUMENT : CanonicalJson.write(json);
    if (!change.accepts(argument)) {
      throw new BadRequestException(
          where
              + ": expected "
              + switch (change) {
                case ADD -> "a whole number";
                case APPEND -> "a text";
                case PUSH, INSERT -> "a value";
                case RELEASE -> "the token of the lock";
                case TAKE, ACQUIRE -> "nothing";
              });
    }
    return Optional.of(new Op.Update(key, change, argument));
  }

  private static Op cas(String where, String key, Object json) throws BadRequestException {
    if (json instanceof Map<?, ?> fields && fields.keySet().equals(Set.of(VERSION, VALUE))) {
      return new Op.CasVersion(
          key, version(where, fields), Optional.of(value(VALUE, fields.get(VALUE))));
    }
    if (json instanceof Map<?, ?> fields && fields.keySet().equals(Set.of("expected", VALUE))) {
      Object expected = fields.get("expected");
      return new Op.Cas(
          key,
          expected == JsonNull.NULL ? Optional.empty() : Optional.of(CanonicalJson.write(expected)),
          value(VALUE, fields.get(VALUE)));
    }
    throw new BadRequestException(
        where + ": expected {\"expected\":...,\"value\":...} or {\"version\":...,\"value\":...}");
  }

  private static long version(String where, Map<?, ?> fields) throws BadRequestException {
    try {
      if (fields.get(VERSION) instanceof BigDecimal number && number.signum() >= 0) {
        return number.longValueExact();
      }
    } catch (ArithmeticException e) {
      // Reported below.
    }
    throw new BadRequestException(
        where + ": expected a version that a read returned, or 0 for an absent key");
  }

  /** Returns the canonical text of a value. */
  static String value(String what, Object json) throws BadRequestException {
    if (json == JsonNull.NULL) {
      throw new BadRequestException(
          what + ": null stands for absence and cannot be stored; use DELETE");
    }
    return CanonicalJson.write(json);
  }

  /** Reads a transaction: a list of steps {@code {"op":...,"key":...}}, with an argument if any. */
  static Op transaction(Object json) throws BadRequestException {
    if (!(json instanceof List<?> list)
        || list.isEmpty()
        || list.size() > Op.Transaction.STEPS_MAX) {
      throw new BadRequestException(
          "body: expected a list of 1 to " + Op.Transaction.STEPS_MAX + " steps");
    }
    List<Op> steps = new ArrayList<>();
    for (Object each : list) {
      steps.add(step("step " + steps.size(), each));
    }
    return new Op.Transaction(steps);
  }

  private static Op step(String where, Object json) throws BadRequestException {
    if (!(json instanceof Map<?, ?> fields)
        || !(fields.get("op") instanceof String name)
        || !(fields.get("key") instanceof String key)) {
      throw new BadRequestException(where + ": expected {\"op\":...,\"key\":...}");
    }
    KeyValueRequest.checkKey(where + ": key", key);
    Map<Object, Object> arguments = new LinkedHashMap<>(fields);
    arguments.keySet().removeAll(Set.of("op", "key"));
    if (name.equals(CAS)) {
      return cas(where, key, arguments);
    }
    if (name.equals(CHECK) && Set.of(VERSION).containsAll(arguments.keySet())) {
      return new Op.CasVersion(key, version(where, arguments), Optional.empty());
    }
    Object value = arguments.remove(VALUE);
    if (!arguments.isEmpty()) {
      throw new BadRequestException(
          where + ": " + name + " has no field " + arguments.keySet().iterator().next());
    }
    return switch (name) {
      case "read" -> without(where, value, new Op.Read(key));
      case "delete" -> without(where, value, new Op.Delete(key));
      case "write" -> {
        if (value == null) {
          throw new BadRequestException(where + ": expected a value");
        }
        yield new Op.Write(key, value(where, value));
      }
      default ->
          change(where, key, name, value)
              .orElseThrow(() ->
                  new BadRequestException(
                      "%s: expected one of read, write, delete, check, %s, found %s"
                          .formatted(where, names(), name)));
    };
  }

  private static Op without(String where, Object value, Op op) throws BadRequestException {
    if (value != null) {
      throw new BadRequestException(where + ": " + op.word() + " has no value");
    }
    return op;
  }
}
