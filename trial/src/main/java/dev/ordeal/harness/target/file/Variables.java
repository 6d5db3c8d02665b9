package dev.ordeal.harness.target.file;

import dev.ordeal.harness.file.Value;
import dev.ordeal.report.secret.Secrets;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fills in {@code ${NAME}} and {@code ${NAME:-default}}. The name of a variable has a capital
 * letter, and that of a {@link Template}'s placeholder has none.
 */
record Variables(Map<String, String> environment) {
  private static final Pattern VARIABLE =
      Pattern.compile("\\$\\$\\{|\\$\\{([a-z\\d_]*+[A-Z]\\w*+)([^}]*+)(}?)");
  private static final String DEFAULT = ":-";

  /** Returns a scalar with the values in it, escaped so that none is taken for a placeholder. */
  String filled(Value text) {
    return VARIABLE
        .matcher(text.scalar())
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    found.group(1) == null
                        ? found.group()
                        : value(text, found).replace("${", "$${")));
  }

  private String value(Value place, MatchResult found) {
    String name = found.group(1);
    String rest = found.group(2);
    if (found.group(3).isEmpty()
        || rest.contains("${")
        || !(rest.isEmpty() || rest.startsWith(DEFAULT))) {
      throw place.wrong(
          "expected ${%s} or ${%1$s:-default} (a plain ${ is written $${)".formatted(name));
    }
    if (!rest.isEmpty() && environment.getOrDefault(name, "").isEmpty()) {
      return rest.substring(DEFAULT.length());
    }
    String value = environment.get(name);
    if (value == null) {
      throw place.wrong(
          "the environment variable %s is not set: set it, or write ${%1$s:-default} (a plain ${ is written $${)"
              .formatted(name));
    }
    Secrets.remember(value);
    return value;
  }

  /** Returns a filled text that is no template. Only a variable may leave it empty. */
  static String plain(Value text) {
    if (text.scalar().matches("\\$\\{\\w+(:-.*)?}")) {
      throw text.wrong(
          "there are no placeholders here, and the name of a variable needs a capital letter");
    }
    return (text.isReplaced() ? text.scalar() : text.text()).replace("$${", "${");
  }
}
