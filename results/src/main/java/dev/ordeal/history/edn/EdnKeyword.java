package dev.ordeal.history.edn;

/**
 * Names something, as {@code :read} does.
 *
 * @param name without the colon
 */
public record EdnKeyword(String name) {
  /** Interns the name, so that {@link KeywordMap} can compare names by their identity. */
  public EdnKeyword {
    name = name.intern();
  }

  /** Written out, since the generated one is slow without the optimizing compiler. */
  @Override
  public boolean equals(Object other) {
    return other instanceof EdnKeyword keyword && name.equals(keyword.name);
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  @Override
  public String toString() {
    return ":" + name;
  }
}
