package dev.ordeal.harness.cli;

import dev.ordeal.harness.file.Value;
import dev.ordeal.harness.shell.Shell;
import dev.ordeal.harness.target.Target;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the services of a Compose file suggest for a target file.
 *
 * @param nodes the largest group of services with the same image
 * @param others whether there are more services
 * @param ports the ports that the first node publishes or exposes
 * @param program the name of the nodes' image without its registry and tag, or of the first node
 * @param builtIn whether a target has that name
 */
record TargetDraft(
    List<String> nodes, boolean others, List<String> ports, String program, boolean builtIn) {

  /** Creates a draft from the services as Compose has resolved them. */
  static TargetDraft of(Map<String, Value> services, List<Target> targets) {
    Map<String, List<String>> byImage = new LinkedHashMap<>();
    services.forEach(
        (name, service) ->
            byImage.computeIfAbsent(origin(service), image -> new ArrayList<>()).add(name));
    List<String> nodes =
        byImage.values().stream().max(Comparator.comparingInt(List::size)).orElseThrow();
    Map<String, Value> first = services.get(nodes.get(0)).entries();
    String program =
        Optional.ofNullable(first.get("image"))
            .map(image -> image.scalar().replaceAll(".*/|[:@][^/]*$", ""))
            .orElse(nodes.get(0).replaceFirst("[-_]?\\d+$", ""));
    return new TargetDraft(
        nodes,
        nodes.size() < services.size(),
        Stream.of("ports", "expose")
            .map(first::get)
            .filter(list -> list != null && !list.isEmptyList())
            .flatMap(list -> list.list().stream())
            .map(TargetDraft::port)
            .filter(port -> port.matches("\\d+"))
            .distinct()
            .toList(),
        program,
        targets.stream().anyMatch(each -> each.name().equals(program) && !each.ports().isEmpty()));
  }

  private static String origin(Value service) {
    Map<String, Value> fields = service.entries();
    Value origin = fields.getOrDefault("image", fields.getOrDefault("build", service));
    return origin.isMapping()
        ? origin.entries().getOrDefault("context", origin).scalar()
        : origin.scalar();
  }

  /** Returns the port inside the container. */
  private static String port(Value port) {
    return port.isMapping()
        ? port.entries().getOrDefault("target", port).scalar()
        : port.scalar().replaceAll(".*:|/tcp$", "");
  }

  String command(Path compose, Path target) {
    return Shell.ordeal("test", "--compose", compose, "--target", target)
        + (others ? " --services " + Shell.quoted(String.join(",", nodes)) : "");
  }

  String text(String command) {
    String client =
        switch (builtIn ? program : byUsualPort()) {
          case "postgres", "postgresql" -> portLine("5432") + part("postgres");
          case "mariadb", "mysql" -> portLine("3306") + part("mariadb");
          default ->
              builtIn
                  ? "# Ordeal has a client for this system. Add 'port' if yours has another one.\n"
                      + ("built-in: " + program + "\n")
                  : portLine(ports.isEmpty() ? "8080" : ports.get(0)) + part("http");
        };
    return """
        # A target file for the nodes %s; docs/target-file.md of Ordeal describes all keys.
        #   %s
        version: 1

        %s
        %s"""
        .formatted(String.join(", ", nodes), command, client, part("others"));
  }

  /** Recognizes a database in an image with another name. */
  private String byUsualPort() {
    if (ports.contains("5432")) {
      return "postgres";
    }
    return ports.contains("3306") ? "mysql" : program;
  }

  private String portLine(String port) {
    return "# Where clients connect, inside the containers. %s\nport: %s\n\n"
        .formatted(
            ports.isEmpty()
                ? "The Compose file names no port: this is a guess."
                : "The Compose file names " + String.join(", ", ports) + ".",
            port);
  }

  private static String part(String name) {
    try (InputStream in = TargetDraft.class.getResourceAsStream("init/" + name + ".yml")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
