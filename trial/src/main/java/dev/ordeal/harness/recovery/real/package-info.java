/**
 * Runs the jobs of a recovery table, and the scenarios of its failures, on real copies of a stack.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.recovery.real;
