/**
 * Runs trials as JUnit tests. Read first: {@link dev.ordeal.harness.junit.OrdealTrial}. JUnit
 * Jupiter is an optional dependency, needed only for this package.
 *
 * <p>JUnit would also set the class of a simulation test up outside the simulation, which would
 * start its containers on Docker. That is prevented for a class that uses Testcontainers or
 * Spring's extension, has a time-out, or takes the world in its set-up. The simulation tests of
 * such a class run last, one at a time.
 */
package dev.ordeal.harness.junit;
