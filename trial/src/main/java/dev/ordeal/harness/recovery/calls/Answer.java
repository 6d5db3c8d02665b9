package dev.ordeal.harness.recovery.calls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;

/**
 * The parts of an HTTP answer that can be compared between runs.
 *
 * @param tokens the words and numbers of its {@code Location} and its body
 * @param isWhole whether its length says that nothing is missing
 */
public record Answer(int status, List<String> tokens, boolean isWhole) {
  private static final int MOST_BYTES = 1 << 19;
  private static final int HEX = 16;
  private static final Pattern HEAD =
      Pattern.compile("(?s)^HTTP/1\\.\\d ([2-5]\\d\\d)(.*?\\r\\n)\\r\\n");
  private static final Pattern CHUNK = Pattern.compile("\\G\\s*+(\\p{XDigit}{1,7})[^\\n]*+\\n");
  private static final Pattern TOKEN = Pattern.compile("\\w++(?:[.:-]\\w++)*+");

  /** An id or a time has digits, or capitals in its middle. */
  private static final Pattern WORD =
      Pattern.compile("[A-Z_.:-]{1,40}+|[A-Z]?[a-z_.:-]{1,40}+(?:[A-Z][a-z_.:-]{2,20}+){0,4}+");

  /** Returns whether these bytes are an HTTP answer whose length says that nothing is missing. */
  public static boolean isWhole(String bytes) {
    Matcher head = HEAD.matcher(bytes);
    if (!head.find()) {
      return false;
    }
    return header(head.group(2), "transfer-encoding").isPresent()
        ? bytes.endsWith("0\r\n\r\n")
        : header(head.group(2), "content-length")
            .map(length -> length.equals(Integer.toString(bytes.length() - head.end())))
            .orElse(List.of("204", "304").contains(head.group(1)));
  }

  /** Reads an answer, unless it is no HTTP or has an encoding that Java does not know. */
  public static Optional<Answer> of(byte[] bytes) {
    String text = new String(bytes, ISO_8859_1);
    Matcher head = HEAD.matcher(text);
    if (!head.find()) {
      return Optional.empty();
    }
    int status = Integer.parseInt(head.group(1));
    String headers = head.group(2);
    String raw = text.substring(head.end());
    boolean isChunked = header(headers, "transfer-encoding").isPresent();
    String location = header(headers, "location").orElse("");
    return decoded(isChunked ? unchunked(raw) : raw, header(headers, "content-encoding"))
        .map(body -> tokensOf(location + " " + body))
        .map(tokens -> new Answer(status, tokens, isWhole(text)));
  }

  static List<String> tokensOf(String text) {
    return TOKEN.matcher(text).results().map(MatchResult::group).toList();
  }

  private static Optional<String> header(String headers, String name) {
    Matcher line = Pattern.compile("(?im)^" + name + ":(.*)$").matcher(headers);
    return line.find() ? Optional.of(line.group(1).strip()) : Optional.empty();
  }

  private static String unchunked(String raw) {
    StringBuilder body = new StringBuilder();
    Matcher chunk = CHUNK.matcher(raw);
    while (chunk.find()) {
      int end = Math.min(raw.length(), chunk.end() + Integer.parseInt(chunk.group(1), HEX));
      body.append(raw, chunk.end(), end);
      chunk.region(end, raw.length());
    }
    return body.toString();
  }

  private static Optional<String> decoded(String body, Optional<String> encoding) {
    if (encoding.isEmpty()) {
      return Optional.of(body);
    }
    if (!List.of("gzip", "deflate").contains(encoding.get())) {
      return Optional.empty();
    }
    InputStream packed = new ByteArrayInputStream(body.getBytes(ISO_8859_1));
    ByteArrayOutputStream plain = new ByteArrayOutputStream();
    try (InputStream in =
        encoding.get().equals("gzip")
            ? new GZIPInputStream(packed)
            : new InflaterInputStream(packed)) {
      for (int next = in.read(); next >= 0 && plain.size() < MOST_BYTES; next = in.read()) {
        plain.write(next);
      }
    } catch (IOException cutOff) {
      // Only the beginning of a long answer is recorded, and it serves as well.
    }
    return Optional.of(plain.toString(ISO_8859_1));
  }

  boolean isServerError() {
    return status >= 500;
  }

  /** Returns whether it asks the client to send fewer requests. */
  public boolean isRateLimit() {
    return status == 429;
  }

  /** Returns the tokens that are unlikely to be ids or times. */
  public Set<String> words() {
    return tokens.stream().filter(WORD.asMatchPredicate()).collect(Collectors.toSet());
  }

  /**
   * Returns each token with the one before it, which tells {@code ok: 1, failed: 0} from its
   * opposite.
   */
  Set<String> pairs() {
    Set<String> pairs = new HashSet<>();
    for (int i = 0; i < tokens.size(); i++) {
      pairs.add((i == 0 ? "" : tokens.get(i - 1)) + " " + tokens.get(i));
    }
    return pairs;
  }
}
