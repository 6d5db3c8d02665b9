package dev.ordeal.report.page;

import dev.ordeal.history.Event;
import dev.ordeal.history.Operation;
import dev.ordeal.report.NodeNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Rewords the files of a run as a report reads them, so that all its sections name services and
 * commands alike.
 */
record RunWording(NodeNames names, boolean runsCommands) {
  private static final String RECOVERY = "recovery check";
  private static final String END = "end of the commands";

  static RunWording of(JsonNode trial) {
    return new RunWording(
        NodeNames.from(trial), trial.path("target").asString("").equals("test-commands"));
  }

  Event event(Event event) {
    if (names.isEmpty() && !runsCommands) {
      return event;
    }
    Operation operation = event.operation();
    if (event.isNemesis()) {
      operation = new Operation(operation.f(), operation.key(), fault(operation.value()));
    } else if (runsCommands) {
      operation = command(operation);
    }
    return new Event(
        event.index(),
        event.time(),
        event.process(),
        event.type(),
        operation,
        event.node() == null ? null : names.of(event.node()),
        event.error());
  }

  /** Changes the nodes of the operations in {@code verdict.json}, and returns it. */
  JsonNode verdict(JsonNode json) {
    if (json instanceof ObjectNode operation && json.has("f") && json.path("node").isString()) {
      operation.put("node", names.of(json.path("node").asString("")));
    } else if (!names.isEmpty()) {
      json.forEach(this::verdict);
    }
    return json;
  }

  private Object fault(Object value) {
    if (value instanceof Map<?, ?> fields) {
      Map<Object, Object> named = new LinkedHashMap<>();
      fields.forEach((key, field) -> named.put(fault(key), fault(field)));
      return named;
    }
    if (value instanceof List<?> list) {
      return list.stream().map(this::fault).toList();
    }
    return value instanceof String words ? names.in(words) : value;
  }

  /** Returns whether a reworded event only sums up the trial, as the verdict and the notes do. */
  boolean isSummary(Event event) {
    return runsCommands && List.of(RECOVERY, END).contains(event.operation().f());
  }

  private static Operation command(Operation stored) {
    return switch (stored.f()) {
      case "run", "assert" ->
          new Operation(
              stored.f() + " " + stored.key(),
              null,
              "".equals(stored.value()) ? null : stored.value());
      case "recover" -> new Operation(RECOVERY, null, null);
      case "sometimes" -> new Operation(END, null, null);
      default -> stored;
    };
  }
}
