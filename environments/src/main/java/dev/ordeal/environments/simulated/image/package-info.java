/**
 * Unpacks container images for the simulation, which needs no engine to run them. Start with {@link
 * dev.ordeal.environments.simulated.image.ImageCache}. An image is identified by the digest of its
 * configuration, which covers the layers and does not depend on how they were stored or compressed.
 */
package dev.ordeal.environments.simulated.image;
