package dev.ordeal.runner.phases;

import dev.ordeal.harness.target.Violation;
import java.util.List;

/**
 * A {@link LivenessFailure}, with the facts that its confirmation on real nodes needs.
 *
 * @param staleCopy whether the nodes get no more writes, although they may serve
 * @param exceptions what keeps a node from starting, and its root cause; empty if unknown
 */
public record StoppedNodes(
    Violation violation, List<String> nodes, boolean staleCopy, List<String> exceptions) {}
