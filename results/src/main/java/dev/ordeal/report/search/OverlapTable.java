package dev.ordeal.report.search;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.report.search.CallRow.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The requests of the tests in their order, with what their overlaps have shown. */
public record OverlapTable(List<OverlapRow> rows) {
  /** Returns the rows of both, with one for each request. */
  public static List<OverlapRow> merged(List<OverlapRow> some, List<OverlapRow> others) {
    Map<String, OverlapRow> all = new LinkedHashMap<>();
    Tried.both(some, others).forEach(row -> all.merge(row.request(), row, OverlapRow::plus));
    return List.copyOf(all.values());
  }

  private List<String> findings(State state) {
    return rows.stream()
        .flatMap(row -> row.findings().stream())
        .filter(each -> each.state() == state)
        .map(OverlapRow.Finding::words)
        .distinct()
        .toList();
  }

  public long tried() {
    return rows.stream().mapToLong(OverlapRow::tried).sum();
  }

  /** Counts the requests that have failed in an overlap. */
  public long failed() {
    return rows.stream()
        .filter(row -> row.findings().stream().anyMatch(each -> each.state() == State.FAILED))
        .count();
  }

  long undecided() {
    return rows.stream()
        .flatMap(row -> row.findings().stream())
        .filter(each -> each.state() == State.UNCLEAR)
        .count();
  }

  long suspected() {
    return findings(State.SUSPECTED).size();
  }

  /** Returns whether an overlap has done something that has no verdict. */
  public boolean isDoubtful() {
    return !findings(State.SUSPECTED).isEmpty() || !findings(State.UNCLEAR).isEmpty();
  }

  /** Returns one line such as {@code 72 in 9 requests: 2 warnings; 40 left out}. */
  public String summary() {
    List<String> found = new ArrayList<>();
    addCount(found, State.FAILED, "failure");
    addCount(found, State.SUSPECTED, "suspected failure");
    addCount(found, State.WARNING, "warning");
    long leftOut = rows.stream().mapToLong(OverlapRow::leftOut).sum();
    return "%s in %s: %s%s"
        .formatted(
            tried(),
            Phrases.count(rows.stream().filter(row -> row.tried() > 0).count(), "request"),
            found.isEmpty() ? "no finding" : String.join(", ", found),
            leftOut == 0 ? "" : "; " + leftOut + " left out");
  }

  private void addCount(List<String> parts, State state, String noun) {
    if (!findings(state).isEmpty()) {
      parts.add(Phrases.count(findings(state).size(), noun));
    }
  }

  /** Lists the findings that are suspected, unclear or not confirmed. */
  public List<String> remarks() {
    return Stream.of(State.SUSPECTED, State.UNCLEAR, State.NOT_CONFIRMED)
        .flatMap(state -> findings(state).stream().map(words -> state.text() + ": " + words))
        .toList();
  }
}
