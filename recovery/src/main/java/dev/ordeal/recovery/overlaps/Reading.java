package dev.ordeal.recovery.overlaps;

import dev.ordeal.recovery.calls.Answer;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What an answer means, as far as it can be compared between runs.
 *
 * @param words such as {@code 200 with an error}
 * @param values the fields of its JSON, its redirect, and how often it shows each text that the
 *     tests have sent
 */
public record Reading(
    Result result, OptionalInt status, String words, SortedMap<String, List<String>> values) {
  private static final String REDIRECT = "Location";

  /** A shorter text would be found in any page by chance. */
  private static final int SHORTEST_TEXT = 6;

  private static final int MOST_TEXTS = 100;

  /** Longer values are kept as their hash, since many runs stay in memory. */
  private static final int LONGEST_VALUE = 200;

  private static final Pattern TIME =
      Pattern.compile("(?s).*\\d\\d:\\d\\d.*|1\\d{9}(?:\\d{3})*(?:\\.\\d+)?");
  private static final Pattern ERROR =
      Pattern.compile("(?i)(?:\\w+\\.){0,3}(?:user_?)?err(?:ors?)?(?:[.\\[].*)?");
  private static final List<String> CODES = List.of("code", "errno", "errcode", "status");
  private static final Set<String> NO_ERROR = Set.of("", "null", "false", "0");
  private static final Map<String, Set<String>> FAILURES =
      Map.of(
          "ok",
          Set.of("false"),
          "success",
          Set.of("false"),
          "status",
          Set.of("error", "fail", "failed"));

  /** What has become of a request. */
  public enum Result {
    SUCCESS,
    /** The application has said no, whatever its status. */
    REFUSAL,
    SERVER_ERROR
  }

  /**
   * Returns the texts that requests have sent, each under a name that has its field and its
   * request.
   */
  static Map<String, String> textsOf(List<TestRequest> requests) {
    Map<String, String> names = new HashMap<>();
    for (TestRequest request : requests.stream().filter(each -> !each.isRead()).toList()) {
      Fields.ofRequest(request.first().body())
          .forEach((path, values) ->
              values.stream()
                  .filter(text ->
                      names.size() < MOST_TEXTS
                          && values.size() == 1
                          && text.length() >= SHORTEST_TEXT
                          && !text.matches("[\\d.]+"))
                  .forEach(text ->
                      names.putIfAbsent(
                          text,
                          "the count of the %s sent by %s"
                              .formatted(path, request.name().words()))));
    }
    return names;
  }

  /**
   * Reads an answer.
   *
   * @param usual what the same write gets in a run that passes; empty for a read
   */
  public static Reading of(
      Optional<Answer> given, Optional<Answer> usual, Map<String, String> texts) {
    if (given.isEmpty()) {
      return new Reading(Result.SERVER_ERROR, OptionalInt.empty(), "no answer", new TreeMap<>());
    }
    Answer answer = given.get();
    OptionalInt code = OptionalInt.of(answer.status());
    String status = Integer.toString(answer.status());
    if (answer.status() >= 400) {
      // A service that is busy with the other request may ask the client to come again.
      boolean isError = answer.isServerError() && answer.status() != 503;
      return new Reading(
          isError ? Result.SERVER_ERROR : Result.REFUSAL, code, status, new TreeMap<>());
    }
    Optional<SortedMap<String, List<String>>> json = Fields.ofJson(answer.body());
    if (json.filter(fields -> hasError(fields) || hasOtherCode(fields, usual)).isPresent()) {
      return new Reading(Result.REFUSAL, code, status + " with an error", new TreeMap<>());
    }
    if (usual
        .filter(other -> other.status() < 400 && isUnlike(answer, other, texts.keySet()))
        .isPresent()) {
      return new Reading(Result.REFUSAL, code, status + " unlike its success", new TreeMap<>());
    }
    SortedMap<String, List<String>> values = json.orElseGet(TreeMap::new);
    values.values().removeIf(all -> all.stream().anyMatch(TIME.asMatchPredicate()));
    values.replaceAll((path, all) ->
        all.toString().length() > LONGEST_VALUE ? List.of("#" + all.hashCode()) : all);
    if (!answer.location().isEmpty()) {
      values.put(REDIRECT, List.of(answer.location()));
    }
    if (answer.isRead()) {
      texts.forEach(
          (text, name) -> values.put(name, List.of(Integer.toString(count(text, answer.body())))));
    }
    return new Reading(Result.SUCCESS, code, status, values);
  }

  /**
   * Returns whether an answer is a success or a refusal as another is, and has mostly the same
   * form.
   *
   * @param values texts that differ from one user to the next
   */
  public static boolean isLike(Answer answer, Answer usual, Set<String> values) {
    if (answer.status() != usual.status() || answer.status() >= 400) {
      return answer.status() == usual.status();
    }
    Optional<SortedMap<String, List<String>>> json = Fields.ofJson(answer.body());
    return json.filter(Reading::hasError).isPresent()
            == Fields.ofJson(usual.body()).filter(Reading::hasError).isPresent()
        && json.filter(fields -> hasOtherCode(fields, Optional.of(usual))).isEmpty()
        && !isUnlike(answer, usual, values);
  }

  private static int count(String text, String body) {
    int count = 0;
    for (int at = body.indexOf(text); at >= 0; at = body.indexOf(text, at + text.length())) {
      count++;
    }
    return count;
  }

  private static boolean hasError(Map<String, List<String>> json) {
    return json.entrySet().stream()
        .anyMatch(field ->
            ERROR.matcher(field.getKey()).matches()
                ? !NO_ERROR.containsAll(field.getValue())
                : !Collections.disjoint(
                    FAILURES.getOrDefault(field.getKey(), Set.of()), field.getValue()));
  }

  /** Many APIs give a number that is 0 or 200 for a success, and anything else for an error. */
  private static boolean hasOtherCode(Map<String, List<String>> json, Optional<Answer> usual) {
    Map<String, List<String>> success =
        usual.flatMap(each -> Fields.ofJson(each.body())).orElseGet(TreeMap::new);
    return CODES.stream()
        .filter(key ->
            List.of(List.of("0"), List.of("200")).contains(success.getOrDefault(key, List.of())))
        .anyMatch(key -> !success.get(key).equals(json.get(key)));
  }

  /**
   * A form that is refused comes back, or leads elsewhere. Other refusals lack most of a success.
   */
  private static boolean isUnlike(Answer answer, Answer usual, Set<String> texts) {
    if (isRedirect(usual) || isRedirect(answer)) {
      return !isRedirect(usual)
          || !isRedirect(answer)
          || !route(answer, texts).equals(route(usual, texts));
    }
    Set<String> expected = shape(usual);
    Set<String> got = shape(answer);
    return answer.status() == usual.status()
        && answer.isRead()
        && 2 * expected.stream().filter(got::contains).count() < expected.size();
  }

  private static boolean isRedirect(Answer answer) {
    return answer.status() / 100 == 3;
  }

  private static Set<String> shape(Answer answer) {
    return Fields.ofJson(answer.body()).<Set<String>>map(Map::keySet).orElseGet(answer::words);
  }

  /** Returns the parts of a redirect, without those that look like values. */
  private static List<String> route(Answer answer, Set<String> texts) {
    return Stream.of(answer.location().replaceAll("=[^&]*+", "").split("[/?&#]", -1))
        .map(part -> part.matches("[a-zA-Z_.-]{0,15}") && !texts.contains(part) ? part : "*")
        .toList();
  }

  boolean isRateLimit() {
    return status.equals(OptionalInt.of(429));
  }

  List<String> value(String path) {
    return values.getOrDefault(path, List.of());
  }

  /** Returns the paths at which two answers differ. */
  Stream<String> differences(Reading other) {
    return Stream.concat(values.keySet().stream(), other.values.keySet().stream())
        .distinct()
        .filter(path -> !value(path).equals(other.value(path)));
  }
}
