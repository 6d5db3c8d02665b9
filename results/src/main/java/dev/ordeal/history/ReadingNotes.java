package dev.ordeal.history;

import dev.ordeal.history.text.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Collects what a user should know about a file that could be read all the same. */
final class ReadingNotes {
  private final String file;
  private final List<String> notes = new ArrayList<>();
  private final List<Supplier<String>> last = new ArrayList<>();
  private final UnreadFields fields = new UnreadFields();
  private boolean lastLineDropped;

  ReadingNotes(String file) {
    this.file = file;
  }

  void add(long line, String note) {
    notes.add(file + ":" + line + ": " + Limits.shortened(note));
  }

  UnreadFields fields() {
    return fields;
  }

  /** Adds a note whose text is only known at the end of the file. */
  void atEnd(Supplier<String> note) {
    last.add(note);
  }

  /** Notes that the last line is incomplete, as a process leaves it that is killed. */
  void dropLastLine(long line, String note) {
    lastLineDropped = true;
    add(line, note);
  }

  /** Notes at the end of the file whether it was truncated, unless the last line shows that. */
  void end(boolean truncated) {
    if (!fields.words().isEmpty()) {
      notes.add(file + ": " + fields.words());
    }
    last.forEach(note -> notes.add(file + ": " + note.get()));
    if (truncated && !lastLineDropped) {
      notes.add(file + ": the compressed file ends early; it was read as far as it goes");
    }
  }

  List<String> all() {
    return List.copyOf(notes);
  }
}
