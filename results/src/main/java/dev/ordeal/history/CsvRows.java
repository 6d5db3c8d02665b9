package dev.ordeal.history;

import de.siegmar.fastcsv.reader.CsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import de.siegmar.fastcsv.reader.RecordType;
import dev.ordeal.history.text.Limits;
import dev.ordeal.history.text.TextException;
import dev.ordeal.history.text.TextFile;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Reads the rows of a table (RFC 4180) with FastCSV, from its header on, and skips empty ones. */
final class CsvRows extends CsvCallbackHandler<CsvRows.Row> {
  /**
   * A row that is not empty.
   *
   * @param line where it begins, from 1
   * @param cells without the blanks outside their quotes
   */
  record Row(long line, List<String> cells) {}

  private final TextFile text;
  private final Iterator<Row> rows;
  private long line;
  private List<String> cells = List.of();
  private boolean empty;

  CsvRows(TextFile text, CsvHeader header) {
    this.text = text;
    CsvReader<Row> reader =
        CsvReader.builder()
            .fieldSeparator(header.separator())
            .trimWhitespacesAroundQuotes(true)
            .allowUnclosedQuote(false)
            .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
            .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
            // The file's own limit comes first.
            .maxBufferSize(2 * Limits.RECORD_BYTES)
            .build(this, new InputStreamReader(text, StandardCharsets.UTF_8));
    reader.skipLines(header.linesAbove());
    rows = reader.iterator();
  }

  /** Returns the next row, or null after the last. */
  Row next() throws IOException {
    try {
      return rows.hasNext() ? rows.next() : null;
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } catch (CsvParseException e) {
      throw new TextException(
          line,
          e.getCause() instanceof IllegalArgumentException ours
              ? ours.getMessage()
              : "a quote in this row is not closed where its cell ends; a quote within a cell must"
                  + " be doubled");
    }
  }

  @Override
  protected void beginRecord(long startingLine) {
    line = startingLine;
    cells = new ArrayList<>(cells.size());
    empty = true;
    text.beginRecord(line);
  }

  @Override
  protected void addField(char[] characters, int from, int length, boolean quoted) {
    if (cells.size() == Limits.COLUMNS) {
      throw new IllegalArgumentException("the row has more than " + Limits.COLUMNS + " cells");
    }
    String cell = new String(characters, from, length);
    // Other programs would take the next rows for the rest of this cell.
    if (!quoted && cell.indexOf('"') >= 0 && cell.chars().filter(c -> c == '"').count() % 2 != 0) {
      throw new IllegalArgumentException(
          "the quote in the cell '"
              + cell
              + "' is never closed; put the cell in quotes, and double those within it");
    }
    empty &= cell.isBlank();
    cells.add(quoted ? cell : cell.strip());
  }

  @Override
  protected Row buildRecord() {
    return empty ? null : new Row(line, cells);
  }

  @Override
  protected RecordType getRecordType() {
    return RecordType.DATA;
  }

  @Override
  protected int getFieldCount() {
    return cells.size();
  }

  @Override
  protected void setComment(char[] characters, int from, int length) {
    throw new IllegalStateException("comments are turned off");
  }

  @Override
  protected void setEmpty() {
    empty = true;
  }
}
