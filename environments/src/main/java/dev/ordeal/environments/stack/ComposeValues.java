package dev.ordeal.environments.stack;

import dev.ordeal.report.secret.Secrets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Reads the values that {@code compose config} prints, whose forms differ between versions of
 * Compose.
 */
public final class ComposeValues {
  private static final Pattern TIME = Pattern.compile("([\\d.]+)(ns|us|µs|ms|s|m|h)");

  private ComposeValues() {}

  public static Optional<String> text(JsonNode value) {
    return value.isValueNode() && !value.isNull()
        ? Optional.of(value.asString(""))
        : Optional.empty();
  }

  /** Reads a list, or a single text. */
  public static List<String> texts(JsonNode value) {
    return value.isArray()
        ? value.valueStream().map(node -> node.asString("")).toList()
        : text(value).stream().toList();
  }

  /** Reads a mapping, or a list of its keys, in the order of the keys. */
  public static Map<String, JsonNode> entries(JsonNode value) {
    Map<String, JsonNode> entries = new TreeMap<>();
    value.properties().forEach(entry -> entries.put(entry.getKey(), entry.getValue()));
    texts(value).forEach(key -> entries.put(key, value.path(key)));
    return entries;
  }

  /** Reads the mode of a file, which is a number, or an octal text. */
  public static Optional<Integer> mode(JsonNode value) {
    return text(value)
        .map(
            text -> value.isNumber() ? value.asInt(0) : Integer.parseInt(text.replace("o", ""), 8));
  }

  /** Reads a time such as {@code 1m30s}; empty for zero, which means the default. */
  public static Optional<Duration> duration(JsonNode value) {
    double nanos =
        TIME.matcher(value.asString(""))
            .results()
            .mapToDouble(part -> Double.parseDouble(part.group(1)) * nanosOf(part.group(2)))
            .sum();
    return nanos == 0 ? Optional.empty() : Optional.of(Duration.ofNanos(Math.round(nanos)));
  }

  private static double nanosOf(String unit) {
    return switch (unit) {
      case "h" -> 3600e9;
      case "m" -> 60e9;
      case "s" -> 1e9;
      case "ms" -> 1e6;
      case "ns" -> 1;
      default -> 1e3;
    };
  }

  /** Reads a command; empty if the image's applies. Compose 1 leaves a text for us to split. */
  public static Optional<List<String>> command(JsonNode value) {
    return value.isArray() ? Optional.of(texts(value)) : text(value).map(ComposeValues::split);
  }

  /** Splits words as Python's {@code shlex} does, which Compose 1 uses. */
  private static List<String> split(String line) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    boolean inWord = false;
    boolean inSingle = false;
    boolean inDouble = false;
    String text = line + " ";
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      boolean separates = Character.isWhitespace(next) && !inSingle && !inDouble;
      if (separates && inWord) {
        words.add(word.toString());
        word.setLength(0);
      } else if (next == '\'' && !inDouble) {
        inSingle = !inSingle;
      } else if (next == '"' && !inSingle) {
        inDouble = !inDouble;
      } else if (next == '\\'
          && !inSingle
          && (!inDouble || "\"\\".indexOf(text.charAt(i + 1)) >= 0)) {
        word.append(text.charAt(++i));
      } else if (!separates) {
        word.append(next);
      }
      inWord = !separates;
    }
    if (inWord) {
      throw new IllegalArgumentException(
          "a command of the Compose file lacks a closing quote: "
              + Secrets.masked(line.replaceAll("\\s+", " ")));
    }
    return words;
  }
}
