package dev.ordeal.history;

import dev.ordeal.history.version.StoredFormat;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Opens histories of every format that Ordeal knows, gzipped or not. */
public final class Histories {
  private Histories() {}

  /**
   * Opens a history, to read it event by event in bounded memory.
   *
   * <p>Only {@link #read} detects keys in values, and reads JSON in other layouts than that of
   * {@code history.jsonl}.
   *
   * @throws MalformedHistoryException if the options do not go with the format
   */
  public static HistoryReader open(Path file, ReadOptions options) throws IOException {
    return open(file, options, options.changesEvents());
  }

  private static HistoryReader open(Path file, ReadOptions options, boolean anyJson)
      throws IOException {
    StoredFormat.checkHistory(file);
    HistoryBytes bytes = HistoryBytes.open(file);
    try {
      HistoryFormat format =
          options.format() == null ? FormatDetection.of(bytes) : options.format();
      ReadingNotes notes = new ReadingNotes(file.toString());
      boolean records = format == HistoryFormat.CSV || (format == HistoryFormat.JSONL && anyJson);
      if (options.timeUnit() != null && !records) {
        throw new MalformedHistoryException(
            file.toString(),
            1,
            "--time-unit is for JSON and CSV; " + format.word() + " has nanoseconds or no times");
      }
      EventParser parser =
          records
              ? records(file, bytes, format, options, notes)
              : parser(bytes, format, options, notes);
      return new HistoryReader(file.toString(), bytes, parser, notes);
    } catch (IOException | RuntimeException e) {
      bytes.close();
      throw e;
    }
  }

  private static EventParser parser(
      HistoryBytes bytes, HistoryFormat format, ReadOptions options, ReadingNotes notes) {
    return switch (format) {
      case JSONL -> new JsonlParser(bytes, notes);
      case EDN -> new EdnParser(bytes, options, false, notes);
      case PORCUPINE_KV -> new EdnParser(bytes, options, true, notes);
      case JEPSEN_LOG -> new JepsenLogParser(bytes, options, notes);
      case CSV -> throw new IllegalArgumentException("a table consists of records");
      case SESSIONS -> new SessionsParser(bytes, options);
    };
  }

  /** Reads a file of records twice: first for the unit of its times, then for its events. */
  private static EventParser records(
      Path file, HistoryBytes bytes, HistoryFormat format, ReadOptions options, ReadingNotes notes)
      throws IOException {
    try (HistoryBytes again = HistoryBytes.open(file)) {
      Records ahead = records(again, format, new ReadingNotes(file.toString()));
      TimeScale times = TimeScale.of(ahead, options.timeUnit());
      return new RecordParser(records(bytes, format, notes), times, options, notes);
    }
  }

  private static Records records(HistoryBytes bytes, HistoryFormat format, ReadingNotes notes)
      throws IOException {
    return format == HistoryFormat.CSV ? new CsvRecords(bytes) : new JsonRecords(bytes, notes);
  }

  /**
   * Reads a whole history. What the options leave open is detected from its content, with a note.
   *
   * @throws MalformedHistoryException if it is broken
   */
  public static History read(Path file, ReadOptions options) throws IOException {
    History history = readAsTold(file, options);
    if (options.keyed() == null && KeysInValues.areEvident(history)) {
      return KeysInValues.noted(file, readAsTold(file, options.withKeyed(true)));
    }
    return history;
  }

  private static History readAsTold(Path file, ReadOptions options) throws IOException {
    try (HistoryReader reader = open(file, options)) {
      return reader.readAll();
    } catch (MalformedHistoryException strict) {
      // In a run of our own, a malformed line means that something was lost.
      if (isOfOwnRun(file) || options.changesEvents() || !isJson(file, options)) {
        throw strict;
      }
      return readAnyJson(file, options, strict);
    }
  }

  /** Returns whether a history is that of a run of Ordeal, not of another tool. */
  public static boolean isOfOwnRun(Path file) {
    return Files.exists(file.toAbsolutePath().resolveSibling("trial.json"));
  }

  private static boolean isJson(Path file, ReadOptions options) throws IOException {
    if (options.format() != null) {
      return options.format() == HistoryFormat.JSONL;
    }
    try (HistoryBytes bytes = HistoryBytes.open(file)) {
      return FormatDetection.of(bytes) == HistoryFormat.JSONL;
    }
  }

  /** Reads JSON in any layout. */
  private static History readAnyJson(
      Path file, ReadOptions options, MalformedHistoryException strict) throws IOException {
    try (HistoryReader reader = open(file, options, true)) {
      return reader.readAll();
    } catch (MalformedHistoryException e) {
      // Both parsers report invalid JSON, but the message of the strict one is better.
      boolean same = e.line() <= strict.line() && e.getMessage().contains("invalid JSON");
      throw same ? strict : e;
    }
  }

  /**
   * Begins a new file of EDN; each event is on its way to the disk when its append returns.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the file is there: a history is never
   *     written over
   */
  public static HistoryWriter ednWriter(Path file) throws IOException {
    return new EdnHistoryWriter(create(file), false);
  }

  /**
   * Begins a new file of a format.
   *
   * @throws IllegalArgumentException if the format is only read
   * @throws java.nio.file.FileAlreadyExistsException if the file is there: a history is never
   *     written over
   */
  public static HistoryWriter writer(Path file, HistoryFormat format) throws IOException {
    return switch (format) {
      case JSONL -> JsonlHistory.writer(file);
      case EDN -> ednWriter(file);
      case PORCUPINE_KV -> new EdnHistoryWriter(create(file), true);
      case JEPSEN_LOG, CSV, SESSIONS ->
          throw new IllegalArgumentException(
              "the format "
                  + format.word()
                  + " is only read; jsonl, edn and porcupine-kv are written");
    };
  }

  /**
   * Writes a whole history into a new file, event by event.
   *
   * @throws IllegalArgumentException if the format is only read, or cannot tell an event
   * @throws java.nio.file.FileAlreadyExistsException if the file is there: a history is never
   *     written over
   */
  public static void write(History history, Path file, HistoryFormat format) throws IOException {
    try (HistoryWriter writer = writer(file, format)) {
      for (Event event : history.events()) {
        writer.append(event);
      }
    }
  }

  /** Creates a file that is not there yet. */
  static OutputStream create(Path file) throws IOException {
    Files.createFile(file);
    // Not Files.newOutputStream: an interrupt would close its channel and end the history early.
    return new FileOutputStream(file.toFile());
  }
}
