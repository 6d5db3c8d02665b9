/**
 * Runs one trial. Read first: {@link dev.ordeal.harness.runner.TrialLifecycle}, which takes a plan
 * from launch to report, then {@code TrialRunner}, which drives clients and faults in one thread.
 * {@link dev.ordeal.harness.runner.SimulatedTrial} runs a trial without a directory or report.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.runner;
