package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.simulated.container.ContainerSpec;
import dev.ordeal.environments.simulated.container.MountSource;
import dev.ordeal.harness.target.IdleProgram;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.simulator.Architecture;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.LinuxHost;
import dev.ordeal.simulator.LinuxProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;

/** Starts a node as a container. */
record ContainerCommand(ContainerSpec spec, Host host, KeptDisks disks) implements NodeCommand {

  @Override
  public Launch launch() {
    return new Launch(spec.command(), spec.environment(), Map.of(), List.of());
  }

  @Override
  public Path seenHome() {
    return Path.of(spec.container().folder());
  }

  @Override
  public void prepare(Host same) {
    host.network().names().attach(spec.network(), host::isRunning);
    try {
      new LinuxHost(host).setContainer(spec.container());
      writeFiles();
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot create the container of " + host + ": " + e.getMessage(), e);
    }
  }

  private void writeFiles() throws IOException {
    if (spec.command().contains(IdleProgram.PATH)) {
      new LinuxHost(host)
          .write(IdleProgram.PATH, IdleProgram.of(Architecture.current().orElseThrow()), 0755);
    }
    for (Map.Entry<String, MountSource.Text> file : spec.files().entrySet()) {
      MountSource.Text text = file.getValue();
      new LinuxHost(host)
          .write(
              file.getKey(),
              text.content().getBytes(StandardCharsets.UTF_8),
              text.mode(),
              text.owner());
    }
  }

  @Override
  public void start(Host same, Path log, IntConsumer whenEnded) throws IOException {
    disks.beforeStart(host, spec);
    host.start(new LinuxProgram(spec.command(), spec.environment(), log), whenEnded);
  }

  @Override
  public Path realFile(String path) {
    try {
      return new LinuxHost(host).realPath(path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public int erase(Host same, Path data) throws IOException {
    int files = new LinuxHost(host).erase();
    writeFiles();
    return files;
  }

  @Override
  public Optional<ContainerSpec> container() {
    return Optional.of(spec);
  }
}
