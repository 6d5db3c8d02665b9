package dev.ordeal.harness.cli;

import java.io.IOException;
import java.io.Writer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes control characters as escapes, in the form of JSON. Keys, values and file names come from
 * others, and must not move the cursor or colour a word. Only line feeds, tabs and what {@link
 * Terminal#own} has marked pass.
 */
final class TextOnly extends Writer {
  /** Control characters, and those of Unicode that break lines or reverse the text. */
  private static final String CONTROL = "[\\p{Cc}\\u2028-\\u202e\\u2066-\\u2069&&[^\\n\\t]]";

  private final Writer out;
  private final Pattern special;

  /** Lets the character pass that follows the mark, which a single write must include. */
  TextOnly(Writer out, String mark) {
    this.out = out;
    this.special = Pattern.compile(Pattern.quote(mark) + "(?s:(.))|" + CONTROL);
  }

  @Override
  public void write(char[] text, int offset, int length) throws IOException {
    out.write(special.matcher(new String(text, offset, length)).replaceAll(TextOnly::shown));
  }

  private static String shown(MatchResult found) {
    return Matcher.quoteReplacement(
        found.group(1) == null
            ? "\\u%04x".formatted((int) found.group().charAt(0))
            : found.group(1));
  }

  @Override
  public void flush() throws IOException {
    out.flush();
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
