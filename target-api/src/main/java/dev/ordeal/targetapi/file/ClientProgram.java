package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.Value;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The section {@code program} of a target file.
 *
 * @param beside its folder is where the program runs
 */
record ClientProgram(CommandFiles beside, List<Template> words, Set<String> functions) {

  static ClientProgram read(Value section, Path folder, List<String> kept) {
    Fields fields = section.fields(List.of("command", "functions"));
    List<Value> words = fields.required("command").list();
    List<String> names =
        Stream.concat(Stream.of("host", "port", "node", Template.NODES), kept.stream()).toList();
    return new ClientProgram(
        new CommandFiles(words, folder),
        words.stream().map(word -> Template.read(word, names)).toList(),
        new TreeSet<>(
            fields
                .optional("functions")
                .map(list -> list.list().stream().map(Value::text).toList())
                .orElse(List.of("read", "write", "cas"))));
  }

  /** Returns why the program cannot be started, with the position in the file. */
  Optional<String> refusal() {
    Value program = beside.words().get(0);
    Path folder = beside.folder();
    String name = program.scalar();
    Stream<Path> places =
        name.contains("/")
            ? Stream.of(folder)
            : Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(Path::of);
    String where = name.contains("/") ? "from " + folder : "on the PATH";
    return places.anyMatch(place -> Files.isExecutable(place.resolve(name)))
        ? beside.missing()
        : Optional.of(
            program
                .wrong("there is no executable program '%s' %s".formatted(name, where))
                .getMessage());
  }

  ProcessBuilder process(ClientView view, Map<String, Object> kept) {
    HostPort own = view.address(OwnClients.PORT);
    Map<String, Object> values = new HashMap<>(kept);
    values.putAll(Map.of("host", own.host(), "port", own.port(), "node", view.node()));
    List<String> all =
        view.nodes().stream().map(node -> view.address(node, OwnClients.PORT).toString()).toList();
    return new ProcessBuilder(words.stream().map(word -> word.fill(values, all)).toList())
        .directory(beside.folder().toFile());
  }
}
