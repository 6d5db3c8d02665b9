package dev.ordeal.targetapi.request;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request or an answer in HTTP/1, as far as it has come. Its texts have a character for each
 * byte.
 *
 * @param headers by their names in lower case. Several cookies stand in one line each
 * @param body without the sizes of its chunks
 */
public record HttpMessage(
    String firstLine, Map<String, String> headers, String body, Framing framing) {
  /** What a message says of its own end. */
  public enum Framing {
    WHOLE,
    UNFINISHED,
    /** It states no length, so only the end of the connection ends it. */
    OPEN_ENDED
  }

  private static final int HEX = 16;
  private static final Pattern END_OF_HEAD = Pattern.compile("\\n\\r?\\n");

  /** Answers with a status of 1xx only precede the real one. */
  private static final Pattern INTERIM =
      Pattern.compile("(?s)(?:HTTP/1\\.1 10[023](?>.*?\\n\\r?\\n))*+");

  private static final Pattern STATUS = Pattern.compile("HTTP/1\\.\\d ([2-5]\\d\\d)");
  private static final Pattern CHUNK = Pattern.compile("\\s*+(\\p{XDigit}{1,7})[^\\n]*+\\n");

  /** Reads a request; empty until its headers are complete. */
  public static Optional<HttpMessage> request(String text) {
    return read(text, /* mayBeOpenEnded= */ false);
  }

  /** Reads an answer; empty if it is none, or until its headers are complete. */
  public static Optional<HttpMessage> answer(String text) {
    String rest = afterInterim(text);
    Matcher status = STATUS.matcher(rest);
    return status.lookingAt()
        ? read(rest, !status.group(1).equals("204") && !status.group(1).equals("304"))
        : Optional.empty();
  }

  /** Returns what follows the answers that only announce another. */
  public static String afterInterim(String text) {
    return INTERIM.matcher(text).replaceFirst("");
  }

  private static Optional<HttpMessage> read(String text, boolean mayBeOpenEnded) {
    Matcher end = END_OF_HEAD.matcher(text);
    if (!end.find()) {
      return Optional.empty();
    }
    String[] lines = text.substring(0, end.start()).split("\n", -1);
    Map<String, String> headers = new HashMap<>();
    for (int i = 1; i < lines.length; i++) {
      String[] header = lines[i].split(":", 2);
      String name = header[0].toLowerCase(Locale.ROOT);
      headers.merge(
          name,
          header[header.length - 1].strip(),
          (first, next) -> name.equals("set-cookie") ? first + "\n" + next : first);
    }
    String raw = text.substring(end.end());
    String first = lines[0].strip();
    if (headers.containsKey("transfer-encoding")) {
      return Optional.of(chunked(first, headers, raw));
    }
    String length = headers.get("content-length");
    if (length == null) {
      return Optional.of(
          new HttpMessage(
              first, headers, raw, mayBeOpenEnded ? Framing.OPEN_ENDED : Framing.WHOLE));
    }
    return Optional.of(
        length.matches("\\d{1,9}") && Integer.parseInt(length) <= raw.length()
            ? new HttpMessage(
                first, headers, raw.substring(0, Integer.parseInt(length)), Framing.WHOLE)
            : new HttpMessage(first, headers, raw, Framing.UNFINISHED));
  }

  private static HttpMessage chunked(String first, Map<String, String> headers, String raw) {
    StringBuilder body = new StringBuilder();
    Matcher chunk = CHUNK.matcher(raw);
    boolean isWhole = false;
    while (chunk.lookingAt()) {
      int size = Integer.parseInt(chunk.group(1), HEX);
      if (size == 0) {
        // Trailers may stand before the empty line.
        isWhole = END_OF_HEAD.matcher(raw).find(chunk.end() - 1);
        break;
      }
      int end = Math.min(raw.length(), chunk.end() + size);
      body.append(raw, chunk.end(), end);
      chunk.region(end, raw.length());
    }
    return new HttpMessage(
        first, headers, body.toString(), isWhole ? Framing.WHOLE : Framing.UNFINISHED);
  }

  /** Returns the status of an answer. */
  public int status() {
    return Integer.parseInt(STATUS.matcher(firstLine).results().findFirst().orElseThrow().group(1));
  }

  public boolean isWhole() {
    return framing == Framing.WHOLE;
  }
}
