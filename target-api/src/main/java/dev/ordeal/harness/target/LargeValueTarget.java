package dev.ordeal.harness.target;

/**
 * A target whose registers take the empty text and long ones, which a search then writes too. It
 * must {@linkplain #storesAnyValue store any value}.
 */
public interface LargeValueTarget extends Target {
  /**
   * Returns the longest text that a search writes, with the present settings; 0 for none. The
   * default is larger than a packet and than most buffers.
   */
  default int valueBytes() {
    return 100_000;
  }

  /** Returns the same for any target; of roles, for the one that serves clients. */
  static int valueBytes(Target target) {
    return TargetAbilities.of(target)
        .find(LargeValueTarget.class)
        .map(large -> large.valueBytes())
        .orElse(0);
  }
}
