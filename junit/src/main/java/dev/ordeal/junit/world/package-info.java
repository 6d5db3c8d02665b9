/**
 * Runs simulation tests. Read first: {@link dev.ordeal.harness.world.run.TestSearch}, which tries
 * seeds and shrinks a failure, then {@code RunningTest}, which is one run in the JVM that
 * simulates.
 */
package dev.ordeal.harness.world.run;
