package dev.ordeal.testing;

/** How many seeds a property test tries: few in a build, and all with {@code -Dordeal.nightly}. */
public final class Rounds {
  private Rounds() {}

  /** Returns one of the two. A test that counts its cases must compare with this number. */
  public static int of(int inABuild, int nightly) {
    return Boolean.getBoolean("ordeal.nightly") ? nightly : inABuild;
  }
}
