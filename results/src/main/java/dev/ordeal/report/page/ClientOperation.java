package dev.ordeal.report.page;

import static dev.ordeal.history.text.Json.JSON;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.report.Quantities;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/** An operation of the history, with its completion if it has one. */
record ClientOperation(Event call, Optional<Event> completion) {
  private static final long LONG_NANOS = 100_000_000L;

  /** Reads all operations of a report, in the order of their completions. */
  static void each(ReportData report, Consumer<ClientOperation> reader) {
    Map<Integer, Event> open = new HashMap<>();
    RunWording wording = RunWording.of(report.trial());
    report.eachEvent(event -> {
      if (event.isNemesis() || report.isTest() || wording.isSummary(event)) {
        return;
      }
      if (event.type() == EventType.INVOKE) {
        open.put(event.process(), event);
      } else if (open.containsKey(event.process())) {
        reader.accept(new ClientOperation(open.remove(event.process()), Optional.of(event)));
      }
    });
    open.values().forEach(call -> reader.accept(new ClientOperation(call, Optional.empty())));
  }

  String node() {
    return Objects.toString(call.node(), "");
  }

  boolean succeeded() {
    return completion.filter(event -> event.type() == EventType.OK).isPresent();
  }

  /** Returns, for example, {@code read → 1, key k}. */
  String label() {
    ObjectNode json = JSON.createObjectNode().put("f", call.operation().f());
    json.set("value", JSON.valueToTree(call.operation().value()));
    completion.ifPresent(event -> {
      json.put("type", event.type().name().toLowerCase(Locale.ROOT));
      json.set("result", JSON.valueToTree(event.operation().value()));
    });
    Object key = call.operation().key();
    return ReportedOperation.of(json).label() + (key == null ? "" : ", key " + key);
  }

  /** Returns the label with the node, and with the outcome unless that was a quick success. */
  String words() {
    return (node().isEmpty() ? "process " + call.process() : node()) + ": " + outcome();
  }

  /** Returns the text of {@link #words} without the node. */
  String outcome() {
    if (completion.isEmpty()) {
      return label() + " (never completed)";
    }
    long nanos = completion.get().time() - call.time();
    String error = completion.get().error() == null ? "" : completion.get().error() + ", ";
    return label()
        + (succeeded() && nanos < LONG_NANOS
            ? ""
            : " (" + error + "after " + Quantities.duration(nanos) + ")");
  }
}
