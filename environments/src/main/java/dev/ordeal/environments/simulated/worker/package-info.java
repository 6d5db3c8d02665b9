/**
 * Runs the simulator's JVM in a container where Linux or JDK 25 is missing. Read {@code WorkerHost}
 * and {@code WorkerContainer}. It uses the command {@code docker}, since a project need not have
 * Testcontainers.
 */
package dev.ordeal.environments.simulated.worker;
