package dev.ordeal.harness.cli;

import dev.ordeal.environments.stack.Stack;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.text.Resources;
import dev.ordeal.targetapi.shell.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the services of a Compose file suggest for a target file, and what they leave open.
 *
 * @param others the services that are no nodes
 * @param builtIn the target of the nodes' system
 * @param application if present, its entry is the only node that clients talk to
 */
record TargetDraft(
    List<DraftService> nodes,
    List<DraftService> others,
    Optional<KnownSystem> system,
    Optional<Target> builtIn,
    Optional<DraftApplication> application) {
  private static final int GUESSED_PORT = 8080;

  /**
   * Creates a draft from the services as Compose has resolved them.
   *
   * @param chosen the services that are nodes; empty if they must be guessed
   */
  static TargetDraft of(Stack stack, List<String> chosen, List<Target> targets) {
    List<DraftService> all = stack.services().stream().map(DraftService::new).toList();
    Optional<DraftApplication> application =
        DraftApplication.in(stack, all).filter(any -> chosen.isEmpty());
    if (application.isPresent()) {
      DraftService entry = application.get().entry();
      return new TargetDraft(
          List.of(entry),
          all.stream().filter(each -> !each.equals(entry)).toList(),
          Optional.empty(),
          Optional.empty(),
          application);
    }
    List<DraftService> nodes =
        chosen.isEmpty()
            ? likelyNodes(all)
            : all.stream().filter(each -> chosen.contains(each.name())).toList();
    Optional<KnownSystem> system =
        KnownSystem.of(nodes.get(0))
            .or(() ->
                KnownSystem.guess(
                    nodes.stream().flatMap(node -> node.declaredPorts().stream()).toList()));
    String name = system.map(KnownSystem::word).orElse(nodes.get(0).program());
    return new TargetDraft(
        nodes,
        all.stream().filter(each -> !nodes.contains(each)).toList(),
        system,
        targets.stream()
            .filter(each -> each.name().equals(name) && !each.ports().isEmpty())
            .findFirst(),
        Optional.empty());
  }

  /**
   * Returns the largest group of like servers; known stores come first, and then those that
   * coordinate.
   */
  private static List<DraftService> likelyNodes(List<DraftService> all) {
    List<DraftService> servers = all.stream().filter(each -> !each.isHelper()).toList();
    Map<String, List<DraftService>> groups = new LinkedHashMap<>();
    for (DraftService each : servers.isEmpty() ? all : servers) {
      groups
          .computeIfAbsent(
              KnownSystem.of(each).map(KnownSystem::name).orElse(each.origin()),
              kind -> new ArrayList<>())
          .add(each);
    }
    return Collections.max(
        groups.values(), Comparator.comparingInt(TargetDraft::rank).thenComparingInt(List::size));
  }

  private static int rank(List<DraftService> group) {
    return KnownSystem.of(group.get(0)).map(known -> known.coordinates() ? 1 : 2).orElse(0);
  }

  private static String names(List<DraftService> services) {
    return services.stream().map(DraftService::name).collect(Collectors.joining(","));
  }

  /** Returns the command line of {@code test} or {@code explore}. */
  String command(String name, Path compose, Path target) {
    // On Docker, each node must listen on the clients' port.
    List<DraftService> faulted =
        application
            .filter(any -> name.equals("explore"))
            .map(DraftApplication::servers)
            .orElse(nodes);
    return Shell.ordeal(name, "--compose", compose, "--target", target)
        + (system.equals(Optional.of(KnownSystem.REDIS)) ? " --workload set" : "")
        + (others.isEmpty() ? "" : " --services " + Shell.quoted(names(faulted)));
  }

  private int port(DraftService node) {
    return system
        .map(known -> known.configuredPort(node).orElse(known.usualPort()))
        .or(() -> application.flatMap(DraftApplication::port))
        .or(() ->
            builtIn.stream()
                .flatMap(target -> target.ports().stream())
                .filter(port -> port.role() == Port.Role.CLIENT)
                .map(Port::number)
                .findFirst())
        .or(() ->
            Stream.concat(Stream.of(node), nodes.stream())
                .flatMap(each -> each.possiblePorts().stream())
                .findFirst())
        .orElse(GUESSED_PORT);
  }

  /** Returns the name of the resource with the client, if none is built in. */
  private String template() {
    return system
        .map(known ->
            switch (known) {
              case POSTGRES, CONSUL -> known.word();
              case MYSQL, GALERA -> "mariadb";
              default -> "program";
            })
        .orElse("http");
  }

  /** Returns what the user must check or supply, each in one line. */
  List<String> notes() {
    if (application.isPresent()) {
      return List.of(
          "Clients are taken to reach the application at %s, %s %d. init --services chooses another service, or a store."
              .formatted(
                  names(nodes),
                  nodes.get(0).declaredPorts().isEmpty() ? "on the guessed port" : "port",
                  port(nodes.get(0))),
          "The HTTP requests are only an example: replace them with one that saves a value and one that reads it.");
    }
    List<String> notes = new ArrayList<>();
    if (!others.stream().allMatch(DraftService::isHelper)) {
      notes.add(
          "The nodes are taken to be %s, and not %s. init --services chooses others."
              .formatted(names(nodes), names(others)));
    }
    if (nodes.size() > 1
        && nodes.stream()
            .noneMatch(
                node -> Stream.concat(nodes.stream(), others.stream()).anyMatch(node::mentions))) {
      notes.add(
          "Could not tell whether the nodes form one cluster. Separate servers would be judged invalid.");
    }
    if (system.isPresent()) {
      notes.addAll(notesOn(system.get()));
    } else if (builtIn.isEmpty()) {
      List<Integer> ports =
          nodes.stream().flatMap(node -> node.possiblePorts().stream()).distinct().toList();
      notes.add(
          "Could not tell which system this is. The HTTP requests are only an example: replace them.");
      notes.add("The port is a guess: the nodes name " + (ports.isEmpty() ? "none" : ports) + ".");
    }
    return notes;
  }

  private List<String> notesOn(KnownSystem known) {
    List<String> notes = new ArrayList<>();
    if (KnownSystem.of(nodes.get(0)).isEmpty()) {
      notes.add("Only the port suggests that this is " + known.word() + ".");
    }
    List<DraftService> unsure =
        nodes.stream()
            .filter(node ->
                known.configuredPort(node).isEmpty()
                    && !node.declaredPorts().contains(known.usualPort())
                    && (!node.declaredPorts().isEmpty()
                        || node.has("\\.(conf|cnf|cfg|ya?ml|properties)\\b")))
            .toList();
    if (!unsure.isEmpty()) {
      notes.add(
          "Could not tell the port of %s: %d is the usual one."
              .formatted(names(unsure), known.usualPort()));
    }
    if (builtIn.isEmpty() && template().equals("program")) {
      notes.add(
          "Ordeal has no client for %s: write client.py, like that in samples/compose/mongodb."
              .formatted(known.word()));
    }
    new DraftNotes(nodes).of(known).forEach(notes::add);
    return notes;
  }

  String text(String command) {
    int port = port(nodes.get(0));
    String otherPorts =
        nodes.stream()
            .filter(node -> port(node) != port)
            .map(node -> "  \"" + node.name() + "\": " + port(node) + "\n")
            .collect(Collectors.joining());
    return """
    # A target file for the nodes %s; docs/reference/target-file.md of Ordeal describes all keys.
    #   %s
    %sversion: 1

    # Where clients connect, inside the containers.
    port: %d
    %s
    %s
    %s\
    """
        .formatted(
            names(nodes),
            command,
            notes().stream().map(note -> "# To do: " + note + "\n").collect(Collectors.joining()),
            port,
            otherPorts.isEmpty() ? "" : "ports:\n" + otherPorts,
            builtIn
                .map(target -> "built-in: " + target.name() + "\n")
                .orElseGet(() -> part(template())),
            part("others"));
  }

  private static String part(String name) {
    return Resources.text(TargetDraft.class, "init/" + name + ".yml");
  }
}
