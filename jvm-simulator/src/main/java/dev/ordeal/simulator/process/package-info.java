/**
 * Processes of simulated hosts: what a JVM of its own would give to each program.
 *
 * <p>This package is internal.
 */
package dev.ordeal.simulator.process;
