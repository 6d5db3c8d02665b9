package dev.ordeal.environments.simulated.jvm;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.stream.Stream;

/**
 * Collects the kinds of messages that nodes have logged. They show which parts of a program were
 * reached, so explorations prefer trials with new ones.
 */
final class LogCoverage {
  private static final int KINDS_MAX = 1 << 16;

  /** A message is known by its first words; later ones are often names. */
  private static final int WORDS_MAX = 12;

  private static final String BLANKS = " \t\n\u000b\f\r";
  private static final String MARKS = "'.,:;()-";

  private final BitSet kinds = new BitSet();

  /** Adds the messages in a file, if it exists. */
  void add(Path log) throws IOException {
    if (!Files.exists(log)) {
      return;
    }
    // Programs may log in any encoding.
    try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
      lines.forEach(line -> kinds.set(Math.floorMod(kind(line).hashCode(), KINDS_MAX)));
    }
  }

  /** Returns a line without times, numbers and identifiers. */
  static String kind(String line) {
    StringBuilder kind = new StringBuilder();
    int words = 0;
    int begin = 0;
    boolean isWord = true;
    // By hand, since regular expressions took a tenth of a short trial.
    for (int i = 0; i <= line.length() && words < WORDS_MAX; i++) {
      char each = i < line.length() ? line.charAt(i) : ' ';
      if (each <= ' ' && BLANKS.indexOf(each) >= 0) {
        if (isWord && i > begin) {
          kind.append(line, begin, i).append(' ');
          words++;
        }
        begin = i + 1;
        isWord = true;
      } else if (isWord) {
        isWord = (each <= 'z' && Character.isLetter(each)) || MARKS.indexOf(each) >= 0;
      }
    }
    return kind.toString().strip();
  }

  /** Returns a number for each kind. */
  BitSet kinds() {
    return (BitSet) kinds.clone();
  }
}
