/**
 * Injects faults into simulated machines and observes what they do, whoever simulates the machines.
 */
package dev.ordeal.environments.simulated.machine;
