/**
 * Runs the jobs of a recovery table, and the scenarios of its failures, on real copies of a stack.
 */
package dev.ordeal.recovery.real;
