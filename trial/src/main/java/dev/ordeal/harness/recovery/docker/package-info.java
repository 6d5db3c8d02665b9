/**
 * Runs the jobs of a recovery table, and the scenarios of its failures, on Docker.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.recovery.docker;
