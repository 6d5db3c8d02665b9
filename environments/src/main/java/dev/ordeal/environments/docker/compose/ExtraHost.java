package dev.ordeal.environments.docker.compose;

import java.util.List;

/** An entry in the {@code extra_hosts} of a service, for which no name server is asked. */
record ExtraHost(String service, String name, String address) {
  static List<ExtraHost> of(ComposeConfig config) {
    return config.services().entrySet().stream()
        .flatMap(service ->
            ComposeConfig.texts(service.getValue().path("extra_hosts")).stream()
                .map(entry -> entry.replaceAll("[\\[\\]]", "").split("[:=]", 2))
                .filter(parts -> parts.length == 2)
                .map(parts -> new ExtraHost(service.getKey(), parts[0], parts[1])))
        .toList();
  }

  boolean leads(String from, String to) {
    return service.equals(from) && address.equalsIgnoreCase(to);
  }
}
