package dev.ordeal.workload;

import dev.ordeal.check.invariant.Invariants;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Changes one key and watches it. {@code change} writes a number, or deletes the key if it has
 * none, and returns the revision, or null if there was nothing to delete. {@code watch} takes the
 * last revision that its client knows, and returns a {@link Watched}.
 */
public record WatchWorkload() implements WorkloadPlan {
  /** The name on the command line, and of the function. */
  public static final String NAME = "watch";

  private static final Duration REST = Duration.ofSeconds(2);

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return "changes a key and watches it; changes arrive in order, without gaps or repeats";
  }

  @Override
  public Workload draw(long seed) {
    SplittableRandom random = new SplittableRandom(seed);

    return new Workload(
            NAME,
            Set.of("change", NAME),
            new WatchOperations(0, Map.of(), random.nextLong()),
            RestedReads.of(
                new FinalReads.Ask(NAME, 0L, false), WatchOperations.KEY, REST, random.nextLong()),
            Invariants.named(NAME))
        .withEvidence(Map.of("change", 1, NAME, 1));
  }
}
