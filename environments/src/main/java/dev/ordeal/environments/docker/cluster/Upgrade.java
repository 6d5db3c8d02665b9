package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.real.NodeParts;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Target;
import java.util.Map;
import java.util.Optional;

/**
 * Gives nodes the files of the next version. A node keeps its container, which holds its data. So
 * the next version can only differ in its files.
 */
final class Upgrade {
  /** For trials without upgrades. */
  static final Upgrade NONE = new Upgrade(Map.of());

  private final Map<String, Launch> next;

  private Upgrade(Map<String, Launch> next) {
    this.next = next;
  }

  /**
   * Prepares the upgrade of a target that has a next version.
   *
   * @param present how each node is started now
   * @param next how the next version starts it
   * @throws EnvironmentException if that needs another container
   */
  static Upgrade of(Target target, Map<String, Launch> present, Map<String, Launch> next)
      throws EnvironmentException {
    require(target.image().equals(target.upgraded().orElseThrow().image()), "image", target);
    for (Map.Entry<String, Launch> node : present.entrySet()) {
      Launch before = node.getValue();
      Launch after = next.get(node.getKey());
      require(before.command().equals(after.command()), "command", target);
      require(before.environment().equals(after.environment()), "environment", target);
      require(before.container().equals(after.container()), "user or limit", target);
      require(before.dataFiles().equals(after.dataFiles()), "initial data file", target);
      require(after.files().keySet().containsAll(before.files().keySet()), "set of files", target);
    }
    return new Upgrade(next);
  }

  private static void require(boolean isSame, String what, Target target)
      throws EnvironmentException {
    if (!isSame) {
      throw new EnvironmentException(
          "the next version of %s has another %s, but an upgrade on docker only replaces files:"
                  .formatted(target.name(), what)
              + " use --on local");
    }
  }

  /** Returns what lets a node run the next version, if there is one. */
  Optional<NodeParts.NextVersion> nextVersion(NodeContainer process) {
    return Optional.ofNullable(next.get(process.node()))
        .map(launch ->
            () -> process.add(new TarArchive().files(DockerNodeView.CONFIG, launch.files())));
  }
}
