package dev.ordeal.harness.environment.kubernetes;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The Services in the namespaces of a cluster, as far as the user may list them. */
final class OtherServices {
  private final Kubectl kubectl;
  private final List<String> namespaces;
  private final Map<String, Optional<List<String>>> services = new HashMap<>();

  OtherServices(Kubectl kubectl) {
    this.kubectl = kubectl;
    namespaces =
        kubectl.list("/api/v1/namespaces").stream()
            .map(each -> each.at("/metadata/name").asText())
            .toList();
  }

  /** Only the end of the name counts, since an option can stand before it, as in -hpostgres. */
  boolean mayExist(String name, String namespace) {
    return namespaces.contains(namespace)
        && services
            .computeIfAbsent(namespace, this::servicesIn)
            .map(all -> all.stream().anyMatch(name::endsWith))
            .orElse(true);
  }

  private Optional<List<String>> servicesIn(String namespace) {
    return kubectl
        .read("/api/v1/namespaces/" + namespace + "/services")
        .map(
            list ->
                list.path("items")
                    .valueStream()
                    .map(each -> each.at("/metadata/name").asText())
                    .toList());
  }
}
