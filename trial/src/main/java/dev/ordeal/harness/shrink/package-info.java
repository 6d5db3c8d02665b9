/**
 * Delta debugging, which shrinks scenarios and the faults of simulation tests.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.shrink;
