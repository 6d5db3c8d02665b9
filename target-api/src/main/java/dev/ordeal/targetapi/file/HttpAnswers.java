package dev.ordeal.targetapi.file;

import dev.ordeal.targetapi.request.SingleRequest.Answer;
import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Decides what an HTTP answer means. Rules about the body come before plain statuses. */
record HttpAnswers(List<Rule> rules) {

  private static final JsonMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

  /** The meaning of an answer; in a file, the key of its rules. */
  enum Meaning {
    OK,
    ABSENT,
    MISMATCH,
    FAIL,
    UNKNOWN
  }

  record Rule(Meaning meaning, boolean readsBody, Predicate<Answer> fits) {}

  /**
   * Reads the rules of a request, in the order of the file.
   *
   * @param failures the answers that mean a failure of any request
   */
  static HttpAnswers read(Value request, Optional<Value> failures) {
    List<Rule> rules = new ArrayList<>();
    request
        .entries()
        .forEach((key, value) -> {
          if (List.of("ok", "absent", "mismatch", "fail").contains(key)) {
            rules.addAll(rules(Meaning.valueOf(key.toUpperCase(Locale.ROOT)), value));
          }
        });
    failures.ifPresent(value -> rules.addAll(rules(Meaning.FAIL, value)));
    if (!request.entries().containsKey("ok")) {
      rules.add(new Rule(Meaning.OK, false, Answer::isDone));
    }
    rules.sort(Comparator.comparing(rule -> !rule.readsBody()));
    return new HttpAnswers(rules);
  }

  private static List<Rule> rules(Meaning meaning, Value value) {
    return (value.isList() ? value.list() : List.of(value))
        .stream().map(each -> rule(meaning, each)).toList();
  }

  private static Rule rule(Meaning meaning, Value value) {
    if (!value.isMapping()) {
      return new Rule(meaning, false, status(value));
    }
    Fields fields = value.fields(List.of("status", "contains", "json"));
    List<Predicate<Answer>> all = new ArrayList<>(List.of(status(fields.required("status"))));
    fields
        .optional("contains")
        .map(Variables::plain)
        .ifPresent(text -> all.add(answer -> answer.body().contains(text)));
    fields
        .optional("json")
        .ifPresent(json -> json.entries().forEach((at, field) -> all.add(field(at, field))));
    return new Rule(meaning, all.size() > 1, all.stream().reduce(Predicate::and).orElseThrow());
  }

  private static Predicate<Answer> status(Value value) {
    long status = value.whole(200, 599);
    return answer -> answer.status() == status;
  }

  private static Predicate<Answer> field(String pointer, Value value) {
    if (!pointer.startsWith("/") || value.isMapping() || value.isList()) {
      throw value.wrong("expected a JSON pointer and a plain value, such as /succeeded: true");
    }
    Object wanted = value.plain();
    return answer -> {
      JsonNode body = json(answer);
      return !body.isMissingNode() && is(body.at(pointer), wanted);
    };
  }

  private static boolean is(JsonNode found, Object wanted) {
    if (wanted instanceof BigDecimal number) {
      return found.isNumber() && found.decimalValue().compareTo(number) == 0;
    }
    if (wanted instanceof Boolean flag) {
      return found.isBoolean() && found.booleanValue() == flag;
    }
    return wanted == null
        ? found.isNull() || found.isMissingNode()
        : wanted.equals(found.stringValue(null));
  }

  /** Returns the body; a missing node if it is not JSON. */
  static JsonNode json(Answer answer) {
    try {
      return JSON.readTree(answer.body());
    } catch (JacksonException e) {
      return MissingNode.getInstance();
    }
  }

  Meaning of(Answer answer) {
    List<Rule> fitting = rules.stream().filter(rule -> rule.fits().test(answer)).toList();
    if (fitting.isEmpty()) {
      return Meaning.UNKNOWN;
    }
    Meaning first = fitting.get(0).meaning();
    boolean isDisputed =
        first == Meaning.OK
            && fitting.stream().anyMatch(rule -> rule.readsBody() && rule.meaning() != first);
    return isDisputed ? Meaning.UNKNOWN : first;
  }

  /** Adds the statuses by which another request says that a key has no value. */
  HttpAnswers absentAs(HttpAnswers other) {
    return new HttpAnswers(
        Stream.concat(
                rules.stream(),
                other.rules.stream()
                    .filter(rule -> rule.meaning() == Meaning.ABSENT && !rule.readsBody()))
            .toList());
  }
}
