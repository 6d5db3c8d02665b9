package dev.ordeal.environments.simulated.image;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.simulated.worker.WorkerEngine;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.environments.simulated.worker.WorkerVolume;
import dev.ordeal.history.text.Json;
import dev.ordeal.targetapi.installed.CommandResult;
import dev.ordeal.targetapi.installed.SharedFiles;
import dev.ordeal.targetapi.installed.UserCache;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Unpacks images into the {@link WorkerVolume}, since a Mac's file system cannot hold them. A
 * container does that, and leaves the launcher an index of each image.
 */
public final class ImageVolume {
  private static final int REFUSED = 254;
  private static final Duration LIMIT = Duration.ofHours(1);
  private static Optional<ImageCache> indexes = Optional.empty();

  private record Job(String name, String source, String digest, String archive, String index) {}

  private final WorkerEngine engine;

  private ImageVolume(WorkerEngine engine) {
    this.engine = engine;
  }

  static synchronized ImageCache cache(WorkerEngine engine) throws EnvironmentException {
    try {
      if (indexes.isEmpty()) {
        WorkerHost.prepare();
        indexes =
            Optional.of(
                new ImageCache(
                    UserCache.folder(WorkerVolume.INDEXES).resolve(WorkerVolume.require()),
                    Optional.of(new ImageVolume(engine))));
      }
      return indexes.get();
    } catch (IOException e) {
      throw new EnvironmentException("cannot create the volume for images: " + e.getMessage(), e);
    }
  }

  void unpack(String name, ImageSource source, SavedImage image, Path archive, Path index)
      throws IOException, EnvironmentException {
    SharedFiles.willRead(List.of(archive));
    Job job = new Job(name, source.words(), image.digest(), archive.toString(), index.toString());
    CommandResult result =
        engine.run(ImageVolume.class, List.of(Json.JSON.writeValueAsString(job)), LIMIT);
    if (result.exitCode() == REFUSED) {
      throw EnvironmentException.refusal(result.lines().get(result.lines().size() - 1));
    }
    result.linesOrThrow();
  }

  /** Does a job in the container. */
  public static void main(String[] arguments) throws IOException {
    Thread watcher = new Thread(ImageVolume::endWithLauncher);
    watcher.setDaemon(true);
    watcher.start();
    Job job = Json.JSON.readValue(arguments[0], Job.class);
    // Two archives may name the layers of one image differently, so no listing is used twice.
    ImageSource source =
        new ImageSource(
            job.source,
            job.name,
            job.index,
            scratch -> ArchiveFiles.of(Path.of(job.archive), scratch));
    try {
      CachedImage image =
          ImageCache.onThisMachine()
              .load(job.name, source, each -> each.digest().equals(job.digest));
      Unpacking.writeIndex(image.files(), Path.of(job.index));
    } catch (EnvironmentException e) {
      System.out.println(e.getMessage());
      System.exit(e.kind() == EnvironmentException.Kind.REFUSED ? REFUSED : 1);
    }
  }

  private static void endWithLauncher() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException launcherIsGone) {
      // The same as the end of the input.
    }
    System.exit(1);
  }

  /** Removes the volume and the indexes, unless a running command uses them. */
  public static ImageCache.Emptying empty() throws EnvironmentException {
    Path all = UserCache.folder(WorkerVolume.INDEXES);
    if (!Files.isDirectory(all)) {
      return ImageCache.Emptying.WAS_EMPTY;
    }
    try (Stream<Path> listed = Files.list(all)) {
      for (Path folder : listed.filter(Files::isDirectory).toList()) {
        if (new ImageCache(folder).empty() == ImageCache.Emptying.IN_USE) {
          return ImageCache.Emptying.IN_USE;
        }
      }
      if (!WorkerVolume.remove()) {
        return ImageCache.Emptying.IN_USE;
      }
      WorkDirectory.eraseData(all);
      Files.delete(all);
      return ImageCache.Emptying.DONE;
    } catch (IOException e) {
      throw new EnvironmentException(
          "cannot remove the volume of unpacked images: " + e.getMessage(), e);
    }
  }
}
