package dev.ordeal.runner;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.cluster.ImageFetcher;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.harness.TrialException;
import dev.ordeal.runner.WorkerChannel.Supplied;
import dev.ordeal.simulator.linux.Unsimulated;
import dev.ordeal.targetapi.installed.WorkerLauncher;
import dev.ordeal.targetapi.maven.MavenArtifacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Passes a worker's needs to its launcher, which answers with {@link #supply}. */
final class WorkerNeeds implements WorkerLauncher {
  private final WorkerChannel channel;
  private final boolean isInContainer = WorkerHost.isInside();
  private final Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
  private final Set<Path> shared = new HashSet<>();

  WorkerNeeds(WorkerChannel channel) {
    this.channel = channel;
  }

  @Override
  public void share(List<Path> files) throws IOException {
    List<Path> unknown =
        files.stream()
            .filter(file -> !file.startsWith(temporary) && !shared.contains(file))
            .toList();
    if (isInContainer && !unknown.isEmpty()) {
      for (Path file : paths(ask(new WorkerChannel.NeedFiles(texts(unknown))))) {
        if (!Files.exists(file)) {
          throw new IOException(
              "Docker does not show "
                  + file
                  + " to the simulation's container: move it into your project, in your home folder");
        }
      }
      shared.addAll(unknown);
    }
  }

  @Override
  public List<Path> resolve(List<String> coordinates, List<String> exclusions) throws IOException {
    return paths(ask(new WorkerChannel.NeedJars(coordinates, exclusions)));
  }

  @Override
  public Optional<String> image(String name, Path folder, boolean mayPull) throws IOException {
    return ask(new WorkerChannel.NeedImage(name, folder.toString(), mayPull)).images().stream()
        .findFirst();
  }

  @Override
  public String build(byte[] context, Map<String, String> options) throws IOException {
    return ask(new WorkerChannel.NeedBuild(context, options)).images().get(0);
  }

  private Supplied ask(WorkerChannel.Need need) throws IOException {
    WorkerChannel.Message answer =
        Unsimulated.get(() -> {
          channel.send(need);
          return channel.receive();
        });
    if (answer instanceof WorkerChannel.Failed failed) {
      throw new IOException(failed.message());
    }
    return (Supplied) answer;
  }

  /** Fetches what a worker has asked for. It runs in the launcher. */
  static WorkerChannel.Message supply(WorkerChannel.Need need) {
    try {
      if (need instanceof WorkerChannel.NeedFiles files) {
        return new Supplied(
            files.paths().stream().filter(path -> Files.exists(Path.of(path))).toList(), List.of());
      }
      if (need instanceof WorkerChannel.NeedJars jars) {
        return new Supplied(
            texts(MavenArtifacts.ofThisUser().resolve(jars.coordinates(), jars.exclusions())),
            List.of());
      }
      if (need instanceof WorkerChannel.NeedImage image) {
        return new Supplied(
            List.of(),
            ImageFetcher.find(image.name(), Path.of(image.folder()), image.mayPull())
                .map(CachedImage::digest)
                .stream()
                .toList());
      }
      WorkerChannel.NeedBuild build = (WorkerChannel.NeedBuild) need;
      return new Supplied(
          List.of(), List.of(ImageFetcher.build(build.context(), build.options()).digest()));
    } catch (EnvironmentException | IllegalStateException | IllegalArgumentException e) {
      return new WorkerChannel.Failed(TrialException.Kind.FAILED, e.getMessage(), false);
    } catch (RuntimeException | LinkageError e) {
      return new WorkerChannel.Failed(
          TrialException.Kind.FAILED,
          "Ordeal has failed to get an image or a library: " + e,
          false);
    }
  }

  static List<Path> paths(Supplied supplied) {
    return supplied.paths().stream().map(Path::of).toList();
  }

  private static List<String> texts(List<Path> paths) {
    return paths.stream().map(Path::toString).toList();
  }
}
