package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.targetapi.installed.CommandResult;
import dev.ordeal.targetapi.request.SingleRequest;
import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a target file sends to a node for an action: an HTTP request, or a command. */
sealed interface AdminCall {
  /** Less than an action waits, so that no command outlives its action. */
  Duration ACTION_LIMIT = Duration.ofSeconds(9);

  /** Returns when the node has done it, and throws otherwise. A command ends at the limit. */
  void run(HostPort node, Map<String, Object> values, Duration limit)
      throws IOException, InterruptedException;

  /** Runs it at the node of a view, with more values for placeholders. */
  default void run(ClientView view, String port, Map<String, Object> more, Duration limit)
      throws IOException, InterruptedException {
    HostPort node = view.address(port);
    Map<String, Object> values = new HashMap<>(more);
    values.putAll(Map.of("host", node.host(), "port", node.port(), "node", view.node()));
    values.put(Template.NODES, view.nodes());
    values.put(
        "addresses",
        view.nodes().stream()
            .map(each -> view.address(each, port).toString())
            .collect(Collectors.joining(" ")));
    run(node, values, limit);
  }

  static AdminCall read(Value section, Path folder, List<String> more) {
    List<String> names =
        Stream.concat(Stream.of("host", "port", "node", Template.NODES, "addresses"), more.stream())
            .toList();
    Fields fields =
        section.fields(
            Stream.concat(HttpRequestTemplate.KEYS.stream(), Stream.of("ok", "command")).toList());
    if (fields.optional("command").isEmpty()) {
      return new Http(
          new HttpRequestTemplate(fields, Optional.empty(), names),
          HttpAnswers.read(section, Optional.empty()));
    }
    List<Value> words = section.fields(List.of("command")).required("command").list();
    return new Command(
        new ClientProgram(
            new CommandFiles(words, folder),
            words.stream().map(word -> Template.read(word, names)).toList(),
            Set.of()));
  }

  record Http(HttpRequestTemplate request, HttpAnswers answers) implements AdminCall {
    @Override
    public void run(HostPort node, Map<String, Object> values, Duration limit) throws IOException {
      SingleRequest.Answer answer = HttpStoreClient.send(node, request.fill(values));
      if (answers.of(answer) != HttpAnswers.Meaning.OK) {
        throw new IOException(HttpStoreClient.error(answer));
      }
    }
  }

  record Command(ClientProgram program) implements AdminCall {

    @Override
    public void run(HostPort node, Map<String, Object> values, Duration limit) throws IOException {
      List<String> words =
          program.words().stream()
              .map(word -> word.fill(values, UnaryOperator.identity()))
              .toList();
      CommandResult result =
          CommandResult.of(
              new ProcessBuilder(words).directory(program.beside().folder().toFile()), limit);
      if (result.exitCode() != 0) {
        throw new IOException(
            Exchange.shortened(
                "exit code " + result.exitCode() + ": " + String.join(" ", result.lines())));
      }
    }
  }
}
