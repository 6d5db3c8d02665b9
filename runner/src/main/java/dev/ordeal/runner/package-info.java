/**
 * Runs one trial. Read first: {@link dev.ordeal.runner.TrialLifecycle}, which takes a plan from
 * launch to report, then {@code TrialRunner}, which takes a cluster through the phases of a trial,
 * and {@code Driver}. {@link dev.ordeal.runner.SimulatedTrial} runs a trial without a directory or
 * report.
 */
package dev.ordeal.runner;
