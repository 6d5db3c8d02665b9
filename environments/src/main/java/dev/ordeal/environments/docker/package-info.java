/**
 * The environments that run a cluster in containers. Start with {@link
 * dev.ordeal.environments.docker.DockerEnvironment}. It leaves Ordeal's own containers to the
 * package {@code cluster}, and all others to the package {@code compose}.
 */
package dev.ordeal.environments.docker;
