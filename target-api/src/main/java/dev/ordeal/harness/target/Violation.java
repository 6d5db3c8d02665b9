package dev.ordeal.harness.target;

/**
 * An invariant of the system that does not hold, although clients may see nothing of it.
 *
 * @param invariant the invariant's short name, such as {@code I03}
 * @param rule the invariant in one sentence
 * @param observed what happened instead
 */
public record Violation(String invariant, String rule, String observed) {}
