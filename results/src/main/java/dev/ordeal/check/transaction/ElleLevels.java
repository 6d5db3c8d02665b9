package dev.ordeal.check.transaction;

import java.util.Locale;

/** The names that Elle has for isolation levels. */
final class ElleLevels {
  private ElleLevels() {}

  /**
   * Returns our name of a level; a name that Elle does not have stays as it is, in lower case.
   *
   * @throws IllegalArgumentException if it is a level of Elle that is not decided here
   */
  static String ours(String name) {
    String plain = name.toLowerCase(Locale.ROOT).replaceFirst("^:", "");
    return switch (plain) {
      case "pl-1" -> "read-uncommitted";
      case "pl-2" -> "read-committed";
      case "strong-session-pl-2" -> "strong-session-read-committed";
      case "strong-pl-2" -> "strong-read-committed";
      case "pl-si" -> "snapshot-isolation";
      // Adya's repeatable read differs from serializable only in reads of predicates.
      case "pl-3", "conflict-serializable", "pl-2.99", "repeatable-read" -> "serializable";
      case "pl-ss", "strong-serializable" -> "strict-serializable";
      case "strong-session-read-uncommitted", "strong-session-pl-1" ->
          throw between(name, "read-uncommitted", "strong-session-read-committed");
      case "strong-read-uncommitted", "strong-pl-1" ->
          throw between(name, "read-uncommitted", "strong-read-committed");
      case "monotonic-atomic-view" -> throw between(name, "read-committed", "read-atomic");
      case "cursor-stability",
          "pl-cs",
          "monotonic-view",
          "pl-2l",
          "monotonic-snapshot-read",
          "pl-msr",
          "consistent-view",
          "pl-2+",
          "forward-consistent-view",
          "pl-fcv" ->
          throw between(name, "read-committed", "snapshot-isolation");
      case "update-atomic", "causal-cerone", "prefix", "parallel-snapshot-isolation" ->
          throw between(name, "read-atomic", "snapshot-isolation");
      case "update-serializable", "pl-3u" -> throw between(name, "read-committed", "serializable");
      default -> plain;
    };
  }

  private static IllegalArgumentException between(String name, String weaker, String stronger) {
    return new IllegalArgumentException(
        "Elle's level '%s' is not decided here; it lies between %s and %s, so ask for one of these"
            .formatted(name, weaker, stronger));
  }
}
