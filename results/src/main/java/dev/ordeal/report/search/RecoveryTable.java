package dev.ordeal.report.search;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.report.search.RecoveryCell.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The recovery of a stack, with a row for each service and a column for each fault. */
public record RecoveryTable(List<RecoveryCell> cells) {
  /** The columns that a pass needs. */
  public static final List<String> MAIN_FAULTS =
      List.of("kill", "restart", "outage", "replace", "eviction", "rolling update");

  /** The only column in which a job has a cell. */
  public static final String FIRST_START = "first start";

  /** The column in which the clocks jump. */
  public static final String DAY = "a day";

  public List<String> services() {
    return cells.stream().map(RecoveryCell::service).distinct().toList();
  }

  /**
   * Returns the services that have a cell for one of these faults. If no fault is given, returns
   * all services.
   */
  public List<String> services(List<String> faults) {
    return services().stream()
        .filter(service ->
            faults.isEmpty() || faults.stream().anyMatch(fault -> cell(service, fault).isPresent()))
        .toList();
  }

  /** Returns the columns in which a cell was tried. */
  public List<String> faults() {
    return cells.stream()
        .map(RecoveryCell::fault)
        .distinct()
        .filter(fault ->
            cells.stream()
                .anyMatch(each -> each.fault().equals(fault) && each.state() != State.NOT_TRIED))
        .toList();
  }

  /** Returns a cell; empty if that fault cannot hit that service. */
  public Optional<RecoveryCell> cell(String service, String fault) {
    return cells.stream()
        .filter(each -> each.service().equals(service) && each.fault().equals(fault))
        .findFirst();
  }

  /** Returns the table as text, the heading first. */
  public List<List<String>> rows() {
    return rows(faults(), RecoveryCell::text);
  }

  /** The same with these columns, and these words for a cell. */
  public List<List<String>> rows(List<String> faults, Function<RecoveryCell, String> words) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(Tried.both(List.of("service"), faults));
    for (String service : services(faults)) {
      rows.add(
          Tried.both(
              List.of(service),
              faults.stream().map(fault -> cell(service, fault).map(words).orElse("-")).toList()));
    }
    return rows;
  }

  private long count(State state) {
    return cells.stream().filter(each -> each.state() == state).count();
  }

  /** Counts the cells that are filled. A first start counts once, at however many moments. */
  public long tried() {
    return cells.size() - count(State.NOT_TRIED) - suspected();
  }

  public long failed() {
    return cells.stream().filter(each -> each.state().isFailure()).count();
  }

  long undecided() {
    return count(State.NO_EFFECT)
        + count(State.COMMAND_IN_VAIN)
        + count(State.NO_VERDICT)
        + count(State.UNCLEAR);
  }

  private long servers() {
    return cells.stream()
        .filter(each -> each.fault().equals("outage"))
        .map(RecoveryCell::service)
        .distinct()
        .count();
  }

  /** Returns the cells of the main faults, or all if it has none of those. */
  private List<RecoveryCell> needed() {
    List<RecoveryCell> main =
        cells.stream().filter(each -> MAIN_FAULTS.contains(each.fault())).toList();
    return main.isEmpty() ? cells : main;
  }

  /** Returns the columns that a pass needs. */
  public List<String> neededFaults() {
    return needed().stream().map(RecoveryCell::fault).distinct().toList();
  }

  /** Returns how many of the cells that a pass needs were not tried. */
  public long missing() {
    return needed().stream().filter(each -> each.state() == State.NOT_TRIED).count();
  }

  /**
   * Returns whether a search may end at its usual time. It must first try the cells that a pass
   * needs, and the cell in which a day passes.
   */
  public boolean mayEnd() {
    return missing() == 0
        && cells.stream()
            .noneMatch(each -> each.fault().equals(DAY) && each.state() == State.NOT_TRIED);
  }

  /** Says how long a search would need, if it took this long and cells are {@link #missing}. */
  public Optional<String> shortfall(Duration took) {
    long tried = needed().size() - missing();
    if (missing() == 0 || tried == 0) {
      return Optional.empty();
    }
    return Optional.of(
        "A pass needs %s cells, but the search reached its limit after %s of them. At this pace, all of them would take about %s."
            .formatted(
                needed().size(),
                tried,
                Phrases.count(
                    took.multipliedBy(needed().size()).dividedBy(tried).toMinutes() + 1,
                    "minute")));
  }

  /**
   * Returns whether it cannot be a pass: a main fault has no result, a cell is unclear, or the
   * tests notice the loss of no service.
   */
  boolean isDoubtful() {
    return missing() > 0
        || needed().stream()
            .anyMatch(each ->
                each.state() == State.NO_VERDICT
                    || (each.state() == State.NO_EFFECT && MAIN_FAULTS.contains(each.fault())))
        || count(State.UNCLEAR) + count(State.SUSPECTED) + count(State.COMMAND_IN_VAIN) > 0
        || (count(State.UNTESTED) > 0 && count(State.UNTESTED) == servers());
  }

  /**
   * Explains the cells that hold more than a time, and are not listed as failures, the worst first.
   */
  public List<String> remarks() {
    List<String> lines = new ArrayList<>();
    if (cells.stream().anyMatch(each -> !each.impacts().isEmpty())) {
      lines.add(
          "Each time is how long requests or the tests failed or hung, from the beginning of the fault. An outage or pause lasts 60 s plus one test run.");
    }
    cells.stream()
        .filter(each ->
            each.diagnoses().isEmpty()
                && each.state() != State.INVALID
                && (!each.detail().isEmpty()
                    || !List.of(State.RECOVERED, State.VALID, State.NO_EFFECT, State.NOT_TRIED)
                        .contains(each.state())))
        .sorted(Comparator.comparing(RecoveryCell::state).reversed())
        .collect(
            Collectors.groupingBy(
                RecoveryCell::words,
                LinkedHashMap::new,
                Collectors.mapping(
                    each -> each.service() + ", " + each.fault(), Collectors.joining("; "))))
        .forEach((words, places) -> lines.add(places + ": " + words));
    cells.stream()
        .flatMap(each -> each.caveats().stream())
        .distinct()
        .forEach(words -> lines.add("* " + words));
    untried().ifPresent(words -> lines.add(words + "."));
    return lines;
  }

  long suspected() {
    return count(State.SUSPECTED);
  }

  Optional<String> untried() {
    return Optional.of(count(State.NOT_TRIED))
        .filter(count -> count > 0)
        .map(count -> "%d of %d cells were not tried".formatted(count, cells.size()));
  }
}
