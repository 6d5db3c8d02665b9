package dev.ordeal.targetapi.file;

import dev.ordeal.targetapi.request.SingleRequest.Answer;
import dev.ordeal.targetapi.yaml.Value;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Finds a value in an answer or in a command's output.
 *
 * @param lack says that an answer does not have it, without quoting that answer and its secrets
 */
record AnswerPart(Function<Answer, Optional<String>> finder, String lack) {
  static final AnswerPart WHOLE =
      new AnswerPart(answer -> Optional.of(answer.body().strip()), "is empty");

  /** Reads a JSON pointer, the name of a header, or a mapping with a pattern. */
  static AnswerPart read(Value value) {
    if (value.isMapping()) {
      Pattern pattern = pattern(value.fields(List.of("pattern")).required("pattern"));
      return new AnswerPart(answer -> match(pattern, answer.body()), "has no match of " + pattern);
    }
    String name = value.text();
    if (name.startsWith("/")) {
      return new AnswerPart(
          answer ->
              Optional.of(HttpAnswers.json(answer).at(name))
                  .filter(field -> !field.isMissingNode() && !field.isNull())
                  .map(field -> field.isString() ? field.stringValue() : field.toString()),
          "has nothing at " + name);
    }
    return new AnswerPart(
        answer -> Optional.ofNullable(answer.headers().get(name.toLowerCase(Locale.ROOT))),
        "has no header " + name);
  }

  private static Pattern pattern(Value value) {
    try {
      return Pattern.compile(value.text());
    } catch (PatternSyntaxException e) {
      throw value.wrong("expected a regular expression: " + e.getDescription(), e);
    }
  }

  private static Optional<String> match(Pattern pattern, String text) {
    return pattern
        .matcher(text)
        .results()
        .findFirst()
        .map(found -> found.group(Math.min(1, found.groupCount())));
  }

  Optional<String> in(Answer answer) {
    return finder.apply(answer).filter(text -> !text.isEmpty());
  }
}
