package dev.ordeal.report.search;

import dev.ordeal.report.search.RecoveryCell.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The recovery of a stack, with a row for each service and a column for each fault.
 *
 * <p>This type is internal.
 */
public record RecoveryTable(List<RecoveryCell> cells) {
  public List<String> services() {
    return cells.stream().map(RecoveryCell::service).distinct().toList();
  }

  public List<String> faults() {
    return cells.stream().map(RecoveryCell::fault).distinct().toList();
  }

  /** Returns a cell; empty if that fault cannot hit that service. */
  public Optional<RecoveryCell> cell(String service, String fault) {
    return cells.stream()
        .filter(each -> each.service().equals(service) && each.fault().equals(fault))
        .findFirst();
  }

  /** Returns the table as text, the heading first. */
  public List<List<String>> rows() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(Tried.both(List.of("service"), faults()));
    for (String service : services()) {
      rows.add(
          Tried.both(
              List.of(service),
              faults().stream()
                  .map(fault -> cell(service, fault).map(RecoveryCell::text).orElse("-"))
                  .toList()));
    }
    return rows;
  }

  private long count(State state) {
    return cells.stream().filter(each -> each.state() == state).count();
  }

  /**
   * Returns whether it cannot be a pass: tests kept failing, or they notice the loss of no service.
   */
  boolean isDoubtful() {
    return count(State.UNCLEAR) > 0
        || (!cells.isEmpty() && count(State.UNTESTED) == services().size());
  }

  /** Explains the cells that hold neither a time nor "no effect", the worst first. */
  public List<String> remarks() {
    List<String> lines = new ArrayList<>();
    cells.stream()
        .filter(
            each ->
                !List.of(State.RECOVERED, State.NO_EFFECT, State.NOT_TRIED).contains(each.state()))
        .sorted(Comparator.comparing(RecoveryCell::state).reversed())
        .collect(
            Collectors.groupingBy(
                RecoveryCell::words,
                LinkedHashMap::new,
                Collectors.mapping(
                    each -> each.service() + ", " + each.fault(), Collectors.joining("; "))))
        .forEach((words, places) -> lines.add(places + ": " + words));
    untried().ifPresent(words -> lines.add(words + "."));
    return lines;
  }

  Optional<String> untried() {
    return Optional.of(count(State.NOT_TRIED))
        .filter(count -> count > 0)
        .map(count -> "%d of %d cells were not tried".formatted(count, cells.size()));
  }
}
