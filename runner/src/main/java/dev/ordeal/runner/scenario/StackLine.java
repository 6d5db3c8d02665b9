package dev.ordeal.runner.scenario;

import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.workload.settings.Settings;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The line {@code stack}, with which a scenario of a Compose file and its ordinary tests begins. It
 * has the settings of both the target and the workload.
 */
record StackLine(Map<String, Object> ofTarget, Map<String, Object> ofWorkload) {
  static final String WORD = "stack";

  /** The options that its services decide, or that only clients have. */
  static final Set<String> NEEDLESS = Set.of("nodes", "clients", "client-timeout");

  static StackLine split(Map<String, Object> all) {
    StackLine line = new StackLine(new LinkedHashMap<>(), new LinkedHashMap<>());
    Settings limits = new CommandWorkload().settings();
    all.forEach((name, value) ->
        (limits.find(name).isPresent() ? line.ofWorkload : line.ofTarget).put(name, value));
    Optional.ofNullable(all.get("services"))
        .filter(any -> all.containsKey("compose"))
        .ifPresent(nodes -> line.ofTarget.putIfAbsent(ComposeTarget.SERVING, nodes));
    return line;
  }

  static Map<String, Object> of(Scenario scenario) {
    TrialPlan plan = scenario.plan();
    Map<String, Object> all = new LinkedHashMap<>(plan.target().settings().changes());
    all.remove(ComposeTarget.SERVING, all.get("services"));
    all.putAll(plan.workload().settings().changes());
    if (scenario.breaksCalls()) {
      String traffic = CommandWorkload.TRAFFIC.name();
      all.put(traffic, plan.workload().settings().toJson().get(traffic));
    }
    return all;
  }

  /** Leaves out the kind that all verdicts of the tests have. */
  static String expectation(Failure failure) {
    return failure.isWrongAnswer() && !failure.cause().isEmpty()
        ? failure.cause()
        : failure.expectation();
  }

  /** Undoes that: a kind is a single word, and those causes have several. */
  static String withKind(String expectation) {
    return expectation.matches("[^ :]+ .*") ? Failure.HISTORY + ": " + expectation : expectation;
  }
}
