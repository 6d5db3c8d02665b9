/**
 * What shrinks both scenarios and the faults of simulation tests.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.shrink;
