package dev.ordeal.environments.simulated.container;

import dev.ordeal.environments.simulated.image.ImageConfig;
import dev.ordeal.environments.stack.RestartPolicy;
import dev.ordeal.simulator.linux.Container;
import dev.ordeal.simulator.linux.Exec;
import dev.ordeal.simulator.net.Attachment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * All that is needed to run a container, with the defaults of its image filled in.
 *
 * @param command the entry point and its arguments
 * @param files written before the first start, by their paths in the container
 * @param startHooks run beside the command, one after the other, once it has first started
 */
public record ContainerSpec(
    Container container,
    List<String> command,
    Map<String, String> environment,
    Map<String, MountSource.Text> files,
    Attachment network,
    Optional<ImageConfig.HealthCheck> healthCheck,
    RestartPolicy restart,
    List<Exec> startHooks) {

  /** Returns the contents of its files, by their paths. */
  public Map<String, String> contents() {
    Map<String, String> contents = new TreeMap<>();
    files.forEach((path, file) -> contents.put(path, file.content()));
    return contents;
  }
}
