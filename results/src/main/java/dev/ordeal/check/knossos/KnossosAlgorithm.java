package dev.ordeal.check.knossos;

import java.util.Locale;

/** The algorithms of Knossos. */
public enum KnossosAlgorithm {
  /** Runs both of the others and takes the first answer. */
  COMPETITION,
  /** The algorithm of Wing and Gong with Lowe's cache of configurations. */
  WGL,
  /** Lowe's just-in-time linearization. */
  LINEAR;

  /** Returns the name, which is also that of its namespace, such as {@code wgl}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
