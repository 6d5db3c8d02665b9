/**
 * Runs simulation tests. Read first: {@link dev.ordeal.junit.world.TestSearch}, which tries seeds
 * and shrinks a failure, then {@code RunningTest}, which is one run in the JVM that simulates.
 */
package dev.ordeal.junit.world;
