package dev.ordeal.nemesis;

import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * A fault before its victims are chosen: an immutable value.
 *
 * <p>A jar adds a fault by naming its class, which needs a public constructor without arguments, in
 * {@code META-INF/services/dev.ordeal.nemesis.Fault}.
 */
public interface Fault {

  /**
   * Returns the name of the fault's family on the command line: {@code partition}, {@code kill}.
   */
  String family();

  /** Returns one line that says what this fault does, with the variants it draws from. */
  String description();

  /** Returns what the environment must be able to do. */
  Set<Capability> needs();

  /**
   * Returns whether a system must survive this fault while a majority of its nodes works. Faults
   * that it need not survive are not part of {@code --nemesis all}.
   */
  default boolean isTolerable() {
    return true;
  }

  /**
   * Returns this fault narrowed to one of its variants.
   *
   * @throws IllegalArgumentException if the variant is unknown, with one line that lists the others
   */
  default Fault only(String variant) {
    throw new IllegalArgumentException(
        "the fault '%s' has no variants, so no '%s'".formatted(family(), variant));
  }

  /** Chooses the victims; every draw comes from {@code random}. */
  FaultInjection choose(FaultContext context, RandomGenerator random);

  /**
   * Returns an injection of this family again, as a history or a scenario recorded it.
   *
   * @param what {@link FaultInjection#what} of the recorded injection
   * @param details {@link FaultInjection#details} of the recorded injection; unknown fields are
   *     ignored
   * @throws IllegalArgumentException if the details do not belong to this family, or if the fault
   *     cannot be repeated
   */
  default FaultInjection repeat(String what, Map<String, Object> details) {
    throw new IllegalArgumentException(
        "the fault '%s' cannot be repeated from a recording: it does not implement repeat"
            .formatted(family()));
  }
}
