package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.cluster.ImageFetcher;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.harness.target.ImageTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether simulated nodes run the image that their target names. They do unless this
 * machine lacks it and has the program installed. A JVM asks for each image once.
 */
final class NodeImages {
  private static final Map<ImageTarget.NodeImage, Optional<CachedImage>> KNOWN = new HashMap<>();

  /** Fails unless the nodes can run without their image. */
  interface InstalledCheck {
    void run() throws EnvironmentException;
  }

  private NodeImages() {}

  static Optional<ImageTarget.NodeImage> named(Target target) {
    return TargetAbilities.of(target).find(ImageTarget.class).flatMap(ImageTarget::nodeImage);
  }

  /** Gets the target's image, or else checks its installed programs. */
  static synchronized void choose(Target target, InstalledCheck installed)
      throws EnvironmentException {
    Optional<ImageTarget.NodeImage> named = named(target);
    if (named.isPresent() && !KNOWN.containsKey(named.get())) {
      KNOWN.put(named.get(), find(target, named.get(), installed));
    }
    if (chosen(target).isEmpty()) {
      installed.run();
    }
  }

  private static Optional<CachedImage> find(
      Target target, ImageTarget.NodeImage image, InstalledCheck installed)
      throws EnvironmentException {
    WorkerHost.choose();
    boolean isNeeded = image.isRequired() || !passes(installed);
    try {
      LinuxCommand.checkMachine(target);
      return ImageFetcher.find(image.name(), image.folder(), isNeeded);
    } catch (EnvironmentException e) {
      if (isNeeded) {
        throw e;
      }
      System.err.println("image " + image.name() + " cannot be used: " + e.getMessage());
      return Optional.empty();
    }
  }

  private static boolean passes(InstalledCheck check) {
    try {
      check.run();
      return true;
    } catch (EnvironmentException missing) {
      return false;
    }
  }

  /** Returns the image that {@link #choose} has found. */
  static synchronized Optional<CachedImage> chosen(Target target) {
    return named(target).flatMap(image -> KNOWN.getOrDefault(image, Optional.empty()));
  }

  /** The same, and chooses first if that is still open. */
  static synchronized Optional<CachedImage> decide(Target target) {
    try {
      if (named(target).filter(image -> !KNOWN.containsKey(image)).isPresent()) {
        LaunchCheck.run(target);
      }
      return chosen(target);
    } catch (EnvironmentException reportedByLaunch) {
      return Optional.empty();
    }
  }

  /** Says that the nodes do not run their image, if that is so. */
  static Optional<String> note(Target target) {
    return named(target)
        .filter(any -> chosen(target).isEmpty())
        .map(image ->
            "the nodes ran the installed program, since this machine has no usable image "
                + image.name());
  }
}
