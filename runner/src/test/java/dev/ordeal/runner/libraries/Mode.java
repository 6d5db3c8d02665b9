package dev.ordeal.runner.libraries;

import java.util.Locale;

/** How a library's tests are simulated. They run in this order, in one JVM. */
enum Mode {
  /** With new classes, as in a replay. */
  FRESH,
  /** With threads that are switched where they share data. The classes are kept from here on. */
  SWITCHES,
  /** With the classes that the run before has used. */
  KEPT;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
