package dev.ordeal.history;

import dev.ordeal.history.edn.EdnKeyword;
import dev.ordeal.history.edn.EdnReader;
import dev.ordeal.history.edn.EdnSyntaxException;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a logged operation that failed or is indeterminate, and whose error is a sentence instead
 * of EDN: {@code 0 :info :write 3 connection refused: n1}.
 */
final class LoggedFailure {
  private static final Pattern OPERATION =
      Pattern.compile(
          "\\s*(\\d{1,9}|:nemesis)\\s+:(fail|info)\\s+:([^\\s:,]+)(.*)", Pattern.DOTALL);

  /** A number, keyword, nil, string without quotes inside, or anything in brackets. */
  private static final Pattern VALUE =
      Pattern.compile("(nil|-?\\d+|:\\S+|\"[^\"]*\"|[\\[{(].*?[\\])}])(?=[\\s,]|$)");

  private LoggedFailure() {}

  /** Returns process, type, f, value and error, or null if the text is no such operation. */
  static List<Object> forms(String text) throws IOException {
    Matcher operation = OPERATION.matcher(text);
    if (!operation.matches()) {
      return null;
    }
    String who = operation.group(1);
    List<Object> forms = new ArrayList<>();
    forms.add(who.startsWith(":") ? new EdnKeyword(who.substring(1)) : Long.valueOf(who));
    forms.add(new EdnKeyword(operation.group(2)));
    forms.add(new EdnKeyword(operation.group(3)));
    forms.addAll(valueAndError(operation.group(4).replaceAll("^[\\s,]+|(?<![\\s,])[\\s,]++$", "")));
    return forms;
  }

  private static List<Object> valueAndError(String rest) throws IOException {
    Matcher value = VALUE.matcher(rest);
    if (value.lookingAt()) {
      try {
        Object form = new EdnReader(new StringReader(value.group())).next();
        String error = rest.substring(value.end()).replaceAll("^[\\s,]+", "");
        return Arrays.asList(form, error.isEmpty() ? null : error);
      } catch (EdnSyntaxException e) {
        // Then it belongs to the sentence.
        return Arrays.asList(null, rest);
      }
    }
    return Arrays.asList(null, rest);
  }
}
