package dev.ordeal.environments.simulated.jvm;

import java.util.ArrayList;
import java.util.List;

/** Splits the text of an argument file of {@code java}, or of a variable with options. */
final class ArgumentFile {
  private final String text;
  private int at;

  private ArgumentFile(String text) {
    this.text = text;
  }

  /** Returns the words: quotes hold them together, and {@code #} begins a comment. */
  static List<String> words(String text) {
    return new ArgumentFile(text).words();
  }

  private List<String> words() {
    List<String> words = new ArrayList<>();
    while (at < text.length()) {
      if (text.charAt(at) == '#') {
        int end = text.indexOf('\n', at);
        at = end < 0 ? text.length() : end;
      } else if (Character.isWhitespace(text.charAt(at))) {
        at++;
      } else {
        words.add(word());
      }
    }
    return words;
  }

  private String word() {
    StringBuilder word = new StringBuilder();
    while (at < text.length() && !Character.isWhitespace(text.charAt(at))) {
      char next = text.charAt(at++);
      if (next == '"' || next == '\'') {
        quoted(next, word);
      } else {
        word.append(next);
      }
    }
    return word.toString();
  }

  private void quoted(char quote, StringBuilder word) {
    while (at < text.length() && text.charAt(at) != '\n') {
      char next = text.charAt(at++);
      if (next == quote) {
        return;
      }
      if (next == '\\' && at < text.length()) {
        escaped(text.charAt(at++), word);
      } else {
        word.append(next);
      }
    }
  }

  private void escaped(char letter, StringBuilder word) {
    if (letter == '\n' || letter == '\r') {
      while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
        at++;
      }
    } else {
      int known = "nrtf".indexOf(letter);
      word.append(known < 0 ? letter : "\n\r\t\f".charAt(known));
    }
  }
}
