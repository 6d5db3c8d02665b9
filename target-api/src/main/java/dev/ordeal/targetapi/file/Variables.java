package dev.ordeal.targetapi.file;

import dev.ordeal.report.secret.Secrets;
import dev.ordeal.targetapi.yaml.Value;
import java.util.HashMap;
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

  /** The keys of free texts that have no placeholders. */
  private static final Pattern LITERAL =
      Pattern.compile(
          "/sql/(user|password|setup)|/http(/\\w+)?/(ok|absent|mismatch|fail)/(contains|json/.*)");

  /** A well-formed variable, perhaps escaped. */
  private static final Pattern EXACT =
      Pattern.compile("\\$?\\$\\{([a-z\\d_]*+[A-Z]\\w*+)(|:-[^}]*+)(})");

  /** Returns the scalar below these keys with the values in it. */
  String filled(String keys, Value text) {
    String filled = LITERAL.matcher(keys).matches() ? literal(text) : template(text);
    Secrets.learn(keys.substring(keys.lastIndexOf('/') + 1), filled);
    return filled;
  }

  /** Files from before variables have no escapes here, so what may be meant as it stands stays. */
  private String literal(Value text) {
    String written = text.scalar();
    Matcher whole = VARIABLE.matcher(written);
    if (whole.matches() && whole.group(1) != null) {
      return value(text, whole);
    }
    return EXACT
        .matcher(written)
        .replaceAll(found -> {
          if (found.group().startsWith("$$")) {
            boolean isSqlQuote = written.startsWith("$$", found.end());
            return isSqlQuote ? "$0" : Matcher.quoteReplacement(found.group().substring(1));
          }
          return environment.containsKey(found.group(1)) || !found.group(2).isEmpty()
              ? Matcher.quoteReplacement(value(text, found))
              : "$0";
        });
  }

  /** Escapes the values, so that none is taken for a placeholder. */
  private String template(Value text) {
    return VARIABLE
        .matcher(text.scalar())
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group(1) == null ? found.group() : value(text, found).replace("${", "$${")));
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
      String fallback = rest.substring(DEFAULT.length());
      Secrets.learn(name, fallback);
      return fallback;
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

  /** Escapes a value for a text below these keys, so that it is not taken for a placeholder. */
  static String escaped(String keys, String value) {
    return LITERAL.matcher(keys).matches() ? value : value.replace("${", "$${");
  }

  /** Returns the variables that a text names, with their values; one that is not set is empty. */
  Map<String, String> usedIn(Value text) {
    Map<String, String> used = new HashMap<>();
    VARIABLE
        .matcher(text.scalar())
        .results()
        .filter(found -> found.group(1) != null)
        .forEach(found -> used.put(found.group(1), environment.getOrDefault(found.group(1), "")));
    return used;
  }

  /** Leaves the values out, since a target that holds them may be printed. */
  @Override
  public String toString() {
    return "the environment";
  }

  /** Returns a filled text that is no template. Only a variable may leave it empty. */
  static String plain(Value text) {
    if (!text.isReplaced() && text.scalar().matches("\\$\\{\\w+(:-.*)?}")) {
      throw text.wrong(
          "there are no placeholders here, and the name of a variable needs a capital letter");
    }
    return text.isReplaced() ? text.scalar() : text.text();
  }
}
