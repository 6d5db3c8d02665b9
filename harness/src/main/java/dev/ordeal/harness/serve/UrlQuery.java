package dev.ordeal.harness.serve;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The query of a URL: the part after the question mark. */
final class UrlQuery {
  private final Map<String, List<String>> values;

  private UrlQuery(Map<String, List<String>> values) {
    this.values = values;
  }

  /**
   * Decodes a query.
   *
   * @param raw the encoded query, or null
   * @throws IllegalArgumentException if it contains an invalid code such as {@code %zz}
   */
  static UrlQuery parse(String raw) {
    Map<String, List<String>> values = new LinkedHashMap<>();
    for (String part : raw == null ? new String[0] : raw.split("&", -1)) {
      int equals = part.indexOf('=');
      String name = decoded(equals < 0 ? part : part.substring(0, equals));
      String value = equals < 0 ? "" : decoded(part.substring(equals + 1));
      if (!name.isEmpty()) {
        values.computeIfAbsent(name, key -> new ArrayList<>()).add(value);
      }
    }
    return new UrlQuery(values);
  }

  private static String decoded(String part) {
    return URLDecoder.decode(part, StandardCharsets.UTF_8);
  }

  /** Returns the last value with this name, or an empty text. */
  String get(String name) {
    List<String> all = all(name);
    return all.isEmpty() ? "" : all.get(all.size() - 1).strip();
  }

  /** Returns all values with this name, in order. */
  List<String> all(String name) {
    return values.getOrDefault(name, List.of());
  }

  /** Returns a copy in which the name has only this value, or none if the value is empty. */
  UrlQuery with(String name, String value) {
    Map<String, List<String>> changed = new LinkedHashMap<>(values);
    if (value.isEmpty()) {
      changed.remove(name);
    } else {
      changed.put(name, List.of(value));
    }
    return new UrlQuery(changed);
  }

  /** Returns the encoded query with its question mark and without empty values. */
  String link() {
    String all =
        values.entrySet().stream()
            .flatMap(each ->
                each.getValue().stream()
                    .filter(value -> !value.isEmpty())
                    .map(value -> encoded(each.getKey()) + "=" + encoded(value)))
            .collect(Collectors.joining("&"));
    return "?" + all;
  }

  private static String encoded(String part) {
    return URLEncoder.encode(part, StandardCharsets.UTF_8);
  }
}
