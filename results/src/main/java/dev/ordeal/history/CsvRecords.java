package dev.ordeal.history;

import dev.ordeal.history.text.Limits;
import dev.ordeal.history.text.TextException;
import dev.ordeal.history.text.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the rows of a table as records. A cell is a JSON value, or else a string. */
final class CsvRecords implements Records {
  private static final String NEEDED =
      "a table needs the columns process, type and f, or start, end and f";

  /** How a spreadsheet saves a number of twelve digits or more. */
  private static final Pattern ROUNDED = Pattern.compile("-?\\d[.,]\\d{1,5}E\\+1[1-9]");

  private static final Pattern NUMBER = Pattern.compile("[\\s\"]*+-?\\d.*");

  private final TextFile text;
  private final ReadingNotes notes;
  private final JsonScanner json = new JsonScanner();
  private final char separator;
  private final CsvRows rows;
  private final List<String> header;

  /** The names of the columns, each with no value. */
  private final Map<String, Object> columns = new LinkedHashMap<>();

  private final Set<String> timeColumns = new HashSet<>();
  private final ThousandsPoints points = new ThousandsPoints();
  private CsvRows.Row ahead;
  private long line;
  private boolean rounded;

  CsvRecords(TextFile text, ReadingNotes notes) throws IOException {
    this.text = text;
    this.notes = notes;
    CsvHeader found =
        CsvHeader.find(text.head())
            .orElseThrow(() -> new TextException(1, "no row names the columns; " + NEEDED));
    separator = found.separator();
    rows = new CsvRows(text, found);
    CsvRows.Row first = rows.next();
    header = first.cells();
    line = first.line();
    nameColumns();
    noteLinesAbove(text.head().lines().limit(found.linesAbove()).toList());
    ahead = rows.next();
  }

  private void nameColumns() throws TextException {
    for (String cell : header) {
      String name = cell.isBlank() ? "column " + (columns.size() + 1) : cell.strip();
      if (columns.containsKey(name)) {
        throw new TextException(
            line, "the column \"" + name + "\" is there twice; each may be there once");
      }
      columns.put(name, null);
      if (TimeName.of(RecordFields.plain(name)) != null) {
        timeColumns.add(name);
      }
    }
    RecordFields names = new RecordFields(columns);
    if (!names.mayBeEvent()) {
      throw new TextException(
          line,
          "there is no column \"%s\" among %s; %s"
              .formatted(names.missing(), String.join(", ", columns.keySet()), NEEDED));
    }
  }

  private void noteLinesAbove(List<String> lines) throws TextException {
    int unread = 0;
    for (int i = 0; i < lines.size(); i++) {
      List<String> cells =
          Arrays.stream(CsvHeader.cells(lines.get(i), separator))
              .filter(cell -> !cell.isBlank())
              .toList();
      if (cells.size() > Math.max(2, header.size() / 2)
          && cells.stream().anyMatch(NUMBER.asMatchPredicate())) {
        throw new TextException(
            i + 1, "this row looks like data, but the header only follows in line " + line);
      }
      unread += cells.isEmpty() || lines.get(i).matches("\"?sep=.*") ? 0 : 1;
    }
    if (unread > 0) {
      notes.add(line, "the table begins here; the lines above it were not read");
    }
  }

  @Override
  public Map<String, Object> next() throws IOException {
    while (ahead != null) {
      List<String> cells = ahead.cells();
      line = ahead.line();
      ahead = rows.next();
      if (ahead == null && !text.endsWithLineBreak()) {
        if (cells.size() < header.size() || text.cutOff()) {
          notes.dropLastLine(line, "the last line was cut off and is left out");
          return null;
        }
        notes.add(line, "the last line has no end; it is taken to be whole");
      }
      // Tables that were joined repeat their header.
      if (!cells.equals(header)) {
        return record(cells);
      }
    }
    points.end();
    return null;
  }

  private Map<String, Object> record(List<String> cells) {
    int width = header.size();
    if (cells.size() == 1 || !cells.stream().skip(width).allMatch(String::isEmpty)) {
      throw new IllegalArgumentException(
          cells.size() == 1
              ? "\"" + cells.get(0) + "\" is no row of a table with " + width + " columns"
              : "the row has %s cells and the header %s; a cell with a '%s' inside must be in quotes"
                  .formatted(cells.size(), width, separator));
    }
    checkNoRowsWithin(cells);
    Map<String, Object> record = new LinkedHashMap<>();
    for (String name : columns.keySet()) {
      int column = record.size();
      if (column < cells.size() && timeColumns.contains(name)) {
        points.see(cells.get(column), line);
      }
      record.put(name, column < cells.size() ? value(cells.get(column)) : null);
    }
    return record;
  }

  /** Two stray quotes make one cell of all rows between them. */
  private void checkNoRowsWithin(List<String> cells) {
    for (String cell : cells) {
      long lines =
          cell.indexOf('\n') < 0 ? 1 : cell.lines().filter(each -> !each.isBlank()).count();
      if (lines > 1
          && cell.chars().filter(c -> c == separator).count() + cells.size() - 1
              == lines * (header.size() - 1)) {
        throw new IllegalArgumentException(
            "a quote in this row is only closed in a later one, so that rows would be lost; a"
                + " quote within a cell must be doubled");
      }
    }
  }

  private Object value(String cell) {
    return switch (cell) {
      case "", "nil", "None", "NULL", "NA", "\\N" -> null;
      case "True", "TRUE" -> true;
      case "False", "FALSE" -> false;
      default -> mayBeJson(cell) ? json(cell) : cell;
    };
  }

  private static boolean mayBeJson(String cell) {
    return switch (cell) {
      case "null", "true", "false" -> true;
      default -> "\"[{-0123456789".indexOf(cell.charAt(0)) >= 0 && !cell.endsWith(" ");
    };
  }

  private Object json(String cell) {
    if (!rounded && cell.indexOf('E') > 0 && ROUNDED.matcher(cell).matches()) {
      rounded = true;
      notes.add(line, cell + " looks rounded by a spreadsheet; numbers may have become equal");
    }
    byte[] bytes = cell.getBytes(StandardCharsets.UTF_8);
    json.open(bytes, 0, bytes.length);
    try {
      Object value = json.value(false);
      return json.atEnd() ? value : cell;
    } catch (Limits.Exceeded e) {
      throw e;
    } catch (IllegalArgumentException e) {
      return cell;
    }
  }

  @Override
  public long line() {
    return line;
  }
}
