package dev.ordeal.harness.target;

import java.util.List;
import java.util.Optional;

/**
 * A target whose description may state promises, which replace those of the target that it wraps.
 */
public interface PromisingTarget extends Target {
  /** Returns the losses of nodes that the system survives, if they are stated. */
  Optional<Survives> survivedLoss();

  /** Returns the faults that the system survives, such as {@code disk:slow}, if they are stated. */
  Optional<List<String>> survivedFaults();

  /** Returns whether it {@linkplain SearchableTarget#replicatesOneLog has one log}, if stated. */
  Optional<Boolean> oneLog();
}
