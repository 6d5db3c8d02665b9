package dev.ordeal.recovery.overlaps;

import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.walk.Call;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A request of the tests in plain HTTP. A read that they repeat at once counts as one, since they
 * may be waiting for an effect that is allowed to take its time.
 *
 * @param name has the operation of a JSON-RPC or GraphQL request after its path
 * @param first the exchange that causes its calls
 * @param last the exchange that has its answer
 */
public record TestRequest(Call.Request name, boolean isRead, Exchange first, Exchange last) {
  private static final Pattern RPC =
      Pattern.compile("\"method\"\\s*+:\\s*+\"([A-Za-z_./]{1,40})\"");
  private static final Pattern GRAPHQL =
      Pattern.compile(
          "\"query\"\\s*+:\\s*+\"(?:\\s|\\\\n)*+(mutation)?[^{\"]*+\\{(?:\\s|\\\\n)*+([A-Za-z_]{1,40})");
  private static final Pattern READS =
      Pattern.compile(
          "(?:GET|HEAD|OPTIONS) .*|.*[ ./_](?:get|list|search|find|query)(?:[A-Z_]\\w*)?/?");
  private static final Pattern DELETES =
      Pattern.compile(
          "(?i)DELETE .*|.*(?:delete|remove|destroy|revoke|(?:log|sign)[_-]?o(?:ut|ff)).*");

  /** Returns the requests of a run so far. */
  public static List<TestRequest> in(RecordedRun run) {
    List<TestRequest> all = new ArrayList<>();
    Map<String, Integer> counts = new HashMap<>();
    for (Exchange each : run.requests().stream().filter(Exchange::isRepeatable).toList()) {
      if (!all.isEmpty() && all.get(all.size() - 1).isRepeatedBy(each)) {
        TestRequest before = all.remove(all.size() - 1);
        all.add(new TestRequest(before.name, before.isRead, before.first, each));
        continue;
      }
      String body = each.body();
      Optional<MatchResult> graphql = GRAPHQL.matcher(body).results().findFirst();
      Optional<String> operation =
          graphql
              .map(found -> found.group(2))
              .or(() ->
                  RPC.matcher(body)
                      .results()
                      .filter(any -> body.contains("\"params\""))
                      .map(found -> found.group(1))
                      .findFirst())
              .filter(word -> Secrets.maskedName(word).equals(word));
      String name = each.request().name() + operation.map(" "::concat).orElse("");
      all.add(
          new TestRequest(
              new Call.Request(name, counts.merge(name, 1, Integer::sum)),
              graphql.map(found -> found.group(1) == null).orElse(READS.matcher(name).matches()),
              each,
              each));
    }
    return all;
  }

  private boolean isRepeatedBy(Exchange next) {
    return isRead && isSameAs(next);
  }

  /** Returns whether another request has the same first line and body. */
  public boolean isSameAs(Exchange other) {
    return last.line().equals(other.line()) && last.body().equals(other.body());
  }

  /** Returns whether its name says that it deletes something, which may well succeed twice. */
  public boolean namesDeletion() {
    return DELETES.matcher(name.name()).matches();
  }
}
