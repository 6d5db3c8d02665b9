package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.Containers;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.LinuxHost;
import dev.ordeal.simulator.linux.Exec;
import dev.ordeal.simulator.linux.Execution;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A simulated container in which test commands can run. */
record SimulatedContainer(Host host, String service, Optional<String> node, SdkLines sdk)
    implements Containers.Container {
  private record Started(CompletionStage<Containers.Exit> exit, Runnable killer)
      implements Containers.Execution {
    @Override
    public void kill() {
      killer.run();
    }
  }

  @Override
  public List<String> executables(String folder) {
    LinuxHost files = new LinuxHost(host);
    List<String> found = new ArrayList<>();
    try {
      for (String subfolder : files.list(folder)) {
        for (String name : files.list(folder + "/" + subfolder)) {
          if (files.isExecutable(String.join("/", folder, subfolder, name))) {
            found.add(subfolder + "/" + name);
          }
        }
      }
      return found;
    } catch (IOException e) {
      throw new IllegalStateException("cannot list %s of %s: %s".formatted(folder, service, e), e);
    }
  }

  @Override
  public boolean hasFile(String path) {
    int slash = path.lastIndexOf('/');
    try {
      return new LinuxHost(host).list(path.substring(0, slash)).contains(path.substring(slash + 1));
    } catch (IOException e) {
      throw new IllegalStateException("cannot read %s of %s: %s".formatted(path, service, e), e);
    }
  }

  @Override
  public boolean listens(int port) {
    return host.isRunning() && host.network().openPorts().contains(port);
  }

  @Override
  public Containers.Execution run(List<String> command) {
    if (!host.isRunning() || host.isPaused()) {
      return new Started(
          CompletableFuture.completedFuture(new Containers.Exit(OptionalInt.empty(), "")),
          () -> {});
    }
    CompletableFuture<Integer> ended = new CompletableFuture<>();
    Execution execution = new LinuxHost(host).exec(new Exec(command), ended::complete);
    return new Started(ended.thenApply(code -> exit(execution)), execution::kill);
  }

  private static Containers.Exit exit(Execution ended) {
    return new Containers.Exit(
        ended.endedWithProgram() ? OptionalInt.empty() : ended.exitCode(),
        new String(ended.transcript(), StandardCharsets.UTF_8));
  }

  @Override
  public List<String> newSdkLines() {
    return sdk.take(host.name());
  }
}
