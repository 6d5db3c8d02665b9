package dev.ordeal.environments.kubernetes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Calls {@code kubectl} for one namespace, and never with the user's current context. */
record Kubectl(String context, String namespace) {
  private static final int TRIES = 3;

  List<String> command(List<String> words) {
    return Stream.concat(
            Stream.of("kubectl", "--context=" + context, "--namespace=" + namespace),
            words.stream())
        .toList();
  }

  Tool.Result run(String... words) {
    return send("", words);
  }

  Tool.Result send(String input, String... words) {
    return Tool.run(command(List.of(words)), input);
  }

  /** Returns the path of a resource of the core API, such as {@code pods}. */
  String path(String resource) {
    return "/api/v1/namespaces/" + namespace + "/" + resource;
  }

  /** Returns the items at a path of the API. A raw request spares kubectl its discovery. */
  List<JsonNode> list(String path) {
    Tool.Result result = run("get", "--raw", path);
    for (int tries = 1; tries < TRIES && !result.isOk(); tries++) {
      result = run("get", "--raw", path);
    }
    return Tool.json(result.orThrow("read " + path)).path("items").valueStream().toList();
  }

  /** Returns the object at a path of the API, unless it is missing or the user may not read it. */
  Optional<JsonNode> read(String path) {
    return Optional.of(run("get", "--raw", path))
        .filter(Tool.Result::isOk)
        .map(result -> Tool.json(result.output()));
  }

  List<Pod> pods() {
    return list(path("pods")).stream().map(Pod::of).toList();
  }

  List<Pod> podsOf(Workload workload) {
    return pods().stream().filter(workload::owns).toList();
  }

  List<Event> events() {
    return list(path("events")).stream()
        .map(Event::of)
        .sorted(Comparator.comparing(Event::time))
        .toList();
  }

  void create(List<Manifest> manifests) {
    send(
            manifests.stream()
                .map(each -> each.json().toString())
                .collect(Collectors.joining("\n")),
            "create",
            "--validate=false",
            "--filename=-")
        .orThrow("create the objects of the stack");
  }
}
