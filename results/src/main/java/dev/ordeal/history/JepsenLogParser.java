package dev.ordeal.history;

import dev.ordeal.history.edn.EdnKeyword;
import dev.ordeal.history.edn.EdnReader;
import dev.ordeal.history.edn.EdnSyntaxException;
import dev.ordeal.history.edn.EdnText;
import dev.ordeal.history.text.TextException;
import dev.ordeal.history.text.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses the log of an old Jepsen test, or its {@code history.txt}. An operation is EDN: process,
 * type, function, value and sometimes an error, which may be a sentence, after {@code jepsen.util
 * -} or alone on a line. Other lines are skipped, unless they look like operations.
 */
@SuppressWarnings("ReferenceEquality")
final class JepsenLogParser implements EventParser {
  private static final byte[] LOGGER = ascii("jepsen.util");
  private static final byte[] NEMESIS = ascii(":nemesis");
  private static final byte[] NIL = ascii("nil");
  private static final byte ESCAPE = 0x1b;
  private static final int MAX_FORMS = 5;

  /** A whole number with this many digits fits into a long. */
  private static final int MAX_SAFE_DIGITS = 18;

  /** Stands for a form that is left to the EDN reader. */
  private static final Object COMPLEX = new Object();

  private final ByteLines lines;
  private final ReadingNotes notes;
  private final ForeignEventConverter converter;
  private final JepsenLogLines others = new JepsenLogLines();
  private long line;
  private byte[] bytes;
  private int at;
  private int end;

  JepsenLogParser(TextFile in, ReadOptions options, ReadingNotes notes) {
    this.lines = new ByteLines(in);
    this.notes = notes;
    this.converter = new ForeignEventConverter(options, notes);
  }

  private static byte[] ascii(String word) {
    return word.getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  public Event next() throws IOException {
    while (lines.next()) {
      line = lines.number();
      bytes = lines.bytes();
      at = lines.begin();
      end = at + lines.length();
      removeColours();
      int begin = at;
      if (!findOperation()) {
        others.skip(new String(bytes, begin, end - begin, StandardCharsets.UTF_8), line);
        continue;
      }
      ForeignEvent event = operation();
      if (event != null) {
        return converter.event(event, line);
      }
    }
    if (converter.count() == 0 && line > 0) {
      throw new TextException(others.blamed(line), others.problem());
    }
    converter.end();
    return null;
  }

  private void removeColours() {
    for (int i = at; i < end; i++) {
      if (bytes[i] == ESCAPE) {
        String coloured = new String(bytes, at, end - at, StandardCharsets.UTF_8);
        bytes = JepsenLogLines.withoutColours(coloured).getBytes(StandardCharsets.UTF_8);
        at = 0;
        end = bytes.length;
        return;
      }
    }
  }

  @Override
  public long line() {
    return line;
  }

  /** Moves to the operation on this line; returns false if the line has none. */
  private boolean findOperation() {
    int begin = at;
    for (int from = begin; from < end; from++) {
      at = from;
      if (bytes[from] == LOGGER[0] && take(LOGGER)) {
        skipBlanks();
        at++;
        boolean separated = at < end && (bytes[at - 1] == '-' || bytes[at - 1] == ':');
        if (separated && skipBlanks() && startsWithProcess()) {
          return true;
        }
      }
    }
    at = begin;
    return startsWithProcess() && hasType();
  }

  /** Returns whether a process and a keyword come next; stays where it is. */
  private boolean startsWithProcess() {
    int begin = at;
    boolean process = take(NEMESIS) || skipDigits();
    boolean keyword = process && skipBlanks() && at < end && bytes[at] == ':';
    at = begin;
    return keyword;
  }

  /** Returns whether the second form is a type. */
  private boolean hasType() {
    int begin = at;
    boolean type = false;
    if (take(NEMESIS) || skipDigits()) {
      skipBlanks();
      at++;
      int from = at;
      skipName();
      for (EventType each : EventType.values()) {
        type |= isBlank() && each.word().equals(text(from));
      }
    }
    at = begin;
    return type;
  }

  /** Returns the operation here, or null if the file ends within it. */
  private ForeignEvent operation() throws IOException {
    int begin = at;
    try {
      ForeignEvent event = event(forms());
      if (!lines.terminated()) {
        notes.add(line, "the last line has no end; it is taken to be whole");
      }
      return event;
    } catch (EdnSyntaxException | IllegalArgumentException e) {
      boolean whole = e instanceof EdnSyntaxException syntax && !syntax.cutOff();
      if (!lines.terminated() && !whole) {
        notes.add(line, "the last line was cut off and is left out");
        return null;
      }
      List<Object> failure =
          LoggedFailure.forms(new String(bytes, begin, end - begin, StandardCharsets.UTF_8));
      if (failure == null) {
        throw new IllegalArgumentException(e.getMessage(), e);
      }
      return event(failure);
    }
  }

  /**
   * Returns the EDN forms up to the end of the line. Nearly all of them are simple, and reading
   * these here takes a quarter off the time that a check of many small logs needs.
   */
  private List<Object> forms() throws IOException {
    List<Object> forms = new ArrayList<>(MAX_FORMS);
    while (at < end) {
      int begin = at;
      Object form = simpleForm();
      if (form == COMPLEX || !(at == end || isBlank())) {
        String rest = new String(bytes, begin, end - begin, StandardCharsets.UTF_8);
        EdnReader edn = new EdnReader(new StringReader(rest));
        for (form = edn.next(); form != EdnReader.END; form = edn.next()) {
          forms.add(form);
        }
        return forms;
      }
      forms.add(form);
      skipBlanks();
    }
    return forms;
  }

  /** Returns the nil, whole number, keyword or vector of these that comes next, or COMPLEX. */
  private Object simpleForm() {
    if (at == end) {
      return COMPLEX;
    }
    if (bytes[at] == '[') {
      return simpleVector();
    }
    int begin = at;
    Object form = COMPLEX;
    if (take(NIL)) {
      form = null;
    } else if (bytes[at] == ':') {
      at++;
      form = skipName() ? new EdnKeyword(text(begin + 1)) : COMPLEX;
    } else {
      form = simpleNumber();
    }
    return at == end || isBlank() || bytes[at] == ']' ? form : COMPLEX;
  }

  private Object simpleNumber() {
    boolean negative = bytes[at] == '-';
    at += negative ? 1 : 0;
    int begin = at;
    long magnitude = 0;
    for (; isDigit(); at++) {
      magnitude = 10 * magnitude + bytes[at] - '0';
    }
    int digits = at - begin;
    if (digits == 0 || digits > MAX_SAFE_DIGITS) {
      return COMPLEX;
    }
    return negative ? -magnitude : magnitude;
  }

  private Object simpleVector() {
    at++;
    List<Object> elements = new ArrayList<>();
    skipBlanks();
    while (at < end && bytes[at] != ']') {
      Object element = bytes[at] == '[' ? COMPLEX : simpleForm();
      if (element == COMPLEX) {
        return COMPLEX;
      }
      elements.add(element);
      skipBlanks();
    }
    at++;
    return at <= end ? elements : COMPLEX;
  }

  private boolean take(byte[] word) {
    if (end - at < word.length) {
      return false;
    }
    for (int i = 0; i < word.length; i++) {
      if (bytes[at + i] != word[i]) {
        return false;
      }
    }
    at += word.length;
    return true;
  }

  private boolean isBlank() {
    return at < end && (bytes[at] == ' ' || (bytes[at] >= '\t' && bytes[at] <= '\r'));
  }

  private boolean skipBlanks() {
    int begin = at;
    while (isBlank()) {
      at++;
    }
    return at > begin;
  }

  private boolean isDigit() {
    return at < end && bytes[at] >= '0' && bytes[at] <= '9';
  }

  private boolean skipDigits() {
    int begin = at;
    while (isDigit()) {
      at++;
    }
    return at > begin;
  }

  private boolean skipName() {
    int begin = at;
    while (at < end && (bytes[at] == '-' || (bytes[at] >= 'a' && bytes[at] <= 'z'))) {
      at++;
    }
    return at > begin;
  }

  private String text(int from) {
    return new String(bytes, from, at - from, StandardCharsets.US_ASCII);
  }

  private static ForeignEvent event(List<Object> forms) {
    if (forms.size() < MAX_FORMS - 1 || forms.size() > MAX_FORMS) {
      throw new IllegalArgumentException(
          "the operation has "
              + forms.size()
              + " parts; it must have process, type, f, value and maybe an error");
    }
    EventType type = EdnOperation.type(forms.get(1));
    if (!(forms.get(2) instanceof EdnKeyword f)) {
      throw new IllegalArgumentException(
          "f is " + EdnText.of(forms.get(2)) + "; it must be a keyword such as :read");
    }
    Object error = forms.size() == MAX_FORMS ? forms.get(MAX_FORMS - 1) : null;
    Object value = forms.get(MAX_FORMS - 2);
    boolean failed = type == EventType.FAIL || type == EventType.INFO;
    if (failed && error == null && value instanceof EdnKeyword) {
      // ":fail :read :timed-out": the reason is in the place of the value.
      error = value;
      value = null;
    }
    return new ForeignEvent(
        null,
        null,
        process(forms.get(0)),
        type,
        f.name(),
        null,
        EdnValues.json(value),
        null,
        error != null,
        error == null ? null : EdnValues.key(error));
  }

  private static int process(Object process) {
    if (process instanceof EdnKeyword) {
      return Event.NEMESIS;
    }
    if (process instanceof Long number && number <= Integer.MAX_VALUE) {
      return number.intValue();
    }
    throw new IllegalArgumentException(
        "the process is " + EdnText.of(process) + "; it must be below 2^31");
  }
}
