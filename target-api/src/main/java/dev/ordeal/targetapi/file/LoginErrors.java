package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.RefusedLogin;
import java.util.regex.Pattern;

/** Recognizes a refused login in the errors of servers that Ordeal does not know. */
final class LoginErrors {
  private static final Pattern WORDS =
      Pattern.compile(
          "(?i)authentication[ _]?(failed|required|error)|requires authentication|login (failed|refused)"
              + "|\\b(unauthorized|unauthenticated|wrongpass|noauth|access_refused)\\b|authorization violation"
              + "|(wrong|invalid|incorrect|bad) (user ?name.{1,4})?(password|credentials|auth token)"
              + "|password (is|are) incorrect|no password was provided|password is an empty string|access denied for user");

  private LoginErrors() {}

  /** Returns an error, marked as a {@link RefusedLogin} if its words say so. */
  static String marked(String error) {
    return WORDS.matcher(error).find() && !RefusedLogin.isIn(error)
        ? RefusedLogin.error(error)
        : error;
  }
}
