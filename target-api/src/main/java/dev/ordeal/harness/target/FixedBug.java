package dev.ordeal.harness.target;

/**
 * A published bug that a search should find by itself; {@code ordeal bench search} tries it.
 *
 * @param id the name under which it was published, such as {@code ZOOKEEPER-4269}
 * @param fails a value of the target's setting {@code version} that has the bug
 * @param fixed the first one that does not
 * @param symptom selects the failures that may count; it does not steer the search
 */
public record FixedBug(String id, String fails, String fixed, Symptom symptom) {
  /** How a bug shows. */
  public enum Symptom {
    /** The checker rejects the history, for example because of a lost write. */
    WRONG_ANSWER,
    /** A node exits at every start. */
    CANNOT_START,
    /** The cluster or a node runs but stops serving, or threads are stuck. */
    STANDSTILL,
    /** Any failure may count. */
    ANY
  }

  /** Creates a bug whose symptom is not known. */
  public FixedBug(String id, String fails, String fixed) {
    this(id, fails, fixed, Symptom.ANY);
  }
}
