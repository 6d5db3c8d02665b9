/**
 * The description of a trial: its options, and how they are written on the command line, in files
 * and in {@code trial.json}. Read first: {@link dev.ordeal.harness.plan.TrialOptions}.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.plan;
