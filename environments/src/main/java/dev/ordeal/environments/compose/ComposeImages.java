package dev.ordeal.environments.compose;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.simulated.container.ContainerSpec;
import dev.ordeal.environments.simulated.container.Volumes;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.simulated.image.ImageCache;
import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.Replica;
import dev.ordeal.environments.stack.Stack;
import dev.ordeal.history.text.Sha256;
import dev.ordeal.simulator.linux.ContainerOptions;
import dev.ordeal.simulator.linux.Mount;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The image of each service in one trial, and what a scenario records of them. */
record ComposeImages(Map<String, String> digests) {
  /** As many as {@code docker images} shows. */
  private static final int DIGITS = 12;

  /**
   * Returns a copy with another image in place of the one that these containers run. Among several,
   * the name decides.
   */
  ComposeImages replacing(List<Replica> candidates, String name, String digest) {
    Function<ComposeService, String> imageOf = service -> digests.get(service.name());
    List<String> old =
        Stack.getting(name, candidates.stream().map(Replica::service).toList(), imageOf).stream()
            .map(imageOf)
            .toList();
    Map<String, String> changed = new TreeMap<>(digests);
    changed.replaceAll((service, own) -> old.contains(own) ? digest : own);
    return new ComposeImages(changed);
  }

  CachedImage of(String service) {
    try {
      return ImageCache.ofThisUser()
          .find(digests.get(service))
          .orElseThrow(() ->
              new EnvironmentException(
                  "the image of service "
                      + service
                      + " was deleted from the cache: run the command again"));
    } catch (EnvironmentException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  static String shortened(String digest) {
    return digest.substring(digest.indexOf(':') + 1).substring(0, DIGITS);
  }

  /** Returns a text such as {@code db1+db2@0123456789ab,proxy@ba9876543210}. */
  String text() {
    Map<String, String> users = new LinkedHashMap<>();
    new TreeMap<>(digests)
        .forEach((service, digest) ->
            users.merge(digest, service, (earlier, next) -> earlier + "+" + next));
    return users.entrySet().stream()
        .map(image -> image.getValue() + "@" + shortened(image.getKey()))
        .collect(Collectors.joining(","));
  }

  /**
   * Hashes what the containers get, in a form that depends neither on the project's folder nor on
   * the version of Compose.
   */
  String configHash(ComposeSystem system, String mountedFiles) {
    StringBuilder all = new StringBuilder(mountedFiles);
    for (Replica replica : system.stack().replicas()) {
      ContainerSpec spec = system.container(replica, this::of, new Volumes());
      List<String> mounts = spec.container().mounts().stream().map(Mount::path).toList();
      all.append(
          List.of(
              spec.command(),
              spec.environment(),
              spec.contents(),
              spec.network(),
              spec.healthCheck(),
              spec.restart(),
              spec.container().user(),
              spec.container().folder(),
              mounts,
              replica.service().dependencies(),
              system.networks().address(replica)));
      // These count only if they are set, so that the hash in an older scenario still holds.
      if (!spec.container().options().equals(ContainerOptions.NONE)) {
        all.append(spec.container().options());
      }
      spec.startHooks().forEach(all::append);
    }
    // With few digits, the hash cannot confirm a guess at a password.
    return Sha256.hex(all.toString()).substring(0, 4);
  }
}
