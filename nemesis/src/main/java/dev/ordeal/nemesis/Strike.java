package dev.ordeal.nemesis;

/**
 * A fault whose victims are chosen.
 *
 * @deprecated use {@link FaultInjection}
 */
@Deprecated
public interface Strike extends FaultInjection {

  /** Returns whether both can be in force at once; by default, if their families differ. */
  default boolean goesWith(Strike other) {
    return !family().equals(other.family());
  }

  @Override
  default boolean goesWith(FaultInjection other) {
    return goesWith(InjectionAsStrike.of(other));
  }
}
