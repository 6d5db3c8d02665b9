package dev.ordeal.report.search;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.report.search.CallRow.Attempt;
import dev.ordeal.report.search.CallRow.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The calls of a stack in the order in which its tests cause them. */
public record CallTable(List<CallRow> rows) {
  /** Returns the rows of both, with the more telling one of each two attempts. */
  static List<CallRow> merged(List<CallRow> some, List<CallRow> others) {
    Map<CallRow, CallRow> all = new LinkedHashMap<>();
    for (CallRow each : Tried.both(some, others)) {
      all.merge(each.withoutAttempts(), each, (one, two) -> one.with(two.attempts()));
    }
    return List.copyOf(all.values());
  }

  /** Returns the rows by their request. */
  public Map<String, List<CallRow>> byRequest() {
    return rows.stream()
        .collect(Collectors.groupingBy(CallRow::request, LinkedHashMap::new, Collectors.toList()));
  }

  private Stream<Attempt> attempts() {
    return rows.stream().flatMap(row -> row.attempts().stream());
  }

  private Stream<Attempt> attempts(State state) {
    return attempts().filter(each -> each.state() == state);
  }

  private long findings(State state) {
    return attempts(state).map(Attempt::finding).distinct().count();
  }

  /** Returns in how many ways calls were broken. */
  public long broken() {
    return attempts().filter(Attempt::wasBroken).count();
  }

  public long failed() {
    return attempts(State.FAILED).count();
  }

  long undecided() {
    return attempts(State.UNCLEAR).count();
  }

  long suspected() {
    return findings(State.SUSPECTED);
  }

  /** Returns whether a call has no verdict. */
  public boolean isDoubtful() {
    return suspected() + findings(State.UNCLEAR) > 0;
  }

  /** Returns one line such as {@code 212 broken in 9 requests: 1 failure; 40 left out}. */
  public String summary() {
    long requests =
        rows.stream()
            .filter(row -> row.attempts().stream().anyMatch(Attempt::wasBroken))
            .map(CallRow::request)
            .filter(request -> !request.isEmpty())
            .distinct()
            .count();
    List<String> found = new ArrayList<>();
    addCount(found, State.FAILED, "failure");
    addCount(found, State.SUSPECTED, "suspected failure");
    addCount(found, State.WARNING, "warning");
    long leftOut = attempts(State.LEFT_OUT).count();
    long notMet = attempts(State.NOT_MET).count();
    return broken()
        + " broken"
        + (requests == 0 ? "" : " in " + Phrases.count(requests, "request"))
        + ": "
        + (found.isEmpty() ? "no failure" : String.join(", ", found))
        + (leftOut == 0 ? "" : "; " + leftOut + " left out")
        + (notMet == 0 ? "" : "; " + notMet + " not broken, since the call was not made again");
  }

  private void addCount(List<String> parts, State state, String noun) {
    if (findings(state) > 0) {
      parts.add(Phrases.count(findings(state), noun));
    }
  }

  /** Lists the findings that are suspected, unclear or not confirmed. */
  public List<String> remarks() {
    return remarks(List.of());
  }

  /** Lists those of them that these cells do not have too. */
  public List<String> remarks(List<RecoveryCell> cells) {
    return Stream.of(State.SUSPECTED, State.UNCLEAR, State.NOT_CONFIRMED)
        .flatMap(this::attempts)
        .filter(each -> cells.stream().noneMatch(cell -> cell.words().equals(each.finding())))
        .map(each -> each.text() + ": " + each.finding())
        .distinct()
        .toList();
  }

  /** Returns the faults that any of its calls can get. */
  public List<CallFault> faults() {
    return attempts().map(Attempt::fault).distinct().sorted().toList();
  }
}
