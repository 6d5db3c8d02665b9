/**
 * Describes simulated nodes that run an image. A {@code ContainerTarget} gives the {@code
 * ContainerSpec} of each, which a {@code ContainerDefinition} makes from an image and settings.
 * {@code ContainerSetting} says which settings are simulated.
 */
package dev.ordeal.environments.simulated.container;
