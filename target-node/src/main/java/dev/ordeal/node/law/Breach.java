package dev.ordeal.node.law;

/**
 * A violated invariant, and what happened.
 *
 * @deprecated use {@link dev.ordeal.node.invariant.Violation}
 */
@Deprecated
public record Breach(Law law, String words) {}
