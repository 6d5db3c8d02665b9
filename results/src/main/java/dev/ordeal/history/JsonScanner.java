package dev.ordeal.history;

import dev.ordeal.history.text.Limits;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Reads JSON (RFC 8259) from one line of UTF-8, piece by piece. Invalid JSON is an {@link
 * IllegalArgumentException} that names the column, in bytes from 1.
 */
final class JsonScanner {
  /** A whole number with this many digits fits into a long. */
  private static final int MAX_SAFE_DIGITS = 18;

  private static final int CACHE_SIZE = 1024;
  private static final int MAX_CACHED_LENGTH = 32;

  /** Shorter lists are parsed anew, because remembering them costs more than it saves. */
  private static final int LONG_LIST = 8;

  /** The scanner stops remembering lists if this many in a row do not continue the last one. */
  private static final byte MISSES_MAX = 8;

  private static final int CODE_DIGITS = 4;

  /** Recent short strings by the hash of their bytes, since most lines repeat the same words. */
  private final String[] cache = new String[CACHE_SIZE];

  /** The hash of the last short string. */
  private int word;

  /** What the current line is about; see {@link #about}. */
  private int subject;

  /** The last long list of numbers after each word. */
  private final GrowingList[] lists = new GrowingList[CACHE_SIZE];

  private final byte[] misses = new byte[CACHE_SIZE];
  private boolean growing;

  /** The elements of the lists that are open, those of an inner list after those of the outer. */
  private Object[] pending = new Object[32];

  private int elements;

  private byte[] bytes;
  private int begin;
  private int end;
  private int at;
  private boolean lenient;
  private boolean endsEarly;

  /** Moves to the beginning of another line. */
  void open(byte[] line, int from, int length) {
    bytes = line;
    begin = from;
    end = from + length;
    at = from;
    endsEarly = false;
    growing = false;
    elements = 0;
  }

  /**
   * Says what the lists in this line belong to. It does not matter for what is read, but lists of
   * the same subject grow and are then read faster.
   */
  void about(String name) {
    subject = name == null ? 0 : name.hashCode();
  }

  /** Consumes the mark if it comes next. */
  boolean take(char mark) {
    if (peek() != mark) {
      return false;
    }
    at++;
    return true;
  }

  /** Skips whitespace and returns the next byte, or 0 at the end of the line. */
  private int peek() {
    while (at < end && (bytes[at] == ' ' || bytes[at] == '\t' || bytes[at] == '\r')) {
      at++;
    }
    return at < end ? bytes[at] : 0;
  }

  private void expect(char mark) {
    if (!take(mark)) {
      throw expected("'" + mark + "'");
    }
  }

  /** Returns whether only whitespace is left. */
  boolean atEnd() {
    return peek() == 0 && at == end;
  }

  /** Returns whether the last error was that the line ends within a value. */
  boolean endsEarly() {
    return endsEarly;
  }

  /**
   * Consumes the name of an object's next field, with the colon behind it.
   *
   * @param first whether it is the first field of the object
   * @return null after the last field
   */
  String nextName(boolean first) {
    if (take('}')) {
      return null;
    }
    if (!first) {
      expect(',');
    }
    if (peek() != '"') {
      throw expected("a field name in quotes");
    }
    String name = string();
    expect(':');
    return name;
  }

  /**
   * Returns the next value in its {@linkplain JsonValue#canonical canonical} form.
   *
   * @param acceptAll whether to accept numbers that JSON has no place for, and objects that repeat
   *     a field
   */
  Object value(boolean acceptAll) {
    lenient = acceptAll;
    return value(0);
  }

  private Object value(int depth) {
    if (depth > Limits.DEPTH) {
      throw new Limits.Exceeded(Limits.TOO_DEEP);
    }
    return switch (peek()) {
      case '"' -> string();
      case '[' -> list(depth);
      case '{' -> object(depth);
      case 'n' -> literal("null", null);
      case 't' -> literal("true", true);
      case 'f' -> literal("false", false);
      case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' -> number();
      default -> throw expected("a value");
    };
  }

  private Object literal(String word, Object value) {
    for (int i = 0; i < word.length(); i++) {
      if (at == end || bytes[at] != word.charAt(i)) {
        throw expected("'" + word + "'");
      }
      at++;
    }
    return value;
  }

  private List<Object> list(int depth) {
    int from = at++;
    int slot = (word + subject) & lists.length - 1;
    boolean mayGrow = isDigit() && !lenient && !growing;
    GrowingList known = mayGrow ? lists[slot] : null;
    int common = known == null ? 0 : known.common(bytes, from, end);
    if (common > 0) {
      at = from + known.end(common);
      boolean ends = take(']');
      if (ends || common == known.size()) {
        misses[slot] = 0;
        return ends ? known.first(common) : grown(known, from, depth);
      }
      at = from + 1;
    }
    int first = elements;
    while (!take(']')) {
      if (elements > first) {
        expect(',');
      }
      Object element = value(depth + 1);
      if (elements == pending.length) {
        pending = Arrays.copyOf(pending, 2 * elements);
      }
      pending[elements++] = element;
    }
    int last = elements;
    elements = first;
    if (mayGrow && last - first >= LONG_LIST && misses[slot] < MISSES_MAX) {
      misses[slot]++;
      at = from + 1;
      lists[slot] = new GrowingList();
      return grown(lists[slot], from, depth);
    }
    return new ValueList(Arrays.copyOfRange(pending, first, last));
  }

  /** Reads the elements that a list has more than before. Lists within it are read as they are. */
  private List<Object> grown(GrowingList list, int from, int depth) {
    growing = true;
    while (!take(']')) {
      if (list.size() > 0) {
        expect(',');
      }
      Object element = value(depth + 1);
      list.add(element, bytes, from, at - from);
    }
    growing = false;
    return list.first(list.size());
  }

  private Map<String, Object> object(int depth) {
    at++;
    Map<String, Object> fields = new LinkedHashMap<>();
    for (String name = nextName(true); name != null; name = nextName(false)) {
      if (!lenient && fields.containsKey(name)) {
        throw new IllegalArgumentException(
            "\"" + name + "\" is there twice in an object; each field may be there once");
      }
      fields.put(name, value(depth + 1));
    }
    return new ValueFields(fields);
  }

  private Object number() {
    int from = at;
    boolean negative = take('-');
    int firstDigit = at;
    long magnitude = 0;
    for (; isDigit(); at++) {
      magnitude = 10 * magnitude + bytes[at] - '0';
    }
    int digits = at - firstDigit;
    if (digits == 0) {
      throw expected("a digit");
    }
    if (digits > 1 && bytes[firstDigit] == '0') {
      throw invalid("a number has a leading zero");
    }
    if (at < end && (bytes[at] == '.' || isExponent())) {
      return fraction(from);
    }
    if (digits <= MAX_SAFE_DIGITS) {
      return negative ? -magnitude : magnitude;
    }
    BigInteger number = new BigInteger(digits(from));
    return JsonValue.canonical(number);
  }

  private boolean isDigit() {
    return at < end && bytes[at] >= '0' && bytes[at] <= '9';
  }

  private boolean isExponent() {
    return at < end && (bytes[at] == 'e' || bytes[at] == 'E');
  }

  private Object fraction(int from) {
    if (take('.')) {
      skipDigits();
    }
    if (isExponent()) {
      at++;
      at += at < end && (bytes[at] == '+' || bytes[at] == '-') ? 1 : 0;
      skipDigits();
    }
    Double number = Double.valueOf(digits(from));
    return lenient ? number : JsonValue.canonical(number);
  }

  private void skipDigits() {
    if (!isDigit()) {
      throw expected("a digit");
    }
    while (isDigit()) {
      at++;
    }
  }

  private String digits(int from) {
    if (at - from > Limits.DIGITS) {
      throw new Limits.Exceeded(Limits.TOO_MANY_DIGITS);
    }
    return new String(bytes, from, at - from, StandardCharsets.US_ASCII);
  }

  private String string() {
    at++;
    int from = at;
    boolean escaped = false;
    boolean ascii = true;
    int hash = 0;
    while (at < end && bytes[at] != '"') {
      byte each = bytes[at];
      if (each >= 0 && each < ' ') {
        throw invalid(
            String.format(Locale.ROOT, "a string has a control character; write \\u%04x", each));
      }
      if (each == '\\') {
        escaped = true;
        at++;
      }
      ascii &= each > 0;
      hash = 31 * hash + each;
      at++;
    }
    if (at >= end) {
      at = end;
      throw expected("the closing quote of a string");
    }
    int length = at - from;
    at++;
    if (escaped || !ascii || length > MAX_CACHED_LENGTH) {
      String text = utf8(from, length);
      return escaped ? unescaped(text) : text;
    }
    return cached(from, length, hash);
  }

  private String cached(int from, int length, int hash) {
    int slot = (hash ^ hash >>> Short.SIZE) & CACHE_SIZE - 1;
    String text = cache[slot];
    if (text == null || !matches(text, from, length)) {
      text = new String(bytes, from, length, StandardCharsets.US_ASCII);
      cache[slot] = text;
    }
    word = hash;
    return text;
  }

  private boolean matches(String word, int from, int length) {
    if (word.length() != length) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      if (word.charAt(i) != bytes[from + i]) {
        return false;
      }
    }
    return true;
  }

  private String utf8(int from, int length) {
    try {
      ByteBuffer encoded = ByteBuffer.wrap(bytes, from, length);
      return StandardCharsets.UTF_8.newDecoder().decode(encoded).toString();
    } catch (CharacterCodingException e) {
      at = from;
      throw invalid("the string that begins here is not UTF-8");
    }
  }

  private String unescaped(String text) {
    StringBuilder plain = new StringBuilder(text.length());
    int from = 0;
    for (int i = text.indexOf('\\'); i >= 0; i = text.indexOf('\\', from)) {
      plain.append(text, from, i);
      from = i + 2;
      char escape = text.charAt(i + 1);
      switch (escape) {
        case '"', '\\', '/' -> plain.append(escape);
        case 'b' -> plain.append('\b');
        case 'f' -> plain.append('\f');
        case 'n' -> plain.append('\n');
        case 'r' -> plain.append('\r');
        case 't' -> plain.append('\t');
        case 'u' -> {
          plain.append(code(text, from));
          from += CODE_DIGITS;
        }
        default -> throw invalid("a string has the escape \\" + escape);
      }
    }
    return plain.append(text, from, text.length()).toString();
  }

  private char code(String text, int from) {
    int code = 0;
    for (int i = from; i < from + CODE_DIGITS; i++) {
      int digit = i < text.length() ? Character.digit(text.charAt(i), 16) : -1;
      if (digit < 0) {
        throw invalid("a string has \\u without four hexadecimal digits");
      }
      code = 16 * code + digit;
    }
    return (char) code;
  }

  private IllegalArgumentException expected(String what) {
    endsEarly = at == end;
    return invalid(
        "expected " + what + (endsEarly ? " before the line ends" : ", found " + found()));
  }

  private String found() {
    String rest = new String(bytes, at, Math.min(end - at, Integer.BYTES), StandardCharsets.UTF_8);
    return "'" + rest.substring(0, rest.offsetByCodePoints(0, 1)) + "'";
  }

  private IllegalArgumentException invalid(String problem) {
    return new IllegalArgumentException(
        "invalid JSON at column " + (at - begin + 1) + ": " + problem);
  }
}
