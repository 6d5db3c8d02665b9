package dev.ordeal.environments.kubernetes;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.local.link.PortRelay;
import dev.ordeal.environments.local.link.PortSwitch;
import dev.ordeal.workload.settings.Nearest;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** A port of this machine that leads to a port of a Service, as in {@code --port 8080:web:80}. */
record ServicePort(int local, String service, int port) {
  private static final Pattern FORM = Pattern.compile("([1-9]\\d{0,4}):([^:]+):([1-9]\\d{0,4})");
  private static final int HIGHEST = 65_535;

  /** Reads one, and refuses it unless the manifests have that Service and port. */
  static ServicePort read(String text, List<Manifest> manifests) {
    Matcher form = FORM.matcher(text);
    if (!form.matches() || Integer.parseInt(form.group(1)) > HIGHEST) {
      throw new IllegalArgumentException(
          "--port: expected a local port, a Service and its port, as in 8080:web:80, found '%s'"
              .formatted(text));
    }
    ServicePort read =
        new ServicePort(
            Integer.parseInt(form.group(1)), form.group(2), Integer.parseInt(form.group(3)));
    List<String> ports =
        read.manifest(manifests).json().at("/spec/ports").findValuesAsString("port");
    if (!ports.contains(form.group(3))) {
      throw new IllegalArgumentException(
          "--port: Service %s has no port %s, only %s"
              .formatted(read.service, read.port, String.join(", ", ports)));
    }
    return read;
  }

  private Manifest manifest(List<Manifest> manifests) {
    List<Manifest> services = manifests.stream().filter(each -> each.is("Service")).toList();
    return services.stream()
        .filter(each -> each.name().equals(service))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "--port: "
                    + Nearest.unknown(
                        "Service", service, services.stream().map(Manifest::name).toList())));
  }

  boolean leadsTo(Workload workload, List<Manifest> manifests) {
    JsonNode selector = manifest(manifests).json().at("/spec/selector");
    return !selector.isEmpty() && workload.manifest().hasPodLabels(selector);
  }

  /** Listens on the ports of {@code --port}. */
  static PortSwitch<ServiceRoutes> hold(List<ServicePort> all)
      throws IOException, EnvironmentException {
    PortSwitch<ServiceRoutes> ports = new PortSwitch<>();
    for (ServicePort each : all) {
      if (!PortRelay.mayHold(each.local())) {
        ports.close();
        throw EnvironmentException.refusal(
            "--port: your user may not listen on port %s: choose one above 1023"
                .formatted(each.local()));
      }
      if (ports.relay().hold(List.of(each.local()), /* isUdp= */ false).isEmpty()) {
        ports.close();
        throw EnvironmentException.refusal(
            "--port: %s is in use on this machine: end its user, such as a kubectl port-forward, or choose another"
                .formatted(each.local()));
      }
    }
    return ports;
  }
}
