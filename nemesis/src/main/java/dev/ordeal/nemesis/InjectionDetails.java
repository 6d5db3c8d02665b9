package dev.ordeal.nemesis;

import java.util.List;
import java.util.Map;

/**
 * Reads recorded {@link FaultInjection#details}; an error names the field and what it should be.
 *
 * @param family the family of the injection
 * @param json its details, by name
 */
record InjectionDetails(String family, Map<String, Object> json) {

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
    long number = number(name);
    if (number < 1 || number > Integer.MAX_VALUE) {
      throw wrong(name, "a number from 1 to " + Integer.MAX_VALUE);
    }
    return (int) number;
  }

  String word(String name) {
    if (!(json.get(name) instanceof String word)) {
      throw wrong(name, "a word");
    }
    return word;
  }

  long number(String name) {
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
