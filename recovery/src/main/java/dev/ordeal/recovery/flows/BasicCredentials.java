package dev.ordeal.recovery.flows;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Opens the Base64 of basic authentication, so that a new user's name can be a variable in it. */
final class BasicCredentials {

  private static final Pattern ENCODED =
      Pattern.compile(
          "(?im)(?<=^authorization: )basic ((?:[a-z\\d+/]{4})*+(?:[a-z\\d+/]{2}==|[a-z\\d+/]{3}=)?)$");

  /** No header has a null character, so it marks the credentials that are open. */
  private static final Pattern OPEN = Pattern.compile("(?s)\\x00 (.*?) \\x00");

  private BasicCredentials() {}

  static String opened(String headers) {
    return ENCODED
        .matcher(headers)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                "\0 %s \0"
                    .formatted(
                        new String(Base64.getDecoder().decode(found.group(1)), ISO_8859_1))));
  }

  static String encoded(String headers) {
    return OPEN.matcher(headers)
        .replaceAll(found ->
            "Basic " + Base64.getEncoder().encodeToString(found.group(1).getBytes(ISO_8859_1)));
  }
}
