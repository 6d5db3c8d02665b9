package dev.ordeal.harness.target;

/**
 * A published bug that a search should find by itself; {@code ordeal bench search} tries it.
 *
 * <p>This type is API.
 *
 * @param id the name under which it was published, such as {@code ZOOKEEPER-4269}
 * @param fails a value of the target's setting {@code version} that has the bug
 * @param fixed the first one that does not
 */
public record FixedBug(String id, String fails, String fixed) {}
