package dev.ordeal.harness.environment.jvm;

import static dev.ordeal.history.text.Json.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.harness.target.Violation;
import dev.ordeal.report.secret.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What programs have asserted through the Antithesis SDK, which appends a line of JSON to a file at
 * the first pass and the first failure of each assertion.
 *
 * @param violations each {@code always} that was false, and each {@code unreachable} that was
 *     reached
 * @param reached for each assertion that must hold at some time, by its message, whether it did
 */
public record SdkAssertions(List<Violation> violations, SortedMap<String, Boolean> reached) {

  /** The environment variable that names the file. */
  static final String VARIABLE = "ANTITHESIS_SDK_LOCAL_OUTPUT";

  /** Reads the file of each node; most programs write none. */
  static SdkAssertions read(Map<String, Path> files) {
    SdkAssertions all = new SdkAssertions(new ArrayList<>(), new TreeMap<>());
    files.forEach((node, file) -> lines(file).forEach(line -> all.add(node, parsed(line))));
    return all;
  }

  private static List<String> lines(Path file) {
    try {
      return Files.exists(file)
          ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList()
          : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A kill can cut a long line short, and the next process appends to that line. */
  static JsonNode parsed(String line) {
    try {
      String last = line.substring(Math.max(0, line.lastIndexOf("{\"antithesis_")));
      return JSON.readTree(last).path("antithesis_assert");
    } catch (JsonProcessingException cutShort) {
      return JSON.missingNode();
    }
  }

  /** Adds the content of one {@code antithesis_assert}. */
  public void add(String node, JsonNode line) {
    String message = Secrets.maskedName(line.path("message").asText());
    String type = line.path("assert_type").asText();
    boolean hit = line.path("hit").asBoolean();
    boolean mustHit = line.path("must_hit").asBoolean();
    boolean holds = line.path("condition").asBoolean();
    boolean unreachable = type.equals("reachability") && !mustHit;
    if (hit && (unreachable || (type.equals("always") && !holds))) {
      JsonNode details = line.path("details");
      violations.add(
          new Violation(
              unreachable ? "unreachable" : "always",
              message,
              "%s %s \"%s\"%s"
                  .formatted(
                      node,
                      unreachable ? "reached" : "found false",
                      message,
                      details.isEmpty() ? "" : " with " + Secrets.masked(details.toString()))));
    } else if (mustHit) {
      reached.merge(message, hit && (holds || type.equals("reachability")), Boolean::logicalOr);
    }
  }

  /** Returns a line for each assertion that must hold at least once, and did not. */
  public static List<String> neverReached(SortedMap<String, Boolean> reached) {
    SortedMap<String, Boolean> missed = new TreeMap<>(reached);
    missed.values().removeIf(held -> held);
    return inWords(missed);
  }

  /** Returns a line for each assertion that must hold at least once, saying whether it did. */
  public static List<String> inWords(SortedMap<String, Boolean> reached) {
    return reached.entrySet().stream()
        .map(each -> (each.getValue() ? "reached: " : "never reached: ") + each.getKey())
        .toList();
  }
}
