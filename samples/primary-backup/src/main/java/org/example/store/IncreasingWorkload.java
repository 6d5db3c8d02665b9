package org.example.store;

import dev.ordeal.history.Operation;
import dev.ordeal.workload.Context;
import dev.ordeal.workload.Generator;
import dev.ordeal.workload.Generators;
import dev.ordeal.workload.Step;
import dev.ordeal.workload.Workload;
import dev.ordeal.workload.WorkloadPlan;
import java.util.Set;

/** One client writes 1, 2, 3 and so on; the others read. No reader may see the number fall. */
public final class IncreasingWorkload implements WorkloadPlan {
  private static final String KEY = "number";

  /** Writes the next number whenever the writer is free. */
  private record Writes(long next) implements Generator {
    @Override
    public Step next(Context context) {
      return context.isAnyFree()
          ? new Step.Emit(
              context.firstFree(), new Operation("write", KEY, next), new Writes(next + 1))
          : new Step.Later(Step.Later.WHEN_SOMETHING_COMPLETES, this);
    }
  }

  @Override
  public String name() {
    return "increasing";
  }

  @Override
  public String description() {
    return "one client writes increasing numbers, the others read; no reader sees a step back";
  }

  @Override
  public Workload draw(long seed) {
    return new Workload(
        name(),
        Set.of("read", "write"),
        Generators.reserve(
            1, new Writes(1), Generators.repeat(random -> new Operation("read", KEY, null), seed)),
        Generators.finalReads(seed),
        new NoStepBack());
  }
}
