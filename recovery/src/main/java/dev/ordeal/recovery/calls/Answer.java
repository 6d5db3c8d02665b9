package dev.ordeal.recovery.calls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordeal.history.text.Json;
import dev.ordeal.targetapi.request.HttpMessage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;
import org.brotli.dec.BrotliInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;

/**
 * The parts of an HTTP answer that can be compared between runs.
 *
 * @param headers as {@link HttpMessage} has them
 * @param body decoded, with a character for each byte
 * @param tokens the words and numbers of its {@code Location} and its body
 * @param isWhole whether its length says that nothing is missing
 * @param isRead false if it is too long for Ordeal or in an unknown encoding, so that a token that
 *     it seems to lack may still be in it
 */
public record Answer(
    int status,
    Map<String, String> headers,
    String body,
    List<String> tokens,
    boolean isWhole,
    boolean isRead) {
  /** The taps record no more of an answer than this. */
  public static final int MOST_BYTES = 256 << 10;

  private static final Pattern TOKEN = Pattern.compile("\\w++(?:[.:-]\\w++)*+");

  /** An id or a time has digits, or capitals in its middle. */
  private static final Predicate<String> IS_WORD =
      Pattern.compile("[A-Z_.:-]{1,40}+|[A-Z]?[a-z_.:-]{1,40}+(?:[A-Z][a-z_.:-]{2,20}+){0,4}+")
          .asMatchPredicate();

  /** Returns whether these bytes are an HTTP answer whose length says that nothing is missing. */
  public static boolean isWhole(String bytes) {
    return HttpMessage.answer(bytes).filter(HttpMessage::isWhole).isPresent();
  }

  /** Returns whether these bytes only announce an answer. */
  static boolean isInterim(byte[] bytes) {
    return bytes.length > 0 && HttpMessage.afterInterim(new String(bytes, ISO_8859_1)).isEmpty();
  }

  /** Reads an answer, unless it is no HTTP. */
  public static Optional<Answer> of(byte[] bytes) {
    return HttpMessage.answer(new String(bytes, ISO_8859_1))
        .map(message -> of(message, bytes.length));
  }

  private static Answer of(HttpMessage message, int bytes) {
    Optional<String> body =
        decoded(message.body(), message.headers().getOrDefault("content-encoding", "identity"));
    String location = message.headers().getOrDefault("location", "");
    return new Answer(
        message.status(),
        message.headers(),
        body.orElse(""),
        tokensOf(location + " " + body.orElse("")),
        message.isWhole(),
        bytes < MOST_BYTES && body.filter(all -> all.length() < MOST_BYTES).isPresent());
  }

  static List<String> tokensOf(String text) {
    return TOKEN.matcher(text).results().map(MatchResult::group).toList();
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

  /** Returns that header, or nothing. */
  public String location() {
    return headers.getOrDefault("location", "");
  }

  /** Returns its headers in the order of their names, and its body. */
  public String text() {
    return new TreeMap<>(headers)
        .entrySet().stream()
            .map(each -> each.getKey() + ": " + each.getValue() + "\n")
            .collect(Collectors.joining("", "", "\n" + body));
  }

  /** Returns a body that is a JSON object or array. */
  public static Optional<JsonNode> jsonOf(String body) {
    try {
      return body.stripLeading().startsWith("{") || body.stripLeading().startsWith("[")
          ? Optional.of(Json.checked(() -> Json.JSON.readTree(body.getBytes(ISO_8859_1))))
          : Optional.empty();
    } catch (IOException noJson) {
      return Optional.empty();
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
   * opposite. The keys of JSON count in the order of the alphabet.
   */
  public Set<String> pairs() {
    List<String> all =
        jsonOf(body)
            .map(
                Json.JSON.writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED)::writeValueAsBytes)
            .map(sorted -> tokensOf(location() + " " + new String(sorted, ISO_8859_1)))
            .orElse(tokens);
    Set<String> pairs = new HashSet<>();
    for (int i = 0; i < all.size(); i++) {
      pairs.add((i == 0 ? "" : all.get(i - 1)) + " " + all.get(i));
    }
    return pairs;
  }
}
