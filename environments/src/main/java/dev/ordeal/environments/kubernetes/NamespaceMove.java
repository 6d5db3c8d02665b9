package dev.ordeal.environments.kubernetes;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves manifests from the one namespace that they name into a copy's, with the addresses of their
 * own Services.
 */
record NamespaceMove(String from, String to, List<Manifest> all) {
  private static final String NAMESPACE_KEY =
      "(?i).*namespace|(.*[_.-])?ns|kubernetes\\.io/metadata\\.name";
  private static final String END_OF_NAME = "(?=\\.svc\\b|(?![\\w-]|\\.[a-z0-9]))";

  /** Data in gzip or zip, which may hold any address. */
  private static final String COMPRESSED = "\\A(\\x1f\\uFFFD|PK\\x03\\x04)";

  /** Returns the namespaces that manifests name, other than the copy's. */
  static List<String> named(List<Manifest> all, String own) {
    return all.stream()
        .map(each ->
            each.json()
                .at(each.is("Namespace") ? "/metadata/name" : "/metadata/namespace")
                .asString(""))
        .filter(name -> !name.isEmpty() && !name.equals(own))
        .distinct()
        .sorted()
        .toList();
  }

  private static String anyOf(Stream<String> words) {
    return words
        .map(word -> "|" + Pattern.quote(word))
        .collect(Collectors.joining("", "(?:(?!)", ")"));
  }

  Manifest moved(Manifest manifest) {
    String service = anyOf(all.stream().filter(each -> each.is("Service")).map(Manifest::name));
    // These are db.prod, the domain prod.svc, and a setting such as --namespace=prod.
    Pattern own =
        Pattern.compile(
            "(?i)(?<![\\w-])(?:(%s\\.)%s%s|(?<!\\.)%2$s(?=\\.svc\\b))|(namespace[\"']?[=: ]+[\"']?)%2$s(?![\\w./-])"
                .formatted(service, Pattern.quote(from), END_OF_NAME));
    return manifest.withTexts(text ->
        text.key().matches(NAMESPACE_KEY) && text.value().strip().equals(from)
            ? to
            : own.matcher(text.value()).replaceAll("$1$2" + to));
  }

  /** Returns what finds the moved texts that may still lead to the old namespace. */
  Predicate<String> doubts() {
    String variable =
        anyOf(
            all.stream()
                .map(this::moved)
                .flatMap(each -> each.texts().stream())
                .filter(text -> text.value().strip().equals(from))
                .map(Manifest.Text::key));
    // Either part of an address can be a placeholder, as in ${HOST}.prod and db.$(STAGE).
    return Pattern.compile(
            "(?i)\\.%s\\.svc\\b|(?:[})]|%%\\w|\\$\\w+)\\.%1$s%s|[\\w})]\\.\\$[({]?%s\\b|%s"
                .formatted(Pattern.quote(from), END_OF_NAME, variable, COMPRESSED))
        .asPredicate();
  }
}
