package dev.ordeal.harness.environment.container;

import dev.ordeal.harness.environment.image.ImageConfig;
import dev.ordeal.simulator.linux.Container;
import dev.ordeal.simulator.net.Attachment;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All that is needed to run a container, with the defaults of its image filled in.
 *
 * @param command the entry point and its arguments
 * @param files written before the first start, by their paths in the container
 */
public record ContainerSpec(
    Container container,
    List<String> command,
    Map<String, String> environment,
    Map<String, String> files,
    Attachment network,
    Optional<ImageConfig.HealthCheck> healthCheck,
    RestartPolicy restart) {}
