package dev.ordeal.harness.environment.compose;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.harness.environment.container.ContainerDefinition;
import dev.ordeal.harness.environment.container.ContainerSpec;
import dev.ordeal.harness.environment.container.MountSource;
import dev.ordeal.harness.environment.container.Volumes;
import dev.ordeal.harness.environment.image.CachedImage;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The containers that a Compose file describes.
 *
 * @param replicas in the order of their services' names
 */
record ComposeSystem(List<Replica> replicas, ComposeNetworks networks, ComposeMounts mounts) {
  private static final int MOST_CONTAINERS = 99;

  /** Reads the output of {@code compose config}. */
  static ComposeSystem of(JsonNode config) {
    List<Replica> replicas =
        ComposeValues.entries(config.path("services")).entrySet().stream()
            .map(entry -> new ComposeService(entry.getKey(), entry.getValue()))
            .flatMap(
                service ->
                    IntStream.rangeClosed(1, service.replicas())
                        .mapToObj(number -> new Replica(service, number)))
            .limit(MOST_CONTAINERS + 1)
            .toList();
    if (replicas.isEmpty() || replicas.size() > MOST_CONTAINERS) {
      throw new IllegalArgumentException(
          "the 'replicas' of a Compose file must add up to between 1 and " + MOST_CONTAINERS);
    }
    return new ComposeSystem(
        replicas,
        new ComposeNetworks(config.path("networks"), replicas),
        new ComposeMounts(config));
  }

  List<ComposeService> services() {
    return replicas.stream()
        .filter(replica -> replica.number() == 1)
        .map(Replica::service)
        .toList();
  }

  /** Returns the services on which others depend with this condition. */
  List<String> awaited(ComposeService.Condition condition) {
    List<String> named =
        services().stream()
            .flatMap(service -> service.dependencies().stream())
            .filter(dependency -> dependency.condition() == condition)
            .map(ComposeService.Dependency::service)
            .toList();
    return services().stream().map(ComposeService::name).filter(named::contains).toList();
  }

  /** Returns the user's files and folders that containers mount. */
  List<Path> mountedPaths() {
    return replicas.stream()
        .flatMap(replica -> mounts.of(replica, any -> List.of()).values().stream())
        .flatMap(
            source ->
                source instanceof MountSource.Bound bound
                    ? Stream.of(bound.file())
                    : Stream.empty())
        .distinct()
        .toList();
  }

  /** Returns the paths at which these containers have some kind of mount. */
  List<String> paths(
      Collection<Replica> some, Function<String, CachedImage> images, Predicate<MountSource> kind) {
    return some.stream()
        .flatMap(
            replica ->
                mounts
                    .of(replica, service -> images.apply(service).config().volumes())
                    .entrySet()
                    .stream())
        .filter(mount -> kind.test(mount.getValue()))
        .map(Map.Entry::getKey)
        .distinct()
        .toList();
  }

  /** Describes a container, given the image of each service. */
  ContainerSpec container(Replica replica, Function<String, CachedImage> images, Volumes volumes) {
    ComposeService service = replica.service();
    ContainerDefinition container =
        new ContainerDefinition(replica.name(), images.apply(service.name()))
            .hostName(Optional.of(replica.hostName()));
    service.applyTo(container);
    mounts.of(replica, other -> images.apply(other).config().volumes()).forEach(container::mount);
    return container.spec(
        volumes, networks.attachment(replica), service.restartPolicy(), service.startHooks());
  }
}
