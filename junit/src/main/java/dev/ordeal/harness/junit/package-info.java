/**
 * Runs trials as JUnit tests. Read first: {@link dev.ordeal.harness.junit.OrdealTrial}. JUnit
 * Jupiter is an optional dependency, needed only for this package.
 */
package dev.ordeal.harness.junit;
