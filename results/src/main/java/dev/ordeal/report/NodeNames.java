package dev.ordeal.report;

import dev.ordeal.check.Counterexample;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * The names that messages and pages give the nodes of a Compose file, such as {@code worker} for
 * n3. Histories, folders and the causes of failures keep n3, so that they match those of earlier
 * releases.
 */
public record NodeNames(Map<String, String> byNode) {
  public static final NodeNames NONE = new NodeNames(Map.of());

  /** The field of {@code trial.json}. */
  public static final String FIELD = "nodeNames";

  /** A whole word that is not a quoted value, or part of a path, an option or a host name. */
  private static final Pattern NODE =
      Pattern.compile("(?<![\\w/.\"=:@\\\\-])n\\d++(?![\\w/\"@-]|\\.\\w)");

  /** Takes the names from the contents of {@code trial.json}. */
  public static NodeNames from(JsonNode trial) {
    Map<String, String> names = new TreeMap<>();
    trial
        .path(FIELD)
        .properties()
        .forEach(each -> names.put(each.getKey(), each.getValue().asString("")));
    return new NodeNames(names);
  }

  public static NodeNames read(RunDirectory run) throws IOException {
    return from(JsonFiles.read(run.trial(), new ArrayList<>()));
  }

  public boolean isEmpty() {
    return byNode.isEmpty();
  }

  public String of(String node) {
    return byNode.getOrDefault(node, node);
  }

  /** Names the nodes in a sentence, except where it introduces one, as in "n3 is worker". */
  public String in(String words) {
    return NODE.matcher(words)
        .replaceAll(node -> {
          String name = of(node.group());
          return words.startsWith(" is " + name, node.end())
              ? node.group()
              : Matcher.quoteReplacement(name);
        });
  }

  /** Names the nodes in the sentences of a verdict. */
  public Verdict in(Verdict verdict) {
    if (isEmpty()) {
      return verdict;
    }
    String reason = in(verdict.reason());
    if (verdict instanceof Verdict.Invalid invalid) {
      return new Verdict.Invalid(
          reason,
          invalid.findings(),
          invalid.counterexample() == null ? null : in(invalid.counterexample()),
          invalid.anomaly() == null ? null : in(invalid.anomaly()));
    }
    return verdict instanceof Verdict.Valid valid
        ? new Verdict.Valid(reason, valid.findings(), valid.witnesses())
        : new Verdict.Unknown(reason, verdict.findings());
  }

  private Anomaly in(Anomaly anomaly) {
    return new Anomaly(anomaly.kind(), in(anomaly.headline()), anomaly.involved());
  }

  private Counterexample in(Counterexample example) {
    return new Counterexample(
        example.key(),
        in(example.anomaly()),
        in(example.words()),
        example.unplaced(),
        example.around(),
        example.possibleStates(),
        example.longestPrefix(),
        example.places());
  }
}
