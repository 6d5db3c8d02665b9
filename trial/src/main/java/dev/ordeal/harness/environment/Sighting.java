package dev.ordeal.harness.environment;

import dev.ordeal.harness.target.Violation;

/**
 * A violated invariant, with the time and the event at which it was seen.
 *
 * @deprecated use {@link ObservedViolation}
 */
@Deprecated
public record Sighting(Violation violation, long timeNanos, long event) {}
