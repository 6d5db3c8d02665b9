/** Processes of simulated hosts: what a JVM of its own would give to each program. */
package dev.ordeal.simulator.process;
