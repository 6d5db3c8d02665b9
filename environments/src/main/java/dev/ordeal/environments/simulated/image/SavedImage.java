package dev.ordeal.environments.simulated.image;

import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.simulator.Architecture;
import java.util.List;
import java.util.Optional;

/**
 * An image in an archive.
 *
 * @param names as {@link ImageName#normal} gives them
 * @param platform such as {@code linux/amd64}
 * @param config the archive's file with the configuration
 * @param layers the archive's files with the layers, the lowest first
 */
record SavedImage(
    String digest, List<String> names, String platform, String config, List<String> layers) {
  static String simulatedPlatform() {
    return "linux/" + WorkerHost.architecture().orElse(Architecture.AMD64).dockerName();
  }

  boolean canBeSimulated() {
    return platform.equals(simulatedPlatform());
  }

  /** Of the variants of an image, returns the one for the simulated processor, or else any. */
  static Optional<SavedImage> best(List<SavedImage> variants) {
    return variants.stream()
        .filter(SavedImage::canBeSimulated)
        .findFirst()
        .or(() -> variants.stream().findFirst());
  }
}
