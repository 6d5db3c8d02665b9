package dev.ordeal.environments.observed;

import java.util.Collection;

/**
 * How much of a fault's effect the nodes themselves see.
 *
 * @param words the observation
 */
record Effect(Amount amount, String words) {
  enum Amount {
    ALL,
    SOME,
    NONE,
    /** An earlier fault hides it. */
    UNKNOWN
  }

  /** Returns the effect of a fault with several parts, each of which is there or not. */
  static Effect of(Collection<Boolean> parts, String words) {
    boolean any = parts.contains(true);
    Amount amount = any ? Amount.SOME : Amount.NONE;
    return new Effect(any && !parts.contains(false) ? Amount.ALL : amount, words);
  }

  boolean isAll() {
    return amount == Amount.ALL;
  }

  boolean isNone() {
    return amount == Amount.NONE;
  }
}
