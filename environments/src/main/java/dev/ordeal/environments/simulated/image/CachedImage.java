package dev.ordeal.environments.simulated.image;

import dev.ordeal.simulator.linux.ImageFiles;

/**
 * An unpacked image.
 *
 * @param digest of its configuration: {@code sha256:} and 64 digits
 */
public record CachedImage(String digest, ImageConfig config, ImageFiles files) {}
