/**
 * Runs unmodified Java programs on simulated hosts: in one JVM, one thread at a time, in virtual
 * time. The same seed gives the same run.
 *
 * <p>{@link dev.ordeal.simulator.SimulatorJvm} starts a JVM that can do this; in it, {@link
 * dev.ordeal.simulator.Simulation} is the way in.
 */
package dev.ordeal.simulator;
