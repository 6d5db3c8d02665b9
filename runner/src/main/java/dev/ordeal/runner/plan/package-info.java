/**
 * The description of a trial: its options, and how they are written on the command line, in files
 * and in {@code trial.json}. Read first: {@link dev.ordeal.runner.plan.TrialOptions}.
 */
package dev.ordeal.runner.plan;
