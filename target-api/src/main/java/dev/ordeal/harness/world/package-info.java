/**
 * What the body of a {@link dev.ordeal.harness.junit.SimulationTest} works with. Read first: {@link
 * dev.ordeal.harness.world.World}.
 */
package dev.ordeal.harness.world;
