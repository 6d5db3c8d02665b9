package dev.ordeal.search.explorer;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.phases.Doubt;
import dev.ordeal.runner.scenario.Failure;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What the trials of an exploration have covered.
 *
 * @param walks how many were walks
 * @param undecided how many had the verdict unknown, or were given up
 * @param firstUndecided the seeds of the first few of those
 * @param struck the kinds of events at which a fault has landed, in words
 * @param spared those that occurred, but never with a fault
 * @param reasons why trials had no verdict
 * @param lateRecoveries each stall that ended by itself, in words after its seed
 */
public record Coverage(
    long walks,
    long undecided,
    List<SeedPath> firstUndecided,
    SortedSet<String> struck,
    SortedSet<String> spared,
    List<Reason> reasons,
    List<String> lateRecoveries) {
  private static final int NAMED = 5;

  /** The coverage before the first trial. */
  public static final Coverage NONE =
      new Coverage(0, 0, List.of(), Collections.emptySortedSet(), Collections.emptySortedSet());

  /** Why some trials had no verdict, in the words of the first of them. */
  public record Reason(Doubt.Kind kind, String words, SeedPath first, long trials) {
    private boolean covers(String other) {
      return beginning(words).equals(beginning(other));
    }

    /** Later parts name threads, nodes and keys. */
    private static String beginning(String reason) {
      return Failure.withoutNumbers(reason.split("\\. |, the last|, so ", 2)[0]);
    }
  }

  /** Creates a coverage without reasons and late recoveries. */
  public Coverage(
      long walks,
      long undecided,
      List<SeedPath> firstUndecided,
      SortedSet<String> struck,
      SortedSet<String> spared) {
    this(walks, undecided, firstUndecided, struck, spared, List.of(), List.of());
  }

  /** Returns the coverage with one more trial. */
  Coverage with(SeedPath path, TrialPlan plan, SimulatedTrial run) {
    SortedSet<String> nowStruck = new TreeSet<>(struck);
    nowStruck.addAll(run.course().struckKinds());
    SortedSet<String> nowSpared = new TreeSet<>(spared);
    nowSpared.addAll(run.course().eventKinds());
    nowSpared.removeAll(nowStruck);
    boolean isUndecided = run.verdict().status() == Verdict.Status.UNKNOWN;
    return new Coverage(
        walks + (path.walks() ? 1 : 0),
        undecided + (isUndecided ? 1 : 0),
        isUndecided
            ? Stream.concat(firstUndecided.stream(), Stream.of(path)).limit(NAMED).toList()
            : firstUndecided,
        nowStruck,
        nowSpared,
        isUndecided ? reasonsWith(path, run.whyUnknown(plan), run.verdict().reason()) : reasons,
        Stream.concat(
                lateRecoveries.stream(),
                run.course().lateRecoveries().stream().map(words -> path + ": " + words))
            .toList());
  }

  private List<Reason> reasonsWith(SeedPath path, Doubt.Kind kind, String words) {
    if (reasons.stream().noneMatch(each -> each.covers(words))) {
      return Stream.concat(reasons.stream(), Stream.of(new Reason(kind, words, path, 1))).toList();
    }
    return reasons.stream()
        .map(each ->
            each.covers(words)
                ? new Reason(each.kind, each.words, each.first, each.trials + 1)
                : each)
        .toList();
  }
}
