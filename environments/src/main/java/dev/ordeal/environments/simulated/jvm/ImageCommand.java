package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.BinaryHashes;
import dev.ordeal.environments.Containers;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.NodeLaunch;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.simulated.container.ContainerDefinition;
import dev.ordeal.environments.simulated.container.MountSource;
import dev.ordeal.environments.simulated.container.Volumes;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.simulated.image.ImageConfig;
import dev.ordeal.harness.target.ImageTarget;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Target;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.LinuxHost;
import dev.ordeal.simulator.LinuxProgram;
import dev.ordeal.simulator.linux.Container;
import dev.ordeal.simulator.linux.Mount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * Runs a target's launch in an image as the environment {@code docker} does: in place of the entry
 * point, as root unless it names a user, and with the node's folders below {@code /ordeal}.
 *
 * @param home the node's real folder
 */
record ImageCommand(
    Launch launch,
    String name,
    CachedImage image,
    Container settings,
    Map<String, String> variables,
    Path home)
    implements NodeCommand {
  private static final Path SEEN_HOME = Path.of("/ordeal");

  static ImageCommand of(
      Target target, SimulatedView view, CachedImage image, Volumes volumes, List<Mount> sdk)
      throws EnvironmentException {
    ImageTarget.NodeImage named = NodeImages.named(target).orElseThrow();
    Launch launch = NodeLaunch.of(target, view.inContainer(SEEN_HOME));
    ImageConfig config = image.config();
    String folder = config.workingFolder().orElse("/");
    List<Mount> mounts = new ArrayList<>(sdk);
    ContainerDefinition definition =
        new ContainerDefinition(view.node(), image).user(Optional.of(launch.container().user()));
    for (String own : List.of(WorkDirectory.CONFIG, WorkDirectory.DATA)) {
      mounts.add(new Mount.HostFolder(SEEN_HOME.resolve(own).toString(), own));
    }
    for (String code : named.code()) {
      String path = Path.of(folder, code).normalize().toString();
      if (!image.files().attributes().containsKey(path)) {
        definition.mount(path, new MountSource.Bound(named.folder().resolve(code), true));
      }
    }
    if (mentions(launch, named.folder().toString())) {
      definition.mount(named.folder().toString(), new MountSource.Bound(named.folder(), true));
    }
    // Images with a single program often keep it in the root.
    definition.variable(
        "PATH", Optional.ofNullable(config.variables().get("PATH")).map(path -> path + ":/"));
    Stream.of(launch.environment(), Containers.sdkVariables(Containers.SDK_FOLDER))
        .forEach(
            own -> own.forEach((name, value) -> definition.variable(name, Optional.of(value))));
    return new ImageCommand(
        launch,
        named.name(),
        image,
        definition.container(volumes).with(mounts),
        definition.variables(),
        view.directory());
  }

  private static boolean mentions(Launch launch, String text) {
    return Stream.of(launch.command(), launch.environment().values(), launch.files().values())
        .flatMap(Collection::stream)
        .anyMatch(each -> each.contains(text));
  }

  @Override
  public Path seenHome() {
    return SEEN_HOME;
  }

  @Override
  public void start(Host host, Path log, IntConsumer whenEnded) throws IOException {
    LinuxHost linux = new LinuxHost(host);
    if (!linux.has(settings)) {
      linux.setContainer(settings);
    }
    host.start(new LinuxProgram(launch.command(), variables, log), whenEnded);
  }

  @Override
  public Path realFile(String path) {
    return home.resolve(SEEN_HOME.relativize(SEEN_HOME.resolve(path)));
  }

  @Override
  public void recordPrograms(Host host, Path folder) throws IOException {
    BinaryHashes.writeImage(name, image.digest(), folder);
  }
}
