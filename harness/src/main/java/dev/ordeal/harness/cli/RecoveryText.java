package dev.ordeal.harness.cli;

import dev.ordeal.recovery.table.TableProgress;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.RecoveryTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lays out a recovery table and the failures of a stack for a terminal or a log. */
final class RecoveryText {
  private static final int WIDTH = 100;
  private static final int GAP = 2;

  private RecoveryText() {}

  /** Returns the columns that were tried. Those that do not fit begin another table below. */
  static List<String> table(RecoveryTable table, Terminal terminal) {
    return grid(table, table.faults(), RecoveryCell::text, terminal);
  }

  /** Returns all columns of a table that is being filled, so that its cells keep their places. */
  static List<String> filling(
      RecoveryTable table, Set<TableProgress.Running> running, Terminal terminal) {
    return grid(
        table,
        table.cells().stream().map(RecoveryCell::fault).distinct().toList(),
        cell -> {
          if (cell.state() != RecoveryCell.State.NOT_TRIED) {
            return cell.text();
          }
          return running.contains(new TableProgress.Running(cell.service(), cell.fault()))
              ? "running"
              : ".";
        },
        terminal);
  }

  private static List<String> grid(
      RecoveryTable table,
      List<String> faults,
      Function<RecoveryCell, String> words,
      Terminal terminal) {
    int most = terminal.columns() > 0 ? Math.min(WIDTH, terminal.columns()) : WIDTH;
    List<List<String>> rows = table.rows(faults, words);
    List<Integer> widths =
        IntStream.range(0, rows.get(0).size())
            .mapToObj(column ->
                GAP + rows.stream().mapToInt(row -> row.get(column).length()).max().orElseThrow())
            .toList();
    List<String> lines = new ArrayList<>();
    for (int from = 1; from < widths.size(); ) {
      int to = from + 1;
      for (int width = widths.get(0) + widths.get(from);
          to < widths.size() && width + widths.get(to) - GAP <= most;
          to++) {
        width += widths.get(to);
      }
      lines.add("");
      for (int row = 0; row < rows.size(); row++) {
        List<String> texts = rows.get(row);
        StringBuilder line = new StringBuilder(padded(texts.get(0), widths.get(0)));
        for (int column = from; column < to; column++) {
          String text = texts.get(column);
          Optional<RecoveryCell> cell =
              row == 0 ? Optional.empty() : table.cell(texts.get(0), rows.get(0).get(column));
          line.append(cell.map(each -> coloured(each, text, terminal)).orElse(text))
              .append(" ".repeat(widths.get(column) - text.length()));
        }
        lines.add(line.toString().stripTrailing());
      }
      from = to;
    }
    return lines;
  }

  private static String padded(String text, int width) {
    return text + " ".repeat(width - text.length());
  }

  private static String coloured(RecoveryCell cell, String text, Terminal terminal) {
    return switch (cell.state()) {
      case RECOVERED, VALID -> terminal.green(text);
      case NOT_TRIED, NO_EFFECT -> text;
      default -> cell.state().isFailure() ? terminal.red(text) : terminal.yellow(text);
    };
  }

  /**
   * Returns a failure with the first and last line of each label, and then these paths and
   * commands, which are not wrapped.
   */
  static List<String> failure(Diagnosis diagnosis, List<Diagnosis.Line> paths, Terminal terminal) {
    return finding(Kind.FAILED, diagnosis, paths, terminal);
  }

  /** Returns a warning in the same form. */
  static List<String> warning(Diagnosis diagnosis, List<Diagnosis.Line> paths, Terminal terminal) {
    return finding(Kind.WARNING, diagnosis, paths, terminal);
  }

  /** Returns a failure that is understood, but not yet confirmed, in the same form. */
  static List<String> suspicion(Diagnosis diagnosis, Terminal terminal) {
    String state = "it has failed twice; the long wait still runs, to see whether it heals";
    if (!diagnosis.overlaps().isEmpty()) {
      state = "it has shown twice, and a fresh copy is still to confirm it";
    } else if (!diagnosis.writes().isEmpty()) {
      state = "it has shown once, and a fresh copy is still to confirm it";
    } else if (diagnosis.symptom().isHarm()) {
      state = "it has shown twice, and its control still runs";
    }
    return suspicion(diagnosis, state, terminal);
  }

  private static List<String> suspicion(Diagnosis diagnosis, String state, Terminal terminal) {
    return finding(
        Kind.SUSPECTED, diagnosis.with(new Diagnosis.Line("so far", state)), List.of(), terminal);
  }

  /** Returns such a failure of a search that was stopped. */
  static List<String> unconfirmed(Diagnosis diagnosis, Terminal terminal) {
    return suspicion(diagnosis, "the search was stopped before it was confirmed", terminal);
  }

  /** What a finding is. */
  enum Kind {
    FAILED,
    SUSPECTED,
    WARNING;

    String heading(String title, Terminal terminal) {
      return (this == FAILED ? terminal.red(name()) : terminal.yellow(name())) + "  " + title;
    }
  }

  private static List<String> finding(
      Kind kind, Diagnosis diagnosis, List<Diagnosis.Line> paths, Terminal terminal) {
    int indent =
        GAP
            + Stream.concat(diagnosis.lines().stream(), paths.stream())
                .mapToInt(line -> GAP + line.label().length())
                .max()
                .orElse(0);
    int titleIndent = kind.name().length() + GAP;
    String title = wrapped(" ".repeat(titleIndent) + diagnosis.title(), titleIndent, terminal);
    List<String> lines = new ArrayList<>(List.of("", kind.heading(title.stripLeading(), terminal)));
    diagnosis.lines().stream()
        .collect(
            Collectors.groupingBy(Diagnosis.Line::label, LinkedHashMap::new, Collectors.toList()))
        .forEach((label, same) ->
            Stream.of(same.get(0), same.get(same.size() - 1))
                .distinct()
                .forEach(line ->
                    lines.add(
                        wrapped(padded("  " + label, indent) + line.text(), indent, terminal))));
    paths.forEach(line -> lines.add(padded("  " + line.label(), indent) + line.text()));
    return lines;
  }

  private static String wrapped(String line, int indent, Terminal terminal) {
    return terminal.columns() < 2 * indent
        ? line
        : Layout.wrapped(line, terminal.columns(), indent);
  }
}
