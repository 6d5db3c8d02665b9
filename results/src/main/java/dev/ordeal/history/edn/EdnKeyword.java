package dev.ordeal.history.edn;

import java.util.Objects;

/**
 * Names something, as {@code :read} does.
 *
 * @param name without the colon
 */
public record EdnKeyword(String name) {
  /** Rejects a missing name. */
  public EdnKeyword {
    Objects.requireNonNull(name, "name");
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
