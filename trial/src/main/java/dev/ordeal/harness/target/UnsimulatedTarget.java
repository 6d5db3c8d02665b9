package dev.ordeal.harness.target;

/**
 * A target that the simulation refuses.
 *
 * <p>This type is API.
 */
public interface UnsimulatedTarget extends Target {
  /** Returns the reason and what works instead, in one line. */
  String whyNotSimulated();
}
