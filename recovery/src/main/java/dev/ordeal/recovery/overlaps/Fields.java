package dev.ordeal.recovery.overlaps;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordeal.recovery.calls.Answer;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Reads a body of JSON or of a form as values by their paths, such as {@code notes[].title}. */
public final class Fields {

  /** Other keys may be values, such as ids, which differ between runs and must not be stored. */
  private static final Pattern PLAIN_KEY = Pattern.compile("[A-Za-z_$@\\[\\]-]{1,30}");

  private static final Pattern FORM_FIELD =
      Pattern.compile("(?:^|&)([\\w%.\\[\\]-]++)=([^&\\s]*+)");
  private static final Pattern FORM_PART =
      Pattern.compile("; name=\"([^\"]++)\"\\r\\n\\r\\n([^\\r]*+)\\r\\n--");

  private Fields() {}

  /**
   * Returns the values of a JSON object or array. Those of all items of an array share a path and
   * are sorted, and the path of the array has its length.
   */
  public static Optional<SortedMap<String, List<String>>> ofJson(String body) {
    return Answer.jsonOf(body)
        .map(root -> {
          SortedMap<String, List<String>> all = new TreeMap<>();
          add(all, "", root);
          all.values().forEach(Collections::sort);
          return all;
        });
  }

  private static void add(Map<String, List<String>> all, String path, JsonNode node) {
    if (node.isObject()) {
      node.properties()
          .forEach(each ->
              add(all, (path.isEmpty() ? "" : path + ".") + key(each.getKey()), each.getValue()));
    } else if (node.isArray()) {
      put(all, path + "[].length", Integer.toString(node.size()));
      node.forEach(item -> add(all, path + "[]", item));
    } else {
      put(all, path, node.asString(""));
    }
  }

  /** Returns the values that a request has sent. */
  public static SortedMap<String, List<String>> ofRequest(String body) {
    return ofJson(body).orElseGet(() -> ofForm(body));
  }

  private static SortedMap<String, List<String>> ofForm(String body) {
    SortedMap<String, List<String>> all = new TreeMap<>();
    if (body.startsWith("--")) {
      FORM_PART
          .matcher(body)
          .results()
          .forEach(part -> put(all, key(part.group(1)), part.group(2)));
    } else {
      FORM_FIELD
          .matcher(body)
          .results()
          .forEach(field -> put(all, key(unescaped(field.group(1))), unescaped(field.group(2))));
    }
    return all;
  }

  /** Returns a value of a form or an address without its escapes. */
  public static String unescaped(String text) {
    try {
      return URLDecoder.decode(text, ISO_8859_1);
    } catch (IllegalArgumentException noEscape) {
      return text;
    }
  }

  private static String key(String name) {
    return PLAIN_KEY.matcher(name).matches() ? name : "*";
  }

  private static void put(Map<String, List<String>> all, String path, String value) {
    all.computeIfAbsent(path, any -> new ArrayList<>()).add(value);
  }
}
