package dev.ordeal.runner.phases;

import dev.ordeal.history.Event;
import dev.ordeal.history.History;
import dev.ordeal.nemesis.Evidence;
import java.util.Map;
import java.util.Optional;

/** Follows the faults of a history. If none took effect, the trial did not test what it was to. */
public final class FaultEffects {
  private final boolean wanted;
  private int effective;

  /** The first fault that had no effect, and what was seen of it. */
  private Optional<String> firstInVain = Optional.empty();

  public FaultEffects(boolean wanted) {
    this.wanted = wanted;
  }

  /** Returns whether any fault of a history took effect. */
  public static boolean anyIn(History history) {
    FaultEffects faults = new FaultEffects(true);
    history.events().forEach(faults::accept);
    return faults.effective > 0;
  }

  int effective() {
    return effective;
  }

  /** Looks at the next event. */
  public void accept(Event event) {
    // An effect that showed only later is recorded when the fault ends.
    String field = event.operation().f().startsWith("start-") ? "evidence" : "effect";
    if (!event.isNemesis()
        || !(event.operation().value() instanceof Map<?, ?> fault)
        || !(fault.get(field) instanceof Map<?, ?> evidence)) {
      return;
    }
    Object status = evidence.get("status");
    if (Evidence.Status.INSTALLED.word().equals(status)
        || Evidence.Status.PARTLY.word().equals(status)) {
      effective++;
    } else if (firstInVain.isEmpty()) {
      firstInVain =
          Optional.of(
              "%s (%s) was %s%s"
                  .formatted(fault.get("fault"), fault.get("what"), status, seen(evidence)));
    }
  }

  private static String seen(Map<?, ?> evidence) {
    return evidence.get("nodes") instanceof Map<?, ?> nodes
            && nodes.values().stream().findFirst().orElse(null) instanceof Map<?, ?> first
        ? ": " + first.get("seen")
        : "";
  }

  /** Returns why the history says nothing about faults, if faults were wanted and that is so. */
  public Optional<String> missing() {
    if (!wanted || effective > 0) {
      return Optional.empty();
    }
    return Optional.of(
        firstInVain
            .map(first -> "No fault was seen to take effect. The first, " + first + ".")
            .orElse(
                "No fault began before the trial ended: raise the time limit, lower the interval,"
                    + " or choose the nemesis none."));
  }
}
