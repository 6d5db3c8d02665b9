package dev.ordeal.recovery.flows;

import dev.ordeal.recovery.calls.Answer;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/** Finds a value in an answer. */
sealed interface Locator {
  Optional<String> find(Answer answer);

  /** Returns the word that stands before the value, such as {@code id}. */
  String label();

  /** A field of JSON, wherever it stands among the others. */
  record Field(JsonPointer path) implements Locator {
    @Override
    public Optional<String> find(Answer answer) {
      return Answer.jsonOf(answer.body()).map(root -> root.at(path)).flatMap(Field::textOf);
    }

    private static Optional<String> textOf(JsonNode node) {
      return Optional.of(node)
          .filter(any -> node.isString() || node.isNumber())
          .map(JsonNode::asString);
    }

    @Override
    public String label() {
      return path.last().getMatchingProperty();
    }

    private static Stream<Locator> all(JsonNode node, JsonPointer path, String value) {
      if (node.isObject()) {
        return node.propertyStream()
            .flatMap(each -> all(each.getValue(), path.appendProperty(each.getKey()), value));
      } else if (node.isArray()) {
        return IntStream.range(0, node.size())
            .boxed()
            .flatMap(i -> all(node.get(i), path.appendIndex(i), value));
      }
      return textOf(node).filter(value::equals).<Locator>map(any -> new Field(path)).stream();
    }
  }

  /** A cookie that the answer sets. */
  record Cookie(String label) implements Locator {
    @Override
    public Optional<String> find(Answer answer) {
      return answer
          .headers()
          .getOrDefault("set-cookie", "")
          .lines()
          .filter(line -> line.startsWith(label + "="))
          .map(line -> line.substring(label.length() + 1).replaceFirst(";.*", ""))
          .reduce((earlier, later) -> later);
    }
  }

  /** The value that follows some text, in a header or a page. */
  record After(Pattern pattern, String label) implements Locator {
    private static final int MOST_WORDS_BEFORE = 8;

    @Override
    public Optional<String> find(Answer answer) {
      return pattern.matcher(answer.text()).results().findFirst().map(found -> found.group(1));
    }

    /** Takes as many of the words before a value as make its place the first one like it. */
    private static Optional<Locator> shortest(
        Answer answer, Pattern form, String value, Predicate<String> isConstant) {
      String text = answer.text();
      List<MatchResult> before =
          form.matcher(text).results().takeWhile(each -> !each.group().equals(value)).toList();
      Matcher own = form.matcher(text);
      if (before.isEmpty() || !own.find(before.getLast().end())) {
        return Optional.empty();
      }
      String pattern = "(" + form + ")";
      int start = own.start();
      for (MatchResult word : before.reversed().stream().limit(MOST_WORDS_BEFORE).toList()) {
        boolean isKnown = isConstant.test(word.group());
        pattern =
            (isKnown ? Pattern.quote(word.group()) : "(?:" + form + ")")
                + Pattern.quote(text.substring(word.end(), start))
                + pattern;
        start = word.start();
        Locator locator =
            new After(Pattern.compile("(?<!\\w)" + pattern), before.getLast().group());
        if (isKnown && locator.find(answer).equals(Optional.of(value))) {
          return Optional.of(locator);
        }
      }
      return Optional.empty();
    }
  }

  /**
   * Returns the ways to find a value in an answer.
   *
   * @param isConstant says whether such an answer has a word in every run
   */
  static List<Locator> of(String value, Answer answer, Predicate<String> isConstant) {
    List<Locator> fields =
        Answer.jsonOf(answer.body()).stream()
            .flatMap(root -> Field.all(root, JsonPointer.empty(), value))
            .toList();
    return fields.isEmpty()
        ? Stream.of(Vocabulary.VALUE, Vocabulary.SEGMENT)
            .flatMap(form -> After.shortest(answer, form, value, isConstant).stream())
            .limit(1)
            .toList()
        : fields;
  }
}
