/**
 * Scenarios: trials whose operations and faults are listed with their times, so that they can be
 * written by hand, replayed and shrunk. Read first: {@link dev.ordeal.runner.scenario.Scenario},
 * then {@link dev.ordeal.runner.scenario.Shrinker}, which finds the shortest scenario with the same
 * failure. {@code ScenarioForm} has what differs between times and steps.
 */
package dev.ordeal.runner.scenario;
