package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.BuildImageCmd;
import com.github.dockerjava.api.command.PullImageResultCallback;
import com.github.dockerjava.api.exception.NotFoundException;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.simulated.image.ImageCache;
import dev.ordeal.environments.simulated.image.ImageName;
import dev.ordeal.environments.simulated.image.SavedArchives;
import dev.ordeal.history.text.Json;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Brings images into the cache. It looks in the archives that {@code ORDEAL_IMAGES} names, and then
 * asks the user's engine. Without an engine, it looks in the archives of the project's folder.
 */
public final class ImageFinder {
  private static final String VARIABLE = "ORDEAL_IMAGES";

  private final ImageCache cache;
  private final Path folder;
  private final Optional<Engine> engine;
  private final SavedArchives archives;
  private final LaunchProgress progress;

  public ImageFinder(
      ImageCache cache,
      List<Path> named,
      Path folder,
      Optional<Engine> engine,
      LaunchProgress progress)
      throws EnvironmentException {
    this.cache = cache;
    this.folder = folder;
    this.engine = engine;
    this.progress = progress;
    List<Path> places = new ArrayList<>(named);
    if (engine.isEmpty()) {
      places.add(folder);
    }
    this.archives = new SavedArchives(cache, places);
  }

  /** Looks for an engine and for archives, on behalf of the project in a folder. */
  public static ImageFinder in(Path folder, LaunchProgress progress) throws EnvironmentException {
    return in(ImageCache.ofThisUser(), folder, progress);
  }

  public static ImageFinder in(ImageCache cache, Path folder, LaunchProgress progress)
      throws EnvironmentException {
    DockerLibrary.require();
    List<Path> named =
        DockerConfig.variable(VARIABLE).stream()
            .flatMap(list -> Stream.of(list.split(File.pathSeparator, -1)))
            .filter(each -> !each.isEmpty())
            .map(Path::of)
            .toList();
    return new ImageFinder(cache, named, folder, findEngine(), progress);
  }

  static Optional<Engine> findEngine() {
    try {
      return Optional.of(DockerEngine.find());
    } catch (EnvironmentException none) {
      LoggerFactory.getLogger(ImageFinder.class)
          .info("images come from archives: {}", none.getMessage());
      return Optional.empty();
    }
  }

  /**
   * Returns the image with a name. The engine pulls it if it is not on this machine.
   *
   * @throws EnvironmentException if there is none; a refusal if it cannot be simulated
   */
  public CachedImage get(String name) throws EnvironmentException {
    Optional<CachedImage> present = find(name);
    if (present.isPresent()) {
      return present.get();
    }
    pull(engineFor("image " + name).client(), name, progress);
    return ofEngine(name, name)
        .orElseThrow(() -> new EnvironmentException("the engine has not pulled image " + name));
  }

  static void pull(DockerClient client, String name, LaunchProgress progress)
      throws EnvironmentException {
    progress.at("pulling image " + name, "");
    try {
      ImageCommands.pull(client, ImageName.withTag(name))
          .exec(new PullImageResultCallback())
          .awaitCompletion();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EnvironmentException("interrupted while pulling image " + name, e);
    } catch (RuntimeException e) {
      throw new EnvironmentException(
          "cannot pull image %s: %s".formatted(name, EngineError.of(e)), e);
    }
  }

  /** Returns the image with a name or digest, if it is on this machine. */
  public Optional<CachedImage> find(String name) throws EnvironmentException {
    Optional<CachedImage> found = cache.find(name);
    if (found.isEmpty()) {
      found = archives.find(name);
    }
    return found.isPresent() || engine.isEmpty() ? found : ofEngine(name, name);
  }

  /** Returns an image that the engine has under a reference; messages use the name. */
  public Optional<CachedImage> ofEngine(String reference, String name) throws EnvironmentException {
    DockerClient client = engine.orElseThrow().client();
    try {
      String id = client.inspectImageCmd(reference).exec().getId();
      return Optional.of(
          cache.load(
              name,
              id,
              () -> {
                progress.at("unpacking image " + name, "");
                return client.saveImageCmd(id).exec();
              }));
    } catch (NotFoundException absent) {
      return Optional.empty();
    } catch (RuntimeException e) {
      throw new EnvironmentException(
          "cannot get image %s from the engine: %s".formatted(name, EngineError.of(e)), e);
    }
  }

  CachedImage build(byte[] context, Map<String, String> options)
      throws IOException, EnvironmentException {
    String name = "of the test's Dockerfile";
    try {
      BuildImageCmd build =
          engineFor("the image " + name)
              .client()
              .buildImageCmd(new ByteArrayInputStream(context))
              .withForcerm(true);
      Optional.ofNullable(options.get("dockerfile")).ifPresent(build::withDockerfilePath);
      Optional.ofNullable(options.get("target")).ifPresent(build::withTarget);
      Json.JSON
          .readTree(options.getOrDefault("buildargs", "{}"))
          .properties()
          .forEach(each -> build.withBuildArg(each.getKey(), each.getValue().asString("")));
      return ofEngine(build.start().awaitImageId(), name).orElseThrow();
    } catch (RuntimeException e) {
      throw new EnvironmentException(
          "cannot build the image " + name + ": " + EngineError.of(e), e);
    }
  }

  public SavedArchives archives() {
    return archives;
  }

  /** Returns the engine, for something that no archive has. */
  public Engine engineFor(String what) throws EnvironmentException {
    return engine.orElseThrow(() ->
        new EnvironmentException(
            "no container engine answers, and no archive has %s: start Docker, or put the output of 'docker save' into %s as NAME.tar, or name it in %s"
                .formatted(what, folder, VARIABLE)));
  }
}
