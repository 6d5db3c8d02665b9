package dev.ordeal.nemesis;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Reads recorded {@link FaultInjection#details}; an error names the field and what it should be.
 *
 * @param family the family of the injection
 * @param json its details, by name
 */
record InjectionDetails(String family, Map<String, Object> json) {
  /** Times are added to clocks, which count nanoseconds and overflow after 292 years. */
  private static final int YEARS_MAX = 290;

  /** Returns the victims; at least one. */
  List<String> nodes() {
    return nodes("nodes");
  }

  List<String> nodes(String name) {
    if (!(json.get(name) instanceof List<?> nodes) || nodes.isEmpty()) {
      throw wrong(name, "a list of nodes");
    }
    return nodes.stream().map(Object::toString).toList();
  }

  /** Returns whether they are of the only kind that the family has beside its usual one. */
  boolean isOfKind(String kind) {
    if (json.containsKey("kind") && !kind.equals(json.get("kind"))) {
      throw wrong("kind", "'" + kind + "'");
    }
    return json.containsKey("kind");
  }

  int positive(String name) {
    return between(name, 1, Integer.MAX_VALUE);
  }

  int between(String name, int least, int greatest) {
    long number = number(name);
    if (number < least || number > greatest) {
      throw wrong(name, "a number from " + least + " to " + greatest);
    }
    return (int) number;
  }

  /** Returns a length of time in its own unit; it may be negative. */
  long time(String name, TimeUnit unit) {
    long number = number(name);
    long longest = unit.convert(YEARS_MAX * 365L, TimeUnit.DAYS);
    if (number < -longest || number > longest) {
      throw wrong(name, "a time of at most " + YEARS_MAX + " years");
    }
    return number;
  }

  String word(String name) {
    if (!(json.get(name) instanceof String word)) {
      throw wrong(name, "a word");
    }
    return word;
  }

  private long number(String name) {
    Object value = json.get(name);
    if (!(value instanceof Integer || value instanceof Long)) {
      throw wrong(name, "a whole number");
    }
    return ((Number) value).longValue();
  }

  private IllegalArgumentException wrong(String name, String right) {
    return new IllegalArgumentException(
        "the details of %s need %s in '%s', found %s"
            .formatted(family, right, name, json.get(name)));
  }
}
