package dev.ordeal.runner.scenario;

import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.report.NodeNames;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lets the steps of a Compose file name services in place of their nodes. */
record ServiceNames(List<ServicesTarget.Service> services, NodeNames shown) {
  private static final Pattern NODE = Pattern.compile("n\\d+");
  private static final List<String> STEPS =
      List.of(
          "kill",
          "power",
          "cut",
          "pause",
          "back",
          "restart",
          "move",
          "recreate",
          "vanish",
          "fail-dns",
          "kill-container",
          "evict",
          "roll-out",
          "scale-down",
          "reset",
          "fill-disk",
          "fail-fsync");

  /** A step with its trigger, if it has one. Its nodes end where a key or JSON begins. */
  private static final Pattern LINE =
      Pattern.compile(
          "(?:at \\S+: |(?:before|after)(?<node> \\S+) .*: )?"
              + "(?:write|read|delay|slow-disk|"
              + String.join("|", STEPS)
              + ")(?<nodes> [^:{]*+).*");

  /** A service with the name of a node is left out, since that name has always meant the node. */
  static ServiceNames of(Target target) {
    return new ServiceNames(
        ServicesTarget.servicesOf(target).stream()
            .filter(each -> !NODE.matcher(each.name()).matches() && !each.name().equals("for"))
            .toList(),
        ServicesTarget.namesOf(target));
  }

  String toNodes(String line) {
    return replaced(line, Name::word, Name::nodes);
  }

  /** Keeps the nodes if the names would be read as other ones. */
  String toServices(String line) {
    String named = replaced(line, Name::nodes, Name::word);
    return !shown.isEmpty() && toNodes(named).equals(line) ? named : line;
  }

  private record Name(String word, String nodes) {}

  /** Each service comes before its single replicas. */
  private List<Name> names() {
    List<Name> names = new ArrayList<>();
    for (ServicesTarget.Service service : services) {
      names.add(new Name(service.name(), String.join(" ", service.nodes())));
      service.nodes().forEach(node -> names.add(new Name(shown.of(node), node)));
    }
    return names;
  }

  private String replaced(String line, Function<Name, String> from, Function<Name, String> to) {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      return line;
    }
    StringBuilder text = new StringBuilder(line);
    for (String part : List.of("nodes", "node")) {
      if (parts.group(part) != null) {
        String words = parts.group(part) + " ";
        for (Name each : names()) {
          words = words.replace(" " + from.apply(each) + " ", " " + to.apply(each) + " ");
        }
        text.replace(parts.start(part), parts.end(part), words.substring(0, words.length() - 1));
      }
    }
    return text.toString();
  }
}
