package dev.ordeal.history.text;

import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.core.json.JsonFactory;

/** Makes Jackson keep the {@link Limits}, and puts its errors into words for users. */
public final class LimitedJson {
  /** Where Jackson's messages go on about its own settings and positions. */
  private static final Pattern DETAILS =
      Pattern.compile(
          "(?s)[:;,]? ?\\(?(start marker|for |at \\[|enable `|not recognized|from `).*");

  private LimitedJson() {}

  /** Returns a factory for parsers of UTF-8. */
  public static JsonFactory factory() {
    return JsonFactory.builder()
        .disable(JsonFactory.Feature.CHARSET_DETECTION)
        .streamReadConstraints(
            StreamReadConstraints.builder()
                .maxNestingDepth(Limits.DEPTH)
                .maxNumberLength(Limits.DIGITS)
                .build())
        .build();
  }

  /** Returns the limit that such a parser has met, if that is the error. */
  public static Optional<String> exceeded(JacksonException e) {
    if (problem(e).startsWith("Document nesting depth")) {
      return Optional.of(Limits.TOO_DEEP);
    }
    return problem(e).startsWith("Number value length")
        ? Optional.of(Limits.TOO_MANY_DIGITS)
        : Optional.empty();
  }

  /** Returns what is wrong, without the names of Jackson's settings. */
  public static String problem(JacksonException e) {
    return DETAILS.matcher(String.valueOf(e.getOriginalMessage())).replaceFirst("");
  }

  /** Returns a text as it stands between the quotes of a string in JSON. */
  public static String escaped(String text) {
    StringBuilder escaped = new StringBuilder();
    JsonStringEncoder.getInstance().quoteAsString(text, escaped);
    return escaped.toString();
  }
}
