package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.MountType;
import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.nemesis.Capability;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the folders whose files a container loses whenever its process ends. */
final class TmpfsMounts {
  private TmpfsMounts() {}

  /** Returns those that the faults of a plan would empty. */
  static Set<String> emptiedBy(
      ClusterPlan plan, DockerClient client, InspectContainerResponse container) {
    Set<String> folders = new TreeSet<>();
    if (Collections.disjoint(plan.faults(), Set.of(Capability.KILL, Capability.SHUTDOWN))) {
      return folders;
    }
    HostConfig config = container.getHostConfig();
    Optional.ofNullable(config.getTmpFs()).ifPresent(all -> folders.addAll(all.keySet()));
    Stream.ofNullable(config.getMounts())
        .flatMap(List::stream)
        .filter(mount -> mount.getType() == MountType.TMPFS)
        .forEach(mount -> folders.add(mount.getTarget()));
    for (InspectContainerResponse.Mount mount : container.getMounts()) {
      if ("local".equals(mount.getDriver())) {
        Map<String, String> options = client.inspectVolumeCmd(mount.getName()).exec().getOptions();
        if (options != null && "tmpfs".equals(options.get("type"))) {
          folders.add(mount.getDestination().getPath());
        }
      }
    }
    return folders;
  }
}
