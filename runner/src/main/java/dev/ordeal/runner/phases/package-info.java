/**
 * The parts of a running trial that every driver uses. Read first: {@link
 * dev.ordeal.runner.phases.RunningTrial}. All of them run in the scheduler's thread and have no
 * clock or random numbers of their own, so the simulation runs them too.
 */
package dev.ordeal.runner.phases;
