/**
 * What the body of a {@code SimulationTest} works with. Read first: {@link
 * dev.ordeal.harness.world.World}.
 */
package dev.ordeal.harness.world;
