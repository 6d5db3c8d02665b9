package dev.ordeal.harness.nightly;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the shard of this machine in the variables of CI services, Slurm and Kubernetes. */
public final class ShardVariables {
  private static final String AUTO = "auto";

  /**
   * The variables of a scheduler.
   *
   * @param index the variable that numbers this machine
   * @param first the lowest number of a machine, or the variable that contains it
   * @param count the variable that contains the number of machines; empty if there is none
   */
  private record Scheduler(String index, String first, String count) {}

  private static final List<Scheduler> SCHEDULERS =
      List.of(
          new Scheduler("CI_NODE_INDEX", "1", "CI_NODE_TOTAL"),
          new Scheduler("CIRCLE_NODE_INDEX", "0", "CIRCLE_NODE_TOTAL"),
          new Scheduler("BUILDKITE_PARALLEL_JOB", "0", "BUILDKITE_PARALLEL_JOB_COUNT"),
          new Scheduler("SLURM_ARRAY_TASK_ID", "SLURM_ARRAY_TASK_MIN", "SLURM_ARRAY_TASK_COUNT"),
          new Scheduler("JOB_COMPLETION_INDEX", "0", ""));

  private ShardVariables() {}

  /**
   * Returns the shard for a value of {@code --shard}.
   *
   * @param text such as {@code 3/16}; {@code auto} if the variables name the shard, and {@code
   *     auto/16} if they lack the number of machines
   * @throws IllegalArgumentException if the text and the variables name no shard; the message names
   *     the missing value
   */
  public static Shard parse(String text, Map<String, String> variables) {
    if (!text.equals(AUTO) && !text.startsWith(AUTO + "/")) {
      return Shard.parse(text);
    }
    Scheduler scheduler =
        SCHEDULERS.stream()
            .filter(each -> variables.containsKey(each.index()))
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "no shard without one of the variables "
                        + SCHEDULERS.stream()
                            .map(Scheduler::index)
                            .collect(Collectors.joining(", "))));
    String count =
        text.equals(AUTO) ? variables.get(scheduler.count()) : text.substring(AUTO.length() + 1);
    if (count == null) {
      throw new IllegalArgumentException(
          scheduler.index() + " does not tell the number of machines: use auto/N");
    }
    String first = variables.getOrDefault(scheduler.first(), scheduler.first());
    try {
      int number = Integer.parseInt(variables.get(scheduler.index())) - Integer.parseInt(first) + 1;
      return new Shard(number, Integer.parseInt(count));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "expected numbers, found %s=%s and '%s' machines"
              .formatted(scheduler.index(), variables.get(scheduler.index()), count),
          e);
    }
  }
}
