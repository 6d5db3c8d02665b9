/**
 * Answers the Docker Engine API inside a simulation test, so that the containers of Testcontainers
 * become simulated nodes. Read {@link dev.ordeal.junit.docker.SimulatedEngine} first. All of it
 * runs in the scheduler's thread.
 */
package dev.ordeal.junit.docker;
