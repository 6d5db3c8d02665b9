package dev.ordeal.search.explorer;

import dev.ordeal.runner.scenario.RunOutcome;
import java.time.Duration;

/**
 * A trial after its first run, whose failure may still have to be confirmed.
 *
 * @param time the real time of that run
 * @param confirmation makes the further runs that the outcome needs, and returns what counts
 */
record FirstRun(
    Strategy.Choice trial,
    RunOutcome seen,
    Duration time,
    SearchRunner.Work<RunOutcome> confirmation) {}
