package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.targetapi.request.SingleRequest.Answer;
import dev.ordeal.targetapi.yaml.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The key {@code leader} of a target file: how a node is asked who leads.
 *
 * @param name where the answer names the leader; empty if only the leader's answer is {@code ok}
 * @param services the Compose service of each node, by which the nodes know each other
 */
record LeaderCall(AdminCall call, Optional<AnswerPart> name, Map<String, String> services) {
  /** No environment waits longer for a node's answer. */
  static final Duration LIMIT = Duration.ofSeconds(2);

  static LeaderCall read(Value section, Path folder, List<String> kept) {
    AdminCall call = AdminCall.read(section, folder, kept, "value");
    Map<String, Value> keys = section.entries();
    return new LeaderCall(
        call,
        Optional.ofNullable(keys.get("value"))
            .map(AnswerPart::read)
            .or(() -> Optional.of(AnswerPart.WHOLE).filter(_ -> !keys.containsKey("ok"))),
        Map.of());
  }

  /**
   * Returns the node that the node of a view takes for the leader.
   *
   * @throws IOException if its answer names none
   */
  String ask(ClientView view, Port port, KeptValues values) throws IOException {
    Answer answer = call.run(view, port, values.at(view.node()), LIMIT);
    if (name.isEmpty()) {
      return view.node();
    }
    String text =
        name.get().in(answer).orElseThrow(() -> new IOException("the answer " + name.get().lack()));
    return Stream.<UnaryOperator<String>>of(
            node -> services.getOrDefault(node, node),
            node -> view.address(node, port.name()).toString(),
            node -> view.address(node, port.name()).host())
        .map(word -> view.nodes().stream().filter(node -> hasWord(text, word.apply(node))).toList())
        .filter(named -> named.size() == 1)
        .map(List::getFirst)
        .findFirst()
        .orElseThrow(() ->
            new IOException(
                "'%s' is not the name or address of exactly one of %s"
                    .formatted(
                        Exchange.shortened(Secrets.masked(text)),
                        view.nodes().stream()
                            .map(node -> services.getOrDefault(node, node))
                            .collect(Collectors.joining(", ")))));
  }

  private static boolean hasWord(String text, String word) {
    return Pattern.compile("(?<![A-Za-z0-9])" + Pattern.quote(word) + "(?![A-Za-z0-9])")
        .matcher(text)
        .find();
  }
}
