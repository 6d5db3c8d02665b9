package dev.ordeal.history;

import dev.ordeal.history.edn.EdnReader;
import dev.ordeal.history.edn.EdnSyntaxException;
import dev.ordeal.history.text.TextFile;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/**
 * Parses operations that are EDN maps, one after the other or in one list or vector: the histories
 * of Jepsen and Knossos, Porcupine's key-value histories, and what {@link EdnHistoryWriter} writes.
 */
@SuppressWarnings("ReferenceEquality")
final class EdnParser implements EventParser {
  private final EdnReader edn;
  private final EdnOperation operation;
  private final ReadingNotes notes;
  private final ForeignEventConverter converter;
  private boolean begun;
  private boolean inList;
  private long line;

  /**
   * Parses with the options of a format.
   *
   * @param options what the file does not tell
   * @param keyRequired whether each operation has a {@code :key}
   */
  EdnParser(TextFile in, ReadOptions options, boolean keyRequired, ReadingNotes notes) {
    this.edn = new EdnReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    this.operation = new EdnOperation(keyRequired, notes.fields());
    this.notes = notes;
    this.converter = new ForeignEventConverter(options, notes);
  }

  @Override
  public Event next() throws IOException {
    long lastLine = line;
    try {
      Object form = form();
      line = edn.line();
      if (form != EdnReader.END) {
        return converter.event(operation.of(form), line);
      }
      if (inList && edn.next() != EdnReader.END) {
        line = edn.line();
        throw new IllegalArgumentException(
            "there is more after the list of operations; a file has one list, or none");
      }
      converter.end();
      return null;
    } catch (EdnSyntaxException e) {
      line = e.line();
      // In a list, what looks cut off may be a bracket that is missing long before the end.
      if (e.cutOff() && !inList && line > lastLine && converter.count() > 0) {
        notes.dropLastLine(line, "the last line was cut off and is left out");
        converter.end();
        return null;
      }
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private Object form() throws IOException {
    if (!begun) {
      begun = true;
      inList = edn.enter();
    }
    return edn.next();
  }

  /** Without processes and times, nothing says which transactions ran at the same time. */
  @Override
  public boolean timed() {
    return !operation.readsAnonymous();
  }

  @Override
  public boolean isFinal() {
    return operation.wasFinal();
  }

  @Override
  public long line() {
    return line;
  }
}
