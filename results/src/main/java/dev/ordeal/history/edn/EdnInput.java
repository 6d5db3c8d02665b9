package dev.ordeal.history.edn;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.Arrays;

/** Hands out characters one by one, looks one ahead, and counts lines and the size of a form. */
final class EdnInput {
  static final int END = -1;

  private static final int KEYWORD_SLOTS = 1 << 8;

  private final Reader in;
  private final int mostCharacters;
  private final char[] buffer;

  /** The last keyword of each hash, with its letters: a history repeats a few in every line. */
  private final Spelled[] keywords;

  private int position;
  private int limit;
  private long line = 1;
  private long begunLine = 1;
  private int characters;

  private static final class Spelled {
    final char[] letters;
    final EdnKeyword keyword;

    Spelled(char[] letters) {
      this.letters = letters;
      keyword = new EdnKeyword(new String(letters));
    }

    boolean isAt(char[] text, int begin, int end) {
      if (end - begin != letters.length) {
        return false;
      }
      for (int i = 0; i < letters.length; i++) {
        if (letters[i] != text[begin + i]) {
          return false;
        }
      }
      return true;
    }
  }

  EdnInput(Reader in, int mostCharacters) {
    this.in = in;
    // One line of text is no reason for many kilobytes.
    buffer = new char[in instanceof StringReader ? 1 << 7 : 1 << 14];
    keywords = new Spelled[in instanceof StringReader ? 1 : KEYWORD_SLOTS];
    this.mostCharacters = mostCharacters;
  }

  /** Returns the next character without taking it, or {@link #END}. */
  int peek() throws IOException {
    return position < limit ? buffer[position] : refill();
  }

  private int refill() throws IOException {
    position = 0;
    limit = Math.max(0, in.read(buffer, 0, buffer.length));
    return limit == 0 ? END : buffer[0];
  }

  /** Takes the next character, or returns {@link #END}. */
  int take() throws IOException {
    int c = peek();
    if (c == END) {
      return END;
    }
    position++;
    if (c == '\n') {
      line++;
    }
    count(1);
    return c;
  }

  /** Takes all characters that follow and belong to a word; it may be none. */
  String takeWord() throws IOException {
    String word = takeBufferedWord();
    if (position < limit) {
      return word;
    }
    StringBuilder longer = new StringBuilder(word);
    while (EdnTokens.belongsToWord(peek())) {
      longer.append(takeBufferedWord());
    }
    return longer.toString();
  }

  /**
   * Takes the keyword whose colon comes next, if it ends within the buffer. Otherwise returns null.
   */
  EdnKeyword takeBufferedKeyword() throws EdnSyntaxException {
    int begin = position + 1;
    int end = begin;
    int hash = 0;
    while (end < limit && EdnTokens.belongsToWord(buffer[end])) {
      hash = 31 * hash + buffer[end++];
    }
    if (end == begin || end == limit) {
      return null;
    }
    takeUpTo(end);
    int slot = hash & (keywords.length - 1);
    if (keywords[slot] == null || !keywords[slot].isAt(buffer, begin, end)) {
      keywords[slot] = new Spelled(Arrays.copyOfRange(buffer, begin, end));
    }
    return keywords[slot].keyword;
  }

  /**
   * Takes a word of a few digits, if one comes next and ends within the buffer. Otherwise returns
   * null.
   */
  Long takeBufferedNumber() throws EdnSyntaxException {
    int most = Math.min(limit, position + EdnTokens.MOST_DIGITS);
    int end = position;
    long number = 0;
    while (end < most && buffer[end] >= '0' && buffer[end] <= '9') {
      number = 10 * number + (buffer[end++] - '0');
    }
    if (end == position || end == limit || EdnTokens.belongsToWord(buffer[end])) {
      return null;
    }
    takeUpTo(end);
    return number;
  }

  private String takeBufferedWord() throws EdnSyntaxException {
    int begin = position;
    int end = begin;
    while (end < limit && EdnTokens.belongsToWord(buffer[end])) {
      end++;
    }
    takeUpTo(end);
    return new String(buffer, begin, end - begin);
  }

  private void takeUpTo(int end) throws EdnSyntaxException {
    int taken = end - position;
    position = end;
    count(taken);
  }

  private void count(int taken) throws EdnSyntaxException {
    characters += taken;
    if (characters > mostCharacters) {
      throw new EdnSyntaxException(
          line,
          "a form is longer than "
              + mostCharacters
              + " characters; an operation is short, and a bracket may be missing before",
          false);
    }
  }

  /** Notes that the next form, one that is part of none, begins here. */
  void beginForm() {
    characters = 0;
    begunLine = line;
  }

  /** Returns the line on which that form began, from 1. */
  long begunLine() {
    return begunLine;
  }

  /** Says that the text ends within the form; it may be cut off if all of it is on one line. */
  EdnSyntaxException unfinished() {
    return new EdnSyntaxException(
        begunLine, "the form that begins here is never closed", line == begunLine);
  }

  /** Says what is wrong with a word; at the end of the text it may be cut off, as above. */
  EdnSyntaxException brokenWord(String problem) throws IOException {
    return new EdnSyntaxException(line, problem, peek() == END && line == begunLine);
  }

  /** Says what is wrong with a form that is whole. */
  EdnSyntaxException broken(String problem) {
    return new EdnSyntaxException(line, problem, false);
  }

  /** Returns the line of the next character, from 1. */
  long line() {
    return line;
  }
}
