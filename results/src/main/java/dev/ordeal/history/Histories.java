package dev.ordeal.history;

import dev.ordeal.history.text.TextException;
import dev.ordeal.history.text.TextFile;
import dev.ordeal.history.version.StoredFormat;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.function.BooleanSupplier;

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
    return open(new Source(file, () -> false), options, options.changesEvents());
  }

  /** A file that may be opened several times, within one time limit. */
  private record Source(Path file, BooleanSupplier timeIsUp) {
    TextFile open() throws IOException {
      if (Files.readAttributes(file, BasicFileAttributes.class).isOther()) {
        throw new IOException("it is a pipe or a device; save the history to a file first");
      }
      return TextFile.open(file, timeIsUp);
    }
  }

  private static HistoryReader open(Source source, ReadOptions options, boolean anyJson)
      throws IOException {
    StoredFormat.checkHistory(source.file());
    try {
      return open(source, source.open(), options, anyJson);
    } catch (TextException e) {
      throw new MalformedHistoryException(source.file().toString(), e.line(), e.problem());
    }
  }

  private static HistoryReader open(
      Source source, TextFile bytes, ReadOptions options, boolean anyJson) throws IOException {
    Path file = source.file();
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
              ? records(source, bytes, format, options, notes)
              : parser(bytes, format, options, notes);
      return new HistoryReader(
          file.toString(), bytes, isOfOwnRun(file) ? parser : new JepsenForms(parser), notes);
    } catch (IOException | RuntimeException e) {
      bytes.close();
      throw e;
    }
  }

  private static EventParser parser(
      TextFile bytes, HistoryFormat format, ReadOptions options, ReadingNotes notes) {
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
      Source source, TextFile bytes, HistoryFormat format, ReadOptions options, ReadingNotes notes)
      throws IOException {
    try (TextFile again = source.open()) {
      Records ahead = records(again, format, new ReadingNotes(""));
      TimeScale times = TimeScale.of(ahead, options.timeUnit());
      return new RecordParser(records(bytes, format, notes), times, options, notes);
    }
  }

  private static Records records(TextFile bytes, HistoryFormat format, ReadingNotes notes)
      throws IOException {
    return format == HistoryFormat.CSV
        ? new CsvRecords(bytes, notes)
        : new JsonRecords(bytes, notes);
  }

  /**
   * Reads a whole history. What the options leave open is detected from its content, with a note.
   *
   * @throws MalformedHistoryException if it is broken
   */
  public static History read(Path file, ReadOptions options) throws IOException {
    return read(new Source(file, () -> false), options);
  }

  /**
   * Reads a whole history as {@link #read(Path, ReadOptions)} does, within a time limit.
   *
   * @throws java.io.InterruptedIOException if the time is up before the file is read
   */
  public static History read(Path file, ReadOptions options, Duration limit) throws IOException {
    long begun = System.nanoTime();
    return read(
        new Source(file, () -> Duration.ofNanos(System.nanoTime() - begun).compareTo(limit) > 0),
        options);
  }

  private static History read(Source source, ReadOptions options) throws IOException {
    History history = readAsTold(source, options);
    if (options.keyed() == null && KeysInValues.areEvident(history)) {
      return KeysInValues.noted(source.file(), readAsTold(source, options.withKeyed(true)));
    }
    return history;
  }

  private static History readAsTold(Source source, ReadOptions options) throws IOException {
    try (HistoryReader reader = open(source, options, options.changesEvents())) {
      return reader.readAll();
    } catch (MalformedHistoryException strict) {
      // In a run of our own, a malformed line means that something was lost.
      if (isOfOwnRun(source.file()) || options.changesEvents() || !isJson(source, options)) {
        throw strict;
      }
      return readAnyJson(source, options, strict);
    }
  }

  /** Returns whether a history is that of a run of Ordeal, not of another tool. */
  public static boolean isOfOwnRun(Path file) {
    return Files.exists(file.toAbsolutePath().resolveSibling("trial.json"));
  }

  private static boolean isJson(Source source, ReadOptions options) throws IOException {
    if (options.format() != null) {
      return options.format() == HistoryFormat.JSONL;
    }
    try (TextFile bytes = source.open()) {
      return FormatDetection.of(bytes) == HistoryFormat.JSONL;
    } catch (TextException e) {
      return false;
    }
  }

  /** Reads JSON in any layout. */
  private static History readAnyJson(
      Source source, ReadOptions options, MalformedHistoryException strict) throws IOException {
    try (HistoryReader reader = open(source, options, true)) {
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
