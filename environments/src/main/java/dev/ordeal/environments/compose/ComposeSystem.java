package dev.ordeal.environments.compose;

import dev.ordeal.environments.simulated.container.ContainerDefinition;
import dev.ordeal.environments.simulated.container.ContainerSpec;
import dev.ordeal.environments.simulated.container.MountSource;
import dev.ordeal.environments.simulated.container.Volumes;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.Replica;
import dev.ordeal.environments.stack.Stack;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The simulated containers of a stack. */
record ComposeSystem(Stack stack, ComposeNetworks networks, ComposeMounts mounts) {
  private static final int MOST_CONTAINERS = 99;

  /** Reads the output of {@code compose config}. */
  static ComposeSystem of(JsonNode config) {
    Stack stack = Stack.of(config);
    long count = stack.services().stream().mapToLong(ComposeService::replicas).sum();
    if (count == 0 || count > MOST_CONTAINERS) {
      throw new IllegalArgumentException(
          "the 'replicas' of a Compose file must add up to between 1 and " + MOST_CONTAINERS);
    }
    return new ComposeSystem(
        stack,
        new ComposeNetworks(config.path("networks"), stack.replicas()),
        new ComposeMounts(config));
  }

  /** Returns the user's files and folders that containers mount. */
  List<Path> mountedPaths() {
    return stack.replicas().stream()
        .flatMap(replica -> mounts.of(replica, any -> List.of()).values().stream())
        .flatMap(source ->
            source instanceof MountSource.Bound bound ? Stream.of(bound.file()) : Stream.empty())
        .distinct()
        .toList();
  }

  /** Returns the paths at which these containers have some kind of mount. */
  List<String> paths(
      Collection<Replica> some, Function<String, CachedImage> images, Predicate<MountSource> kind) {
    return some.stream()
        .flatMap(replica ->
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
    new ServiceContainer(service).applyTo(container);
    mounts.of(replica, other -> images.apply(other).config().volumes()).forEach(container::mount);
    return container.spec(
        volumes,
        networks.attachment(replica),
        service.restartPolicy(),
        new ServiceContainer(service).startHooks());
  }
}
