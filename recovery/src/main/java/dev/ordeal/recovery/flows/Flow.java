package dev.ordeal.recovery.flows;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.runner.walk.Call;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The steps of one user: a write, with the steps that it needs and those that show its effect.
 * Immutable.
 */
public final class Flow {
  private static final int MOST_NAMED = 6;

  private final List<Step> steps;
  private final Set<Integer> beginning;

  /**
   * Creates one.
   *
   * @param beginning the numbers of the steps whose results several users may share, such as a
   *     login
   */
  Flow(List<Step> steps, Set<Integer> beginning) {
    this.steps = steps;
    this.beginning = beginning;
  }

  public List<Step> steps() {
    return steps;
  }

  Set<Integer> beginning() {
    return beginning;
  }

  public boolean writes() {
    return !steps.stream().allMatch(Step::isRead);
  }

  Flow with(List<Step> other) {
    return new Flow(other, beginning);
  }

  Flow unshared() {
    return new Flow(steps, Set.of());
  }

  /** Returns it without some steps, and without those that need a value from their answers. */
  Flow without(Predicate<Step> which) {
    Set<Integer> gone = new HashSet<>();
    for (Step step : steps) {
      if (which.test(step)
          || step.uses()
              .anyMatch(
                  each -> each.origin() == Variable.Origin.ANSWER && gone.contains(each.step()))) {
        gone.add(step.number());
      }
    }
    return with(steps.stream().filter(each -> !gone.contains(each.number())).toList());
  }

  /** Returns it up to the reads that follow one of its steps. */
  Flow upTo(Step last) {
    List<Step> kept = new ArrayList<>();
    boolean hasRead = false;
    for (Step step : steps) {
      if (hasRead && !step.isRead()) {
        break;
      }
      hasRead |= step.isRead() && step.number() >= last.number();
      kept.add(step);
    }
    return new Flow(kept, beginning.contains(last.number()) ? Set.of() : beginning);
  }

  /** Returns what it shows of each of its requests in every run, as {@code Answer.pairs}. */
  public Map<Call.Request, Set<String>> constants() {
    return steps.stream()
        .collect(Collectors.toMap(Step::requestOfRun, each -> each.expected().pairs()));
  }

  /** Names its last requests. */
  public String words() {
    int more = Math.max(0, steps.size() - MOST_NAMED);
    return steps.stream()
        .skip(more)
        .map(each -> each.name().name())
        .collect(
            Collectors.joining(
                ", ", more == 0 ? "" : Phrases.count(more, "request") + ", then ", ""));
  }
}
