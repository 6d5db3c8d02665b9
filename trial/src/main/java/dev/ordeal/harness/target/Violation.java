package dev.ordeal.harness.target;

/**
 * An invariant of the system that does not hold, although clients may see nothing of it.
 *
 * @param invariant the invariant's short name, such as {@code I03}
 * @param rule the invariant in one sentence
 * @param observed what happened instead
 */
public record Violation(String invariant, String rule, String observed) {

  /**
   * Returns the invariant's short name.
   *
   * @deprecated use {@link #invariant}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester")
  public String law() {
    return invariant();
  }

  /**
   * Returns the invariant in one sentence.
   *
   * @deprecated use {@link #rule}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester")
  public String sentence() {
    return rule();
  }

  /**
   * Returns what happened instead.
   *
   * @deprecated use {@link #observed}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester")
  public String words() {
    return observed();
  }
}
