/**
 * Experiments: repeated trials with faults at fixed times that test a hypothesis about a system's
 * steady state. Read first: {@link dev.ordeal.harness.experiment.Experiment}.
 */
package dev.ordeal.harness.experiment;
