/**
 * Injects faults into real nodes, whether they are processes or containers. Read first: {@link
 * dev.ordeal.harness.environment.real.RealCluster}, and {@link
 * dev.ordeal.harness.environment.real.NodeParts} for what an environment provides.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.environment.real;
