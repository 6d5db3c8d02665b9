/**
 * Runs the simulator's JVM in a container where Linux or JDK 25 is missing. Read {@code WorkerHost}
 * and {@code WorkerContainer}. It uses the command {@code docker}, since a project need not have
 * Testcontainers.
 *
 * <p>The container has a looser seccomp profile than Docker's default, which forbids fixed
 * addresses and would change traces.
 */
package dev.ordeal.environments.simulated.worker;
