package dev.ordeal.harness.cli;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.RealStack;
import dev.ordeal.report.search.CallTable;
import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.OverlapTable;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.RecoveryTable;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.report.search.Tried;
import dev.ordeal.runner.phases.Doubt;
import dev.ordeal.search.ClusterSearch;
import dev.ordeal.search.explorer.Coverage;
import dev.ordeal.search.explorer.CoveragePlan;
import dev.ordeal.search.explorer.Explorer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The last lines of {@code explore}: its result, what it has tried, and what to do next. */
record SearchSummary(ClusterSearch.Result ended, Explorer.Bounds bounds) {
  /** Only a failure leaves out the notes that were printed before, since those may limit a pass. */
  String text(UnaryOperator<List<String>> unsaid, Set<String> usualNotes, Layout layout) {
    List<String> notes =
        new ArrayList<>(
            search().outcome() == SearchRecord.Outcome.FAILED
                ? unsaid.apply(search().notes())
                : search().notes());
    notes.removeAll(usualNotes);
    // The page lists the untried items.
    ended.plan().map(CoveragePlan.Status::words).ifPresent(notes::remove);
    return withCommands(
        FailureTable.of(
            ended.page(),
            notes,
            List.of(
                "",
                layout.sentences("result: " + result() + whyNoCalls()),
                layout.sentences("tried: " + (layout.isOfCopies() ? triedOnCopies() : tried())),
                next(layout)),
            layout),
        UnaryOperator.identity());
  }

  /**
   * Puts the user's commands on the host into a text, since the record of a search lacks them.
   *
   * @param escaped writes words as the text has them
   */
  String withCommands(String text, UnaryOperator<String> escaped) {
    return RealStack.hostOf(ended.space().target())
        .map(host ->
            text.replace(escaped.apply(host.storedOptions()), escaped.apply(host.options())))
        .orElse(text);
  }

  int exitCode() {
    return switch (search().outcome()) {
      case FAILED -> ExitCode.INVALID;
      case PASSED -> ExitCode.VALID;
      case ERROR, UNFINISHED, UNKNOWN -> ExitCode.UNKNOWN;
    };
  }

  private SearchRecord search() {
    return ended.page().search();
  }

  private String result() {
    return search()
        .title(
            switch (search().outcome()) {
              case FAILED ->
                  failures().stream()
                      .map(FailureEntry::name)
                      .distinct()
                      .collect(Collectors.joining(", ", " (", ")"));
              case PASSED ->
                  isTooShort()
                      ? " in %s, too few to rule out a rare bug"
                          .formatted(Phrases.count(search().tried().trials(), "trial"))
                      : "";
              case UNKNOWN -> ", because " + whyUnknown();
              case ERROR, UNFINISHED -> ": " + search().summary();
            });
  }

  /** Continues the title, which ends by saying that no call was broken. */
  private String whyNoCalls() {
    return search().whyNoCalls().isEmpty() ? "" : " (" + search().whyNoCalls() + ")";
  }

  private String whyUnknown() {
    if (ended.unfit().isPresent()) {
      return "the stack cannot be judged, as said above";
    }
    if (hasSuspicions()) {
      return "the search ended before it could confirm a suspected failure";
    }
    if (ended.lacksTime()) {
      return search().tried().trials() == 0
          ? "no trial ended within the time limit"
          : "the time ran out before the trials were double-checked";
    }
    if (search().lacksVerdicts()) {
      return search().tried().trials() == 0
          ? "no fault was injected"
          : "most trials had no verdict";
    }
    if (lacksCells()) {
      return "not every service has had the main faults (%s)"
          .formatted(Phrases.joined(new RecoveryTable(search().recovery()).neededFaults(), 0));
    }
    for (RecoveryCell cell : search().recovery()) {
      if (cell.state() == RecoveryCell.State.COMMAND_IN_VAIN) {
        return "the action %s had no effect".formatted(cell.fault());
      }
    }
    if (new CallTable(search().calls()).isDoubtful()) {
      return "a broken call has no verdict";
    }
    if (new OverlapTable(search().overlaps()).isDoubtful()) {
      return "an overlap has no verdict";
    }
    if (!search().untried().isEmpty()) {
      return "the search left out %s, which is required for a pass"
          .formatted(search().untried().getFirst());
    }
    return search().count(FailureEntry.State.NOT_CHECKED) > 0
        ? "a known scenario could not be checked"
        : "the tests do not show whether the stack recovers";
  }

  /** Each trial of real copies has one fault, and one place in the tables above this line. */
  private String triedOnCopies() {
    Tried tried = search().tried();
    List<String> kinds = new ArrayList<>();
    addCount(kinds, new RecoveryTable(search().recovery()).tried(), "cell");
    addCount(kinds, new CallTable(search().calls()).broken(), "broken call");
    addCount(kinds, new OverlapTable(search().overlaps()).tried(), "overlap");
    long undecided = search().undecided();
    return Phrases.count(tried.trials(), "trial")
        + (kinds.isEmpty() ? "" : " (" + Phrases.joined(kinds, 0) + ")")
        + " in %s s".formatted(Duration.ofMillis(search().millis()).toSeconds())
        + (tried.failed() == 0 ? "" : "; " + tried.failed() + " failed")
        + (undecided == 0 ? "" : "; " + undecided + " with no effect or no verdict");
  }

  private static void addCount(List<String> parts, long count, String noun) {
    if (count > 0) {
      parts.add(Phrases.count(count, noun));
    }
  }

  private String tried() {
    Tried tried = search().tried();
    List<String> parts = new ArrayList<>();
    parts.add(
        "%s with %s in %s s"
            .formatted(
                Phrases.count(tried.trials(), "trial"),
                Phrases.count(
                    tried.faults().values().stream().mapToLong(Long::longValue).sum(), "fault"),
                Duration.ofNanos(ended.trials().nanos()).toSeconds()));
    if (tried.failed() > 0) {
      parts.add(tried.failed() + " failed");
    }
    long withoutEffect =
        ended.trials().coverage().reasons().stream()
            .filter(reason -> reason.kind() == Doubt.Kind.NO_EFFECT)
            .mapToLong(Coverage.Reason::trials)
            .sum();
    // A recovery table says in its cells which faults had no effect.
    if (withoutEffect > 0 && search().recovery().isEmpty()) {
      parts.add("in %s the fault had no effect".formatted(withoutEffect));
    }
    if (tried.undecided() > withoutEffect) {
      parts.add((tried.undecided() - withoutEffect) + " without a verdict");
    }
    ended
        .plan()
        .ifPresent(plan -> parts.add(plan.percent() + " % of the planned faults and settings"));
    return String.join("; ", parts);
  }

  /** A command stays whole, so that it can be copied. */
  private String next(Layout layout) {
    if (search().outcome() != SearchRecord.Outcome.FAILED) {
      return layout.sentences("next: " + advice());
    }
    return layout.sentences("next: " + advice())
        + (layout.isOfCopies() ? "\n    " : " ")
        + failures().get(0).command();
  }

  private String advice() {
    String longer = "give it more time with --time-limit";
    return switch (search().outcome()) {
      case FAILED -> "open the page to see what happened; after a fix, run";
      case PASSED -> {
        if (!search().warnings().isEmpty()) {
          yield "open the page for the usual fixes of the warnings; with --strict they fail a search";
        }
        if (!isTooShort()
            && search().recovery().stream()
                .noneMatch(cell -> cell.state() == RecoveryCell.State.NOT_TRIED)) {
          yield "run this search in CI, to catch later regressions";
        }
        yield search().tried().trials() >= bounds.seeds() ? "run more trials with --seeds" : longer;
      }
      case UNKNOWN, ERROR, UNFINISHED ->
          lacksCells()
              ? "search again with a higher limit, or without --seeds and --time-limit"
              : ended.lacksTime() || hasSuspicions() || lacksTrials()
                  ? longer
                  : "fix the cause given above, and search again";
    };
  }

  private boolean hasSuspicions() {
    return ended.unfit().isEmpty()
        && search().count(FailureEntry.State.SUSPECTED) + search().suspicions() > 0;
  }

  private boolean lacksTrials() {
    return !search().untried().isEmpty() && search().whyNoCalls().isEmpty();
  }

  private boolean lacksCells() {
    return ended.unfit().isEmpty()
        && !search().lacksVerdicts()
        && new RecoveryTable(search().recovery()).missing() > 0;
  }

  /** A recovery table needs only a trial for each cell. */
  private boolean isTooShort() {
    return !search().isOfStack() && ended.trials().isTooShort();
  }

  private List<FailureEntry> failures() {
    return search().failures().stream()
        .filter(each ->
            each.state() == FailureEntry.State.NEW || each.state() == FailureEntry.State.BACK_AGAIN)
        .toList();
  }
}
