package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Port;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.targetapi.installed.CommandResult;
import dev.ordeal.targetapi.request.SingleRequest.Answer;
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

/**
 * What a target file sends to a node besides the clients' operations: an HTTP request, or a
 * command.
 *
 * @param place its section of the file
 * @param ownPort replaces the clients' port
 */
record AdminCall(Value place, Optional<Port> ownPort, Sender sender) {
  /** Less than an action waits, so that no command outlives its action. */
  static final Duration ACTION_LIMIT = Duration.ofSeconds(9);

  static final List<String> NAMES = List.of("host", "port", "node", Template.NODES, "addresses");

  sealed interface Sender {
    Answer send(HostPort node, Map<String, Object> values, Duration limit) throws IOException;
  }

  /**
   * Reads a call.
   *
   * @param more the placeholders that it may use besides the usual ones
   * @param ownKeys the keys of its section that the caller reads
   */
  static AdminCall read(Value section, Path folder, List<String> more, String... ownKeys) {
    List<String> names = Stream.concat(NAMES.stream(), more.stream()).toList();
    List<String> ofCommand =
        Stream.concat(Stream.of("command", "port"), Stream.of(ownKeys)).toList();
    Fields fields =
        section.fields(
            Stream.of(HttpRequestTemplate.KEYS, List.of("ok"), ofCommand)
                .flatMap(List::stream)
                .toList());
    Optional<Port> port =
        fields
            .optional("port")
            .map(TargetFile::port)
            .map(number -> new Port("admin" + number, number, Port.Role.CLIENT));
    if (fields.optional("command").isEmpty()) {
      return new AdminCall(
          section,
          port,
          new Http(
              new HttpRequestTemplate(fields, Optional.empty(), names),
              HttpAnswers.read(section, Optional.empty())));
    }
    List<Value> words = section.fields(ofCommand).required("command").list();
    return new AdminCall(
        section,
        port,
        new Command(
            new ClientProgram(
                new CommandFiles(words, folder),
                words.stream().map(word -> Template.read(word, names)).toList(),
                Set.of())));
  }

  /**
   * Sends it to the node of a view, and returns the answer or the command's output.
   *
   * @param more the values of further placeholders
   * @throws IOException if the node has not done it within the limit
   */
  Answer run(ClientView view, Port usual, Map<String, ?> more, Duration limit) throws IOException {
    String port = ownPort.filter(own -> own.number() != usual.number()).orElse(usual).name();
    HostPort node = view.address(port);
    Map<String, Object> values = new HashMap<>(more);
    values.putAll(Map.of("host", node.host(), "port", node.port(), "node", view.node()));
    values.put(Template.NODES, view.nodes());
    values.put(
        "addresses",
        view.nodes().stream()
            .map(each -> view.address(each, port).toString())
            .collect(Collectors.joining(" ")));
    try {
      return sender.send(node, values, limit);
    } catch (IllegalArgumentException unfilled) {
      throw new IOException(unfilled.getMessage(), unfilled);
    }
  }

  Optional<ClientProgram> program() {
    return sender instanceof Command(ClientProgram program)
        ? Optional.of(program)
        : Optional.empty();
  }

  /** Returns whether it only reads, so that it can be sent again after it has succeeded. */
  boolean isRead() {
    return sender instanceof Http http && http.request().isGet();
  }

  /** Returns a message that begins with its position in the file. */
  String located(String message) {
    return place.wrong(Secrets.masked(message).replaceAll("\\s+", " ")).getMessage();
  }

  record Http(HttpRequestTemplate request, HttpAnswers answers) implements Sender {
    @Override
    public Answer send(HostPort node, Map<String, Object> values, Duration limit)
        throws IOException {
      Answer answer = HttpStoreClient.send(node, request.fill(values), limit);
      if (answers.of(answer) != HttpAnswers.Meaning.OK) {
        throw new IOException(HttpStoreClient.error(answer));
      }
      return answer;
    }
  }

  record Command(ClientProgram program) implements Sender {
    @Override
    public Answer send(HostPort node, Map<String, Object> values, Duration limit)
        throws IOException {
      List<String> words =
          program.words().stream()
              .map(word -> word.fill(values, UnaryOperator.identity()))
              .toList();
      CommandResult result =
          CommandResult.of(
              new ProcessBuilder(words).directory(program.beside().folder().toFile()), limit);
      String output = String.join("\n", result.lines());
      if (result.exitCode() != 0) {
        throw new IOException(
            Exchange.shortened(Secrets.masked("exit code " + result.exitCode() + ": " + output)));
      }
      return new Answer(200, Map.of(), output);
    }
  }
}
