package dev.ordeal.recovery.flows;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.net.URLEncoder;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** A part of a request, with variables in place of the values that change. */
record Template(List<Part> parts) {
  /** Text or a variable. */
  sealed interface Part {}

  record Text(String text) implements Part {}

  /** A variable, which an address or a form has with escapes. */
  record Use(Variable variable, boolean isEscaped) implements Part {}

  static Template of(String text) {
    return new Template(List.of(new Text(text)));
  }

  Stream<Variable> variables() {
    return parts.stream()
        .flatMap(part -> part instanceof Use use ? Stream.of(use.variable()) : Stream.empty());
  }

  String filled(Function<Variable, String> values) {
    StringBuilder all = new StringBuilder();
    for (Part part : parts) {
      all.append(
          switch (part) {
            case Text(String text) -> text;
            case Use(Variable variable, boolean isEscaped) ->
                isEscaped
                    ? URLEncoder.encode(values.apply(variable), ISO_8859_1)
                    : values.apply(variable);
          });
    }
    return all.toString();
  }
}
