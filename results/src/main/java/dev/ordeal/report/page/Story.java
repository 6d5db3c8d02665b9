package dev.ordeal.report.page;

import dev.ordeal.report.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What happened to the nodes of a failed trial: a lane for each node, and a row for each step. Time
 * runs downwards and is not to scale, so that no step is too short to be seen.
 *
 * @param earlier the rows long before the failure
 * @param rows those that lead to the failure, and end with it
 * @param later those after it
 */
record Story(List<String> nodes, List<Row> earlier, List<Row> rows, List<Row> later) {
  /** What a row shows. */
  enum Kind {
    FAULT('x'),
    HEAL('+'),
    LEADER('L'),
    OPERATIONS('o'),
    /** An operation that helps to prove the failure. */
    DECIDING('O'),
    SUSPECT('?'),
    FAILURE('!');

    private final char sign;

    Kind(char sign) {
      this.sign = sign;
    }

    /** Returns its CSS class. */
    String tone() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * One step.
   *
   * @param at the nodes that it concerns
   * @param note its role in the failure, in a few words; may be empty
   * @param lanes the state of each node after it
   */
  record Row(long nanos, Kind kind, List<String> at, String words, String note, List<Lane> lanes) {}

  List<Row> all() {
    return Stream.of(earlier, rows, later).flatMap(List::stream).toList();
  }

  /** Returns a shorter story, which begins just before the first row with a role in the failure. */
  Story brief() {
    int first = (int) rows.stream().takeWhile(row -> row.note().isEmpty()).count();
    return new Story(
        nodes, List.of(), rows.subList(Math.max(0, first - 2), rows.size()), List.of());
  }

  /** Returns the states that occur, for a legend. */
  List<Lane.State> states() {
    return lanes().map(Lane::state).distinct().sorted().toList();
  }

  boolean hasLeaders() {
    return lanes().anyMatch(Lane::leads);
  }

  private Stream<Lane> lanes() {
    return all().stream().flatMap(row -> row.lanes().stream());
  }

  /**
   * Draws the rows that lead to the failure with characters.
   *
   * @param edit changes the words of a row before they are truncated
   */
  List<String> text(int wordsMax, UnaryOperator<String> edit) {
    int width = nodes.stream().mapToInt(String::length).max().orElse(0) + 1;
    List<String> lines = new ArrayList<>();
    StringBuilder head = new StringBuilder(" ".repeat(11));
    nodes.forEach(node -> head.append(padded(node, width)));
    lines.add(head.toString().stripTrailing());
    for (Row row : rows) {
      StringBuilder line =
          new StringBuilder(String.format(Locale.ROOT, "%9s  ", Quantities.time(row.nanos())));
      for (int i = 0; i < nodes.size(); i++) {
        Lane lane = row.lanes().get(i);
        char state = lane.leads() && lane.state() == Lane.State.UP ? 'L' : lane.state().sign();
        line.append(
            padded("" + (row.at().contains(nodes.get(i)) ? row.kind().sign : state), width));
      }
      String words =
          (row.note().isEmpty() ? "" : "[" + row.note() + "] ") + edit.apply(row.words());
      lines.add(
          line
              + " "
              + (words.length() <= wordsMax ? words : words.substring(0, wordsMax - 1) + "…"));
    }
    List<String> legend = new ArrayList<>();
    for (Lane.State state : states()) {
      legend.add((state == Lane.State.DOWN ? "no line:" : state.sign()) + " " + state.words());
    }
    lines.add(" ".repeat(11) + String.join(", ", legend) + (hasLeaders() ? ", L leader" : ""));
    return lines;
  }

  private static String padded(String text, int width) {
    return text + " ".repeat(width - text.length());
  }
}
