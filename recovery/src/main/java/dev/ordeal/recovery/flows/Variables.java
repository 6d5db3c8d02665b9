package dev.ordeal.recovery.flows;

import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.overlaps.Fields;
import dev.ordeal.recovery.overlaps.TestRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the variables in the requests of one run, and where each gets its value. */
final class Variables {
  /** A shorter value may be in an answer by chance. */
  private static final int LONG = 6;

  /** A value is looked for in this many of the latest answers that may have it. */
  private static final int MOST_ANSWERS = 8;

  private static final Pattern COOKIE =
      Pattern.compile("(?im)(?:(?<=^cookie: )|(?<=; ))([^=;\\s]++)=([^;\\r\\n]++)");

  private static final Pattern ID = Pattern.compile("(?i)_?(?:id|uuid|slug|key|number)");

  /** A value of a request, with the word before it. */
  private record Value(String text, String before, boolean isInAddress) {
    Value part(String other) {
      return new Value(other, before, isInAddress);
    }

    /** Returns the first letters of the kind of record that it names: "produ" for productId. */
    String stem() {
      String word = before.toLowerCase(Locale.ROOT).replaceFirst("_?ids?$", "");
      return word.substring(0, Math.min(5, word.length()));
    }
  }

  private record Source(int step, Locator locator) {}

  private final Vocabulary other;
  private final Set<String> fixedNames;
  private final List<TestRequest> requests = new ArrayList<>();
  private final Map<Integer, Map<Variable, Locator>> gives = new HashMap<>();

  /** The variables that can be told by their values alone. */
  private final Map<String, Variable> known = new LinkedHashMap<>();

  /** The latest steps whose answers have a run of letters and digits. */
  private final Map<String, Deque<Integer>> answersWith = new HashMap<>();

  /**
   * Begins with no request.
   *
   * @param other what another run has sent and got
   * @param fixedNames constants that are to be variables all the same
   */
  Variables(Vocabulary other, Set<String> fixedNames) {
    this.other = other;
    this.fixedNames = fixedNames;
  }

  /** Adds the next request, which has an answer. Its headers are given without those of framing. */
  Step.Request add(TestRequest request, String line, String headers) {
    requests.add(request);
    Step.Request learned =
        new Step.Request(
            template(line, Vocabulary.SEGMENT),
            withCookies(headers),
            template(request.first().body(), Vocabulary.VALUE));
    for (String piece : piecesOf(answerOf(present()).text()).collect(Collectors.toSet())) {
      Deque<Integer> steps = answersWith.computeIfAbsent(piece, any -> new ArrayDeque<>(1));
      steps.addFirst(present());
      if (steps.size() > MOST_ANSWERS) {
        steps.remove(
            steps.reversed().stream()
                .filter(step -> requests.get(step).isRead())
                .findFirst()
                .orElse(steps.getLast()));
      }
    }
    return learned;
  }

  /** Returns the variables that later requests take from the answer to a step. */
  Map<Variable, Locator> givenBy(int step) {
    return gives.getOrDefault(step, Map.of());
  }

  /** Returns the variables of a step and of earlier ones that its answer shows. */
  Set<Variable> echoedBy(int step) {
    String body = answerOf(step).body();
    Set<String> pieces = piecesOf(body).collect(Collectors.toSet());
    return known.values().stream()
        .filter(each -> each.step() <= step && each.recorded().length() >= LONG)
        .filter(each ->
            pieces.contains(longestPiece(each.recorded())) && body.contains(each.recorded()))
        .collect(Collectors.toSet());
  }

  private int present() {
    return requests.size() - 1;
  }

  private Answer answerOf(int step) {
    return requests.get(step).last().answer().orElseThrow();
  }

  private static Stream<String> piecesOf(String text) {
    return Vocabulary.PIECE.matcher(text).results().map(MatchResult::group);
  }

  private static String longestPiece(String text) {
    return piecesOf(text).max(Comparator.comparingInt(String::length)).orElse("");
  }

  /** A signed cookie is valid only as a whole, although some of its parts may look constant. */
  private Template withCookies(String headers) {
    List<Template.Part> parts = new ArrayList<>();
    int end = 0;
    for (MatchResult cookie : COOKIE.matcher(headers).results().toList()) {
      Optional<Variable> variable = cookieOf(new Locator.Cookie(cookie.group(1)), cookie.group(2));
      if (variable.isPresent()) {
        parts.addAll(template(headers.substring(end, cookie.start(2)), Vocabulary.VALUE).parts());
        parts.addAll(use(variable.get(), cookie.group(2)));
        end = cookie.end(2);
      }
    }
    parts.addAll(template(headers.substring(end), Vocabulary.VALUE).parts());
    return new Template(parts);
  }

  private Optional<Variable> cookieOf(Locator cookie, String value) {
    boolean changes =
        Vocabulary.VALUE
            .matcher(value)
            .results()
            .anyMatch(part -> !isConstant(cookie.label(), part.group()));
    return Optional.ofNullable(known.get(value))
        .or(() ->
            IntStream.range(0, changes ? present() : 0)
                .filter(step -> cookie.find(answerOf(step)).equals(Optional.of(value)))
                .mapToObj(step -> given(new Source(step, cookie), value))
                .findFirst());
  }

  private Template template(String text, Pattern form) {
    List<Template.Part> parts = new ArrayList<>();
    int end = 0;
    String before = "";
    for (Matcher value = form.matcher(text); value.find(); before = value.group()) {
      List<Template.Part> own =
          resolve(new Value(value.group(), before, form.equals(Vocabulary.SEGMENT)));
      if (!own.equals(constant(value.group()))) {
        parts.add(new Template.Text(text.substring(end, value.start())));
        parts.addAll(own);
        end = value.end();
      }
    }
    parts.add(new Template.Text(text.substring(end)));
    return new Template(parts);
  }

  private static List<Template.Part> constant(String text) {
    return List.of(new Template.Text(text));
  }

  private static List<Template.Part> use(Variable variable, String written) {
    return List.of(new Template.Use(variable, !variable.recorded().equals(written)));
  }

  private List<Template.Part> resolve(Value value) {
    String text = value.text();
    String plain = text.contains("%") ? Fields.unescaped(text) : text;
    if (fixedNames.contains(plain)) {
      return use(
          known.computeIfAbsent(
              plain, name -> new Variable(present(), name, Variable.Origin.FIXED_NAME)),
          text);
    } else if (longestPiece(text).isEmpty() || isConstant(value.before(), text)) {
      return constantId(value).map(variable -> use(variable, text)).orElse(constant(text));
    }
    return Optional.ofNullable(known.get(text))
        .or(() -> Optional.ofNullable(known.get(plain)))
        .or(() -> fromAnswer(value))
        .or(() -> fromAnswer(value.part(plain)))
        .map(variable -> use(variable, text))
        .or(() -> aroundKnown(value))
        .orElseGet(() -> madeByTests(value));
  }

  private boolean isConstant(String before, String value) {
    return other.hasSent(requests.getLast().name(), before, value);
  }

  /** An id is the same in each run if it is made of a fixed name, or is free again by then. */
  private Optional<Variable> constantId(Value value) {
    return Optional.of(value)
        .filter(Value::isInAddress)
        .flatMap(any ->
            sourcesOf(value.text(), step -> !requests.get(step).isRead())
                .filter(source -> ID.matcher(source.locator().label()).matches())
                .filter(source -> !value.text().matches("\\d++") || isAbout(source, value))
                .filter(source ->
                    value.text().matches("\\d++") || !isSentBy(source.step(), value.text()))
                .findFirst())
        .map(source -> given(source, value.text()));
  }

  private boolean isSentBy(int step, String text) {
    Exchange request = requests.get(step).first();
    return (request.head() + request.body()).contains(text);
  }

  private Stream<Source> sourcesOf(String text, Predicate<Integer> which) {
    return answersWith.getOrDefault(longestPiece(text), new ArrayDeque<>()).stream()
        .filter(which)
        .flatMap(step ->
            Locator.of(text, answerOf(step), word -> other.hasGot(requests.get(step).name(), word))
                .stream()
                .map(locator -> new Source(step, locator)));
  }

  /** Several records may have the same short id, so the words around it decide. */
  private Optional<Variable> fromAnswer(Value value) {
    return sourcesOf(value.text(), any -> true)
        .filter(source ->
            value.text().length() >= LONG
                || value.isInAddress()
                || isAbout(source, value)
                || value.before().matches("(?i).*ids?"))
        .min(
            Comparator.comparing((Source source) -> !isAbout(source, value))
                .thenComparing(source -> requests.get(source.step()).isRead())
                .thenComparing(source -> !ID.matcher(source.locator().label()).matches()))
        .map(source -> given(source, value.text()));
  }

  private boolean isAbout(Source source, Value value) {
    String label = source.locator().label();
    return label.equalsIgnoreCase(value.before())
        || (!value.stem().isEmpty()
            && ID.matcher(label).matches()
            && requests
                .get(source.step())
                .name()
                .name()
                .toLowerCase(Locale.ROOT)
                .contains(value.stem()));
  }

  private Variable given(Source source, String text) {
    Variable variable = new Variable(source.step(), text, Variable.Origin.ANSWER);
    gives
        .computeIfAbsent(source.step(), any -> new HashMap<>())
        .putIfAbsent(variable, source.locator());
    if (text.length() >= LONG) {
      known.put(text, variable);
    }
    return variable;
  }

  /** The tests may build a value around another, as an address around a name. */
  private Optional<List<Template.Part>> aroundKnown(Value value) {
    return known.keySet().stream()
        .filter(each -> each.length() >= LONG && value.text().contains(each))
        .max(Comparator.comparingInt(String::length))
        .map(inner -> {
          int at = value.text().indexOf(inner);
          return Stream.of(
                  constant(value.text().substring(0, at)),
                  use(known.get(inner), inner),
                  constant(value.text().substring(at + inner.length())))
              .flatMap(List::stream)
              .toList();
        });
  }

  /** A time, an amount or a word that is drawn at random need not be new, and might be refused. */
  private List<Template.Part> madeByTests(Value value) {
    String text = value.text();
    if (text.matches(Vocabulary.TIME + "|-?\\d++\\.\\d++|\\p{Alpha}{1,7}")
        || (!value.isInAddress() && text.matches("-?\\d{1,3}"))) {
      return constant(text);
    } else if (text.contains("/")) {
      return template(text, Vocabulary.SEGMENT).parts();
    }
    List<MatchResult> changing = new ArrayList<>();
    String before = value.before();
    for (MatchResult piece : Vocabulary.PIECE.matcher(text).results().toList()) {
      if (!isConstant(before, piece.group()) || Variable.UUID_FORM.matcher(text).matches()) {
        changing.add(piece);
      }
      before = piece.group();
    }
    if (changing.isEmpty()) {
      return constant(text);
    }
    String core = text.substring(changing.getFirst().start(), changing.getLast().end());
    Variable variable =
        Optional.ofNullable(known.get(core))
            .or(() ->
                Optional.of(value.part(core))
                    .filter(any -> !core.equals(text))
                    .flatMap(this::fromAnswer))
            .orElseGet(() ->
                known.computeIfAbsent(
                    core, any -> new Variable(present(), core, Variable.Origin.TESTS)));
    return List.of(
        new Template.Text(text.substring(0, changing.getFirst().start())),
        new Template.Use(variable, /* isEscaped= */ false),
        new Template.Text(text.substring(changing.getLast().end())));
  }
}
