package dev.ordeal.harness.environment.image;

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
  static final String SIMULATED_PLATFORM = "linux/amd64";

  boolean canBeSimulated() {
    return platform.equals(SIMULATED_PLATFORM);
  }

  /** Of the variants of an image, returns the one for the simulated processor, or else any. */
  static Optional<SavedImage> best(List<SavedImage> variants) {
    return variants.stream()
        .filter(SavedImage::canBeSimulated)
        .findFirst()
        .or(() -> variants.stream().findFirst());
  }
}
