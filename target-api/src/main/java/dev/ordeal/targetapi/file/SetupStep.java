package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.targetapi.request.SingleRequest.Answer;
import dev.ordeal.targetapi.yaml.Value;
import dev.ordeal.workload.settings.ValueType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A step of {@code form} or {@code after-start}.
 *
 * @param keep the values that it takes from the answer, by their names
 */
record SetupStep(AdminCall call, Nodes on, Map<String, AnswerPart> keep) {
  enum Nodes {
    FIRST,
    OTHERS,
    ALL;

    List<String> among(List<String> nodes) {
      return nodes.subList(this == OTHERS ? 1 : 0, this == FIRST ? 1 : nodes.size());
    }
  }

  /** The node has done the step, so sending it again would not bring the value back. */
  static final class MissingValueException extends IOException {
    private static final long serialVersionUID = 1L;

    MissingValueException(String message) {
      super(message);
    }
  }

  /**
   * Reads one step, or a list of them.
   *
   * @param usual the nodes of a step that names none
   * @param kept the names of the values that earlier steps keep; this adds its own
   */
  static List<SetupStep> read(
      Optional<Value> section, Nodes usual, Path folder, List<String> kept) {
    List<SetupStep> steps = new ArrayList<>();
    for (Value step :
        section.map(each -> each.isList() ? each.list() : List.of(each)).orElse(List.of())) {
      AdminCall call = AdminCall.read(step, folder, List.copyOf(kept), "on", "keep");
      Map<String, AnswerPart> keep = new LinkedHashMap<>();
      Optional.ofNullable(step.entries().get("keep"))
          .map(Value::entries)
          .orElse(Map.of())
          .forEach((name, part) -> keep.put(Template.ownName(name, part), AnswerPart.read(part)));
      Nodes on =
          Optional.ofNullable(step.entries().get("on"))
              .map(word -> word.oneOf(List.of("first", "others", "all")))
              .map(ValueType.oneOf(Nodes.class)::parse)
              .orElse(usual);
      steps.add(new SetupStep(call, on, keep));
      kept.addAll(keep.keySet());
    }
    return steps;
  }

  void run(ClientView view, Port port, KeptValues values, Duration limit) throws IOException {
    Answer answer = call.run(view, port, values.at(view.node()), limit);
    for (Map.Entry<String, AnswerPart> each : keep.entrySet()) {
      Optional<String> value = each.getValue().in(answer);
      if (value.isEmpty()) {
        String lack =
            "cannot keep '%s': the answer %s".formatted(each.getKey(), each.getValue().lack());
        throw call.isRead() ? new IOException(lack) : new MissingValueException(lack);
      }
      values.keep(view.node(), each.getKey(), value.get());
    }
  }
}
