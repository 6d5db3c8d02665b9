package dev.ordeal.targetapi.file;

import dev.ordeal.targetapi.yaml.Value;
import dev.ordeal.workload.settings.Nearest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A text with placeholders such as {@code ${key}} and {@code ${value:base64}}.
 *
 * @param texts the literal text before, between and after the placeholders
 */
record Template(List<String> texts, List<Placeholder> placeholders) {
  /**
   * The placeholder for all nodes. Its format says how each node is written, with % for the name.
   */
  static final String NODES = "nodes";

  private static final List<String> RESERVED =
      List.of(
          "host port node nodes addresses number data config folder key value expected version members change"
              .split(" "));

  private static final String BASE64 = "base64";
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\$\\$\\{|\\$\\{([^}:]*)(?::([^}]*))?(}?)");

  /**
   * A placeholder.
   *
   * @param format what follows the colon; empty without one
   */
  record Placeholder(String name, String format) {
    /** Returns its value, encoded if the format says so. */
    Object in(Map<String, Object> values) {
      Object value = values.get(name);
      if (value == null) {
        throw new IllegalArgumentException("no step has kept a value for ${%s}".formatted(name));
      }
      if (name.equals(NODES) && value instanceof List<?> nodes) {
        return nodes.stream()
            .map(node -> (format.isEmpty() ? "%" : format).replace("%", node.toString()))
            .collect(Collectors.joining(","));
      }
      return format.equals(BASE64)
          ? Base64.getEncoder().encodeToString(value.toString().getBytes(StandardCharsets.UTF_8))
          : value;
    }
  }

  /** Returns the name that a file gives to a setting or a kept value, if no placeholder has it. */
  static String ownName(String name, Value place) {
    if (!name.matches("[a-z][a-z0-9-]*")) {
      throw place.wrong("expected a name of small letters, digits and '-' for this");
    } else if (RESERVED.contains(name)) {
      throw place.wrong("${%s} is a placeholder already: choose another name".formatted(name));
    }
    return name;
  }

  /** Reads a text, number or flag in which these names may occur. */
  static Template read(Value value, List<String> names) {
    if (value.plain() == null) {
      throw value.wrong("expected a text here");
    }
    return read(value, value.scalar(), names);
  }

  /** Reads a part of a value. */
  static Template read(Value place, String text, List<String> names) {
    List<String> texts = new ArrayList<>();
    List<Placeholder> placeholders = new ArrayList<>();
    StringBuilder plain = new StringBuilder();
    Matcher found = PLACEHOLDER.matcher(text);
    while (found.find()) {
      if (found.group(1) == null) {
        found.appendReplacement(plain, "\\${");
      } else {
        found.appendReplacement(plain, "");
        texts.add(plain.toString());
        plain.setLength(0);
        placeholders.add(placeholder(place, found, names));
      }
    }
    texts.add(found.appendTail(plain).toString());
    return new Template(texts, placeholders);
  }

  private static Placeholder placeholder(Value place, Matcher found, List<String> names) {
    String name = found.group(1);
    String format = found.group(2) == null ? "" : found.group(2);
    if (found.group(3).isEmpty()) {
      throw place.wrong("a placeholder lacks its }");
    }
    if (!names.contains(name)) {
      String unknown =
          names.isEmpty()
              ? "there are no placeholders here"
              : Nearest.unknown("placeholder", name.replaceAll("\\s", " "), names);
      throw place.wrong(unknown + " (a plain ${ is written $${)");
    }
    if (!name.equals(NODES) && !format.isEmpty() && !format.equals(BASE64)) {
      throw place.wrong("after the colon of ${%s:…} only %s may follow".formatted(name, BASE64));
    }
    return new Placeholder(name, format);
  }

  boolean uses(String name) {
    return placeholders.stream().anyMatch(each -> each.name().equals(name));
  }

  /** Returns whether it is one placeholder and nothing else. */
  boolean isPlaceholder() {
    return texts.equals(List.of("", ""));
  }

  /** Returns the text with the values in it, each escaped. */
  String fill(Map<String, Object> values, UnaryOperator<String> escape) {
    return fill(each -> escape.apply(each.in(values).toString()));
  }

  /** Returns the text with the values in it, and {@link #NODES} as a comma-separated list. */
  String fill(Map<String, Object> values, List<String> nodes) {
    return fill(
        each -> each.in(each.name().equals(NODES) ? Map.of(NODES, nodes) : values).toString());
  }

  String fill(Function<Placeholder, String> replacement) {
    StringBuilder text = new StringBuilder(texts.get(0));
    for (int i = 0; i < placeholders.size(); i++) {
      text.append(replacement.apply(placeholders.get(i))).append(texts.get(i + 1));
    }
    return text.toString();
  }
}
