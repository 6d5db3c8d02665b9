package dev.ordeal.targetapi.yaml;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the format of Compose's {@code .env}. Compose is the judge of its mistakes. */
public final class EnvFile {
  private static final Pattern ENTRY =
      Pattern.compile(
          "(?m)^\\x{feff}?\\h*+(?:export\\h++)?(?<name>[\\w.-]++)\\h*+[=:]\\h*+"
              + "(?:'(?<literal>(?:[^'\\\\]++|\\\\(?s:.))*+)'|\"(?<quoted>(?:[^\"\\\\]++|\\\\(?s:.))*+)\"|(?<bare>.*))");
  private static final Pattern VARIABLE =
      Pattern.compile("\\$(?:\\$|([A-Za-z_]\\w*+)|\\{(\\w++)(?::?-([^}]*+)|:?\\?[^}]*+)?})");
  private static final Pattern ESCAPE = Pattern.compile("\\\\[nrt\"\\\\$]");

  private EnvFile() {}

  /** Returns the variables of a text, whose values may name exported and earlier ones. */
  public static Map<String, String> parse(String text, Map<String, String> exported) {
    Map<String, String> variables = new LinkedHashMap<>();
    for (Matcher entry = ENTRY.matcher(text); entry.find(); ) {
      String value =
          VARIABLE
              .matcher(template(entry))
              .replaceAll(use -> {
                String name = use.group(use.group(1) == null ? 2 : 1);
                String known =
                    name == null
                        ? "$"
                        : exported.getOrDefault(name, variables.getOrDefault(name, ""));
                return Matcher.quoteReplacement(
                    known.isEmpty() ? Objects.toString(use.group(3), "") : known);
              });
      variables.put(entry.group("name"), value);
    }
    return variables;
  }

  /** Returns a value without its quotes and comment, and with each literal dollar sign twice. */
  private static String template(Matcher entry) {
    if (entry.group("literal") != null) {
      return entry.group("literal").replace("\\'", "'").replace("$", "$$");
    }
    if (entry.group("bare") != null) {
      return entry.group("bare").replaceFirst(" #.*", "").strip();
    }
    return ESCAPE
        .matcher(entry.group("quoted"))
        .replaceAll(escape ->
            Matcher.quoteReplacement(
                escape.group().equals("\\$") ? "$$" : escape.group().translateEscapes()));
  }
}
