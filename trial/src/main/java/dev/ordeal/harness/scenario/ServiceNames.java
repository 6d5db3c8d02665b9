package dev.ordeal.harness.scenario;

import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Lets the steps of a Compose file name services in place of their nodes. */
record ServiceNames(List<ServicesTarget.Service> services) {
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
          "fail-dns",
          "reset",
          "fill-disk",
          "fail-fsync");

  /** A service with the name of a node is left out, since that name has always meant the node. */
  static ServiceNames of(Target target) {
    return new ServiceNames(
        ServicesTarget.servicesOf(target).stream()
            .filter(each -> !NODE.matcher(each.name()).matches() && !each.name().equals("for"))
            .toList());
  }

  String toNodes(String line) {
    return replaced(line, ServicesTarget.Service::name, ServiceNames::nodes);
  }

  String toServices(String line) {
    return replaced(line, ServiceNames::nodes, ServicesTarget.Service::name);
  }

  private static String nodes(ServicesTarget.Service service) {
    return String.join(" ", service.nodes());
  }

  private String replaced(
      String line,
      Function<ServicesTarget.Service, String> from,
      Function<ServicesTarget.Service, String> to) {
    String text = line + " ";
    if (STEPS.contains(text.substring(0, text.indexOf(' ')))) {
      for (ServicesTarget.Service each : services) {
        text = text.replace(" " + from.apply(each) + " ", " " + to.apply(each) + " ");
      }
    }
    return text.stripTrailing();
  }
}
