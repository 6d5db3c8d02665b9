/**
 * Injects faults into simulated machines and observes what they do, whoever simulates the machines.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.environment.machine;
