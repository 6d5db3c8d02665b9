package dev.ordeal.recovery.flows;

import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.overlaps.TestRequest;
import dev.ordeal.runner.walk.Call;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The values that a run of the tests has sent and got, by the names of its requests. A value of
 * another run is constant if it is among them.
 */
final class Vocabulary {
  static final String TIME = "\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d[\\d:.+Z-]*+";
  private static final String DELIMITERS = "\\s\"',;:&{}\\[\\]<>()\\\\=";

  /** A value in a header or a body. Base64 has slashes in it, and equals signs at its end. */
  static final Pattern VALUE =
      Pattern.compile("%s|[^%s]++(?:=++(?![^%2$s]))?".formatted(TIME, DELIMITERS));

  /** A value in an address. */
  static final Pattern SEGMENT = Pattern.compile("%s|[^%s/?#]++".formatted(TIME, DELIMITERS));

  /** The letters and digits between two separators or escapes. */
  static final Pattern PIECE =
      Pattern.compile("(?:(?<=%\\p{XDigit}{2})|(?<![%\\p{Alnum}]))\\p{Alnum}++");

  private static final Pattern SMALL_NUMBER = Pattern.compile("\\d{1,9}");

  private final Map<String, Set<String>> sent = new HashMap<>();
  private final Map<String, List<Answer>> answers = new HashMap<>();
  private final Map<String, Set<String>> got = new HashMap<>();
  private final Map<String, Set<String>> pairs = new HashMap<>();

  Vocabulary(List<TestRequest> run) {
    for (TestRequest request : run) {
      String name = request.name().name();
      addValues(
          BasicCredentials.opened(request.first().head()) + "\n" + request.first().body(),
          sent.computeIfAbsent(name, any -> new HashSet<>()));
      request
          .last()
          .answer()
          .ifPresent(answers.computeIfAbsent(name, any -> new ArrayList<>())::add);
    }
  }

  private static void addValues(String text, Set<String> all) {
    for (Pattern form : List.of(VALUE, SEGMENT, PIECE)) {
      String before = "";
      for (Matcher value = form.matcher(text); value.find(); before = value.group()) {
        all.add(key(before, value.group()));
      }
    }
  }

  /** A small id may be any constant by chance, and so counts only after the same word. */
  private static String key(String before, String value) {
    return SMALL_NUMBER.matcher(value).matches()
        ? (before.chars().anyMatch(Character::isDigit) ? "*" : before) + " " + value
        : value;
  }

  boolean has(Call.Request request) {
    return sent.containsKey(request.name());
  }

  /** Returns whether a request of this name has had a value, after another one. */
  boolean hasSent(Call.Request request, String before, String value) {
    return sent.get(request.name()).contains(key(before, value));
  }

  /** Returns whether an answer to a request of this name has had a word. */
  boolean hasGot(Call.Request request, String word) {
    return got.computeIfAbsent(
            request.name(),
            name -> {
              Set<String> all = new HashSet<>();
              answers.get(name).forEach(answer -> addValues(answer.text(), all));
              return all;
            })
        .contains(word);
  }

  /** Returns the {@link Answer#pairs} of all answers to requests of this name. */
  Set<String> pairsOf(Call.Request request) {
    return pairs.computeIfAbsent(
        request.name(),
        name ->
            answers.get(name).stream()
                .flatMap(each -> each.pairs().stream())
                .collect(Collectors.toSet()));
  }
}
