package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.harness.target.Violation;
import dev.ordeal.report.secret.Secrets;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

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

  /** Adds the content of one {@code antithesis_assert}. */
  public void add(String node, JsonNode line) {
    String message = Secrets.maskedName(line.path("message").asString(""));
    String type = line.path("assert_type").asString("");
    boolean hit = line.path("hit").asBoolean(false);
    boolean mustHit = line.path("must_hit").asBoolean(false);
    boolean holds = line.path("condition").asBoolean(false);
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
