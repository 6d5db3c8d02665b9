package dev.ordeal.harness;

import java.util.List;
import java.util.Map;

/**
 * The progress of a trial, reported about once a second.
 *
 * @param phase the present phase: {@code awaiting readiness}, {@code running}, {@code healing}, …
 * @param elapsedNanos since the trial began; 0 before
 * @param invoked operations invoked so far
 * @param ok operations that succeeded
 * @param fail operations that surely did not take effect
 * @param info operations with unknown outcome
 * @param inForce the faults in force, in words
 * @param leaders from group to the node last known to lead it
 */
public record Progress(
    String phase,
    long elapsedNanos,
    long invoked,
    long ok,
    long fail,
    long info,
    List<String> inForce,
    Map<String, String> leaders) {}
