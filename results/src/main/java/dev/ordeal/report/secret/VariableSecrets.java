package dev.ordeal.report.secret;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what may be secret in a variable of a file such as {@code .env}, whatever its name. */
final class VariableSecrets {
  /** A shorter value is more likely a setting, unless its name calls it a secret. */
  private static final int LONG = 10;

  /** Masking these well-known defaults would hide ordinary words of a log. */
  private static final Set<String> WELL_KNOWN =
      Set.of(
          "password",
          "passwd",
          "secret",
          "example",
          "changeme",
          "postgres",
          "postgresql",
          "mariadb",
          "mongodb",
          "rabbitmq",
          "minioadmin",
          "elastic",
          "default",
          "123456",
          "production",
          "development");

  private static final Pattern ADDRESS =
      Pattern.compile(
          "[a-zA-Z][\\w+.:-]*://(?:(?<user>[^/?#]*)@)?[^/?#]*(?<path>[^?#]*)(?<query>.*)");

  /** Messages name the hosts that a stack calls, and {@code --share} needs them. */
  private static final Pattern HOST =
      Pattern.compile("[a-z\\d-]+(\\.[a-z\\d-]+)*\\.[a-z]+(:\\d+)?|[\\d.]+:\\d+|[a-z-]+:\\d{1,5}");

  private VariableSecrets() {}

  static Stream<String> in(String name, String value) {
    Matcher address = ADDRESS.matcher(value);
    Stream<String> found;
    if (address.matches()) {
      found =
          Stream.concat(
              Stream.ofNullable(address.group("user")).flatMap(VariableSecrets::ofUser),
              Stream.of((address.group("path") + address.group("query")).split("[/?#&=;]"))
                  .filter(VariableSecrets::isLong));
    } else {
      boolean isSecret =
          SecretSyntax.isSecret(name, value) || (isLong(value) && !HOST.matcher(value).matches());
      found = isSecret ? Stream.of(value) : Stream.empty();
    }
    return found.filter(each -> !WELL_KNOWN.contains(each.toLowerCase(Locale.ROOT)));
  }

  /** A user without a password is often a key. */
  private static Stream<String> ofUser(String user) {
    String[] parts = user.split(":", 2);
    return Stream.concat(
        Stream.of(parts[0]).filter(VariableSecrets::isLong), Stream.of(parts).skip(1));
  }

  private static boolean isLong(String value) {
    return value.length() >= LONG && !SecretSyntax.isCommon(value);
  }
}
