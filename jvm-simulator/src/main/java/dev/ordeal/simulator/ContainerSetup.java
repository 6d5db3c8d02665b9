package dev.ordeal.simulator;

import dev.ordeal.simulator.linux.Container;
import dev.ordeal.simulator.linux.ContainerFiles;
import dev.ordeal.simulator.linux.Mount;
import dev.ordeal.simulator.linux.Volume;
import dev.ordeal.simulator.net.Attachment;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What decides the result of a container's entry script, besides mounted files. It holds no object
 * of a simulation, so it is equal for equal containers of two trials.
 *
 * @param container without its volumes and its files of {@link Mount.Lines}
 */
record ContainerSetup(
    String name,
    Instant date,
    InetAddress address,
    int prefixBits,
    Map<String, InetAddress> extraHosts,
    Container container,
    List<VolumeMount> volumes,
    List<String> lineFiles,
    List<ContainerFiles.Written> files,
    List<String> command,
    Map<String, String> environment) {

  /** Mounts of one volume have the same number. */
  record VolumeMount(String path, int number, Optional<Path> source, boolean readOnly) {}

  static ContainerSetup of(Host host, List<String> command, Map<String, String> environment) {
    ContainerFiles files = new LinuxHost(host).container();
    Container container = files.settings();
    List<Volume> volumes = container.volumes().stream().map(Mount.OfVolume::volume).toList();
    return new ContainerSetup(
        host.name(),
        host.clock().beginning(),
        host.address(),
        host.network().prefixBits(),
        host.network().names().extraHosts(),
        container.withOnly(
            container.mounts().stream()
                .filter(each -> !(each instanceof Mount.OfVolume || each instanceof Mount.Lines))
                .toList()),
        container.volumes().stream()
            .map(each ->
                new VolumeMount(
                    each.path(),
                    volumes.indexOf(each.volume()),
                    each.volume().source(),
                    each.readOnly()))
            .toList(),
        container.mounts().stream().filter(Mount.Lines.class::isInstance).map(Mount::path).toList(),
        files.written(),
        command,
        environment);
  }

  /**
   * Creates the container in another simulation, with a clock that is behind by {@code earlier}.
   */
  Host create(Simulation simulation, Path folder, Duration earlier, Consumer<String> lines)
      throws IOException {
    Host host = simulation.addHost(name, folder);
    host.disk().neverLosesPower();
    host.setBeginning(date.minus(earlier));
    host.network().setAddress(address, prefixBits);
    host.network().names().attach(new Attachment(Map.of(), extraHosts), host::isRunning);
    Map<Integer, Volume> made = new HashMap<>();
    volumes.forEach(each ->
        made.put(
            each.number(), each.source().map(Volume::copyOf).orElse(Volume.named(each.path()))));
    LinuxHost linux = new LinuxHost(host);
    linux.setContainer(
        container
            .with(
                volumes.stream()
                    .<Mount>map(each ->
                        new Mount.OfVolume(each.path(), made.get(each.number()), each.readOnly()))
                    .toList())
            .with(lineFiles.stream().<Mount>map(path -> new Mount.Lines(path, lines)).toList()));
    for (ContainerFiles.Written file : files) {
      file.writeTo(linux.container());
    }
    return host;
  }
}
