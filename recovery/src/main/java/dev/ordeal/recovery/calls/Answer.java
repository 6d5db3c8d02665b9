package dev.ordeal.recovery.calls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;
import org.brotli.dec.BrotliInputStream;

/**
 * The parts of an HTTP answer that can be compared between runs.
 *
 * @param location that header; empty if it has none
 * @param body decoded, with a character for each byte
 * @param tokens the words and numbers of its {@code Location} and its body
 * @param isWhole whether its length says that nothing is missing
 * @param isRead false if it is too long for Ordeal or in an unknown encoding, so that a token that
 *     it seems to lack may still be in it
 */
public record Answer(
    int status,
    String location,
    String body,
    List<String> tokens,
    boolean isWhole,
    boolean isRead) {
  /** The taps record no more of an answer than this. */
  public static final int MOST_BYTES = 256 << 10;

  private static final int HEX = 16;

  /** Answers with a status of 1xx only precede the real one. */
  private static final String INTERIM = "(?:HTTP/1\\.1 10[023](?>.*?\\r\\n\\r\\n))*+";

  private static final Pattern ONLY_INTERIM = Pattern.compile("(?s)" + INTERIM);
  private static final Pattern HEAD =
      Pattern.compile("(?s)" + INTERIM + "HTTP/1\\.\\d ([2-5]\\d\\d)(.*?\\r\\n)\\r\\n");
  private static final Pattern CHUNK = Pattern.compile("\\G\\s*+(\\p{XDigit}{1,7})[^\\n]*+\\n");
  private static final Pattern TOKEN = Pattern.compile("\\w++(?:[.:-]\\w++)*+");

  /** An id or a time has digits, or capitals in its middle. */
  private static final Predicate<String> IS_WORD =
      Pattern.compile("[A-Z_.:-]{1,40}+|[A-Z]?[a-z_.:-]{1,40}+(?:[A-Z][a-z_.:-]{2,20}+){0,4}+")
          .asMatchPredicate();

  /** Returns whether these bytes are an HTTP answer whose length says that nothing is missing. */
  public static boolean isWhole(String bytes) {
    Matcher head = HEAD.matcher(bytes);
    return head.lookingAt() && isWhole(bytes, head);
  }

  private static boolean isWhole(String bytes, Matcher head) {
    return header(head.group(2), "transfer-encoding").isPresent()
        ? bytes.length() > head.end() && bytes.endsWith("\n0\r\n\r\n")
        : header(head.group(2), "content-length")
            .map(length -> length.equals(Integer.toString(bytes.length() - head.end())))
            .orElse(List.of("204", "304").contains(head.group(1)));
  }

  /** Returns whether these bytes only announce an answer. */
  static boolean isInterim(byte[] bytes) {
    return bytes.length > 0 && ONLY_INTERIM.matcher(new String(bytes, ISO_8859_1)).matches();
  }

  /** Reads an answer, unless it is no HTTP. */
  public static Optional<Answer> of(byte[] bytes) {
    String text = new String(bytes, ISO_8859_1);
    Matcher head = HEAD.matcher(text);
    if (!head.lookingAt()) {
      return Optional.empty();
    }
    String headers = head.group(2);
    String raw = text.substring(head.end());
    Optional<String> body =
        decoded(
            header(headers, "transfer-encoding").isPresent() ? unchunked(raw) : raw,
            header(headers, "content-encoding").orElse("identity"));
    String location = header(headers, "location").orElse("");
    return Optional.of(
        new Answer(
            Integer.parseInt(head.group(1)),
            location,
            body.orElse(""),
            tokensOf(location + " " + body.orElse("")),
            isWhole(text, head),
            bytes.length < MOST_BYTES
                && body.filter(all -> all.length() < MOST_BYTES).isPresent()));
  }

  static List<String> tokensOf(String text) {
    return TOKEN.matcher(text).results().map(MatchResult::group).toList();
  }

  /** Returns a header's value. Each line of the headers follows a line break, and ends with one. */
  static Optional<String> header(String headers, String name) {
    int at = headers.toLowerCase(Locale.ROOT).indexOf("\n" + name + ":");
    return at < 0
        ? Optional.empty()
        : Optional.of(
            headers.substring(at + name.length() + 2, headers.indexOf('\n', at + 1)).strip());
  }

  static String unchunked(String raw) {
    StringBuilder body = new StringBuilder();
    Matcher chunk = CHUNK.matcher(raw);
    while (chunk.find()) {
      int end = Math.min(raw.length(), chunk.end() + Integer.parseInt(chunk.group(1), HEX));
      body.append(raw, chunk.end(), end);
      chunk.region(end, raw.length());
    }
    return body.toString();
  }

  private static Optional<String> decoded(String body, String encoding) {
    if (!List.of("gzip", "deflate", "br").contains(encoding)) {
      return Optional.of(body).filter(any -> encoding.equals("identity"));
    }
    InputStream packed = new ByteArrayInputStream(body.getBytes(ISO_8859_1));
    ByteArrayOutputStream plain = new ByteArrayOutputStream();
    try (InputStream in =
        switch (encoding) {
          case "gzip" -> new GZIPInputStream(packed);
          case "br" -> Brotli.decoding(packed);
          default -> new InflaterInputStream(packed);
        }) {
      for (int next = in.read(); next >= 0 && plain.size() < MOST_BYTES; next = in.read()) {
        plain.write(next);
      }
    } catch (IOException cutOff) {
      // Only the beginning of a long answer is recorded.
    } catch (NoClassDefFoundError withoutLibrary) {
      return Optional.empty();
    }
    return Optional.of(plain.toString(ISO_8859_1));
  }

  /** Stands apart, since its library is optional. */
  private static final class Brotli {
    private Brotli() {}

    static InputStream decoding(InputStream packed) throws IOException {
      return new BrotliInputStream(packed);
    }
  }

  public boolean isServerError() {
    return status >= 500;
  }

  /** Returns whether it asks the client to send fewer requests. */
  public boolean isRateLimit() {
    return status == 429;
  }

  /** Returns the tokens that are unlikely to be ids or times. */
  public Set<String> words() {
    return tokens.stream().filter(IS_WORD).collect(Collectors.toSet());
  }

  /**
   * Returns whether it is a list like an earlier answer, whose items others may have pushed out:
   * the word that the earlier one repeats most, such as a key of each item, comes at least as
   * often.
   */
  public boolean isListLike(Answer earlier) {
    return earlier.tokens.stream()
        .filter(IS_WORD)
        .collect(Collectors.groupingBy(word -> word, TreeMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .filter(most -> most.getValue() > 1)
        .filter(most -> Collections.frequency(tokens, most.getKey()) >= most.getValue())
        .isPresent();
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
