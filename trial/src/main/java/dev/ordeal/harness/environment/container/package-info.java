/**
 * Describes simulated nodes that run an image. A {@code ContainerTarget} gives the {@code
 * ContainerSpec} of each.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.environment.container;
