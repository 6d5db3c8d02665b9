package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.simulated.image.ImageCache;
import dev.ordeal.targetapi.installed.WorkerLauncher;
import dev.ordeal.targetapi.shell.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gets images for a simulation. A worker has no real network, so it asks its launcher. */
public final class ImageFetcher {
  /** The parameters of the Engine API that a build passes on. */
  public static final List<String> BUILD_OPTIONS = List.of("dockerfile", "target", "buildargs");

  private static final Map<String, CachedImage> KNOWN = new HashMap<>();

  private ImageFetcher() {}

  /** Returns whether an engine answers this JVM, which must not be one that simulates. */
  public static boolean hasEngine() {
    return ImageFinder.findEngine().isPresent();
  }

  /** Returns the image with a name or digest; a JVM looks each up once. */
  public static synchronized CachedImage named(String name) throws EnvironmentException {
    if (!KNOWN.containsKey(name)) {
      KNOWN.put(name, find(name, Path.of("").toAbsolutePath(), true).orElseThrow());
    }
    return KNOWN.get(name);
  }

  /**
   * Returns the image that the engine builds from a tar archive; equal fingerprints are built once.
   */
  public static synchronized CachedImage built(
      byte[] context, String fingerprint, Map<String, String> options) throws EnvironmentException {
    String key = fingerprint + options;
    if (!KNOWN.containsKey(key)) {
      KNOWN.put(key, build(context, options));
    }
    return KNOWN.get(key);
  }

  /** Returns an image for the project in a folder; empty if it is missing and may not be pulled. */
  public static synchronized Optional<CachedImage> find(String name, Path folder, boolean mayPull)
      throws EnvironmentException {
    Optional<CachedImage> cached = ImageCache.ofThisUser().find(name);
    if (cached.isPresent()) {
      return cached;
    }
    Optional<WorkerLauncher> launcher = WorkerLauncher.OF_THIS_JVM.get();
    if (launcher.isEmpty()) {
      return mayPull ? Optional.of(finder(folder).get(name)) : finder(folder).find(name);
    }
    try {
      Optional<String> digest = launcher.get().image(name, folder, mayPull);
      return digest.isPresent() ? Optional.of(unpacked(digest.get())) : Optional.empty();
    } catch (IOException e) {
      throw new EnvironmentException(e.getMessage(), e);
    }
  }

  /** Builds an image from a tar archive, with some of the {@link #BUILD_OPTIONS}. */
  public static synchronized CachedImage build(byte[] context, Map<String, String> options)
      throws EnvironmentException {
    Optional<WorkerLauncher> launcher = WorkerLauncher.OF_THIS_JVM.get();
    try {
      return launcher.isPresent()
          ? unpacked(launcher.get().build(context, options))
          : finder(Path.of("").toAbsolutePath()).build(context, options);
    } catch (IOException e) {
      throw new EnvironmentException(e.getMessage(), e);
    }
  }

  private static CachedImage unpacked(String digest) throws EnvironmentException {
    return ImageCache.ofThisUser()
        .find(digest)
        .orElseThrow(() ->
            new EnvironmentException(
                "image " + digest + " is gone from the cache: run " + Shell.ordeal("clean")));
  }

  private static ImageFinder finder(Path folder) throws EnvironmentException {
    return ImageFinder.in(folder, (step, detail) -> System.err.println(step));
  }
}
