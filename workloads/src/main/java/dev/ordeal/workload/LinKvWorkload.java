package dev.ordeal.workload;

import dev.ordeal.workload.settings.Settings;

/**
 * The workload {@code register} under the name that Maelstrom gives it: reads, writes and
 * compare-and-sets on many keys, each linearizable.
 *
 * @param register the same operations
 */
public record LinKvWorkload(RegisterWorkload register) implements WorkloadPlan {

  /** The same settings as {@code register}. */
  public LinKvWorkload() {
    this(new RegisterWorkload());
  }

  @Override
  public Settings settings() {
    return register.settings();
  }

  @Override
  public LinKvWorkload with(Settings chosen) {
    if (chosen.get(RegisterWorkload.DELETES) || chosen.get(RegisterWorkload.VALUE_BYTES) > 0) {
      throw new IllegalArgumentException(
          "deletes and value-bytes need the workload register, not lin-kv");
    }
    return new LinKvWorkload(register.with(chosen));
  }

  @Override
  public String name() {
    return "lin-kv";
  }

  @Override
  public String description() {
    return "reads, writes and cas on many keys of a store; linearizable";
  }

  @Override
  public Workload draw(long seed) {
    Workload drawn = register.draw(seed);
    return new Workload(
            name(), drawn.functions(), drawn.generator(), drawn.finalGenerator(), drawn.checker())
        .withEvidence(drawn.evidence());
  }
}
