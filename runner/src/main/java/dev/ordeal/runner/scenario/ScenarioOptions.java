package dev.ordeal.runner.scenario;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.plan.TrialOption;
import dev.ordeal.runner.plan.TrialOptions;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.TimeText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The trial options in the text of a scenario, one per line. Options that determine operations and
 * faults are left out, since the scenario lists these itself.
 */
final class ScenarioOptions {
  /** Options that other lines of a scenario replace, or that do not influence the events. */
  static final Set<String> LEFT_OUT =
      Set.of("on", "target", "workload", "nemesis", "interval", "rate", "name", "check-timeout");

  private ScenarioOptions() {}

  /** Returns the options, in the order of their lines. */
  static List<TrialOption<?>> all() {
    return TrialOptions.ALL.stream()
        .filter(option -> option.kind() != TrialOption.Kind.SETTING)
        .filter(option -> !LEFT_OUT.contains(option.name()))
        .toList();
  }

  /** Returns all words that a line can begin with. */
  static List<String> words() {
    List<String> words = new ArrayList<>(List.of("target", StackLine.WORD, "workload", "world"));
    all().forEach(option -> words.add(word(option)));
    words.add("expect");
    words.add("at");
    words.addAll(StepText.WORDS);
    return words;
  }

  /** Returns the first word of the option's line: its name, but "until" for the time limit. */
  static String word(TrialOption<?> option) {
    return option.name().equals("time-limit") ? "until" : option.name();
  }

  /** Returns the value; durations are exact to the nanosecond, unlike on the command line. */
  static String text(TrialOption<?> option, TrialPlan plan) {
    return option.get().apply(plan) instanceof Duration duration
        ? TimeText.of(duration)
        : option.text(plan);
  }

  /** Returns the value that a scenario has without the option's line; null if it needs one. */
  static String standard(TrialOption<?> option, TrialPlan plan) {
    return switch (option.name()) {
      case "heal" -> "all";
      case "clients" -> Integer.toString(plan.nodes());
      case "client-timeout" -> "2s";
      case "seed" -> "1";
      default -> null;
    };
  }

  static <T> Trial parse(TrialOption<T> option, Trial trial, String text, Registry registry) {
    if (!option.type().label().equals("DURATION")) {
      try {
        return option.parse(trial, text, registry);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(word(option) + ": " + e.getMessage(), e);
      }
    }
    @SuppressWarnings("unchecked") // Only durations have this label.
    T duration = (T) Duration.ofNanos(TimeText.nanos(text));
    return option.set().set(trial, duration, registry);
  }
}
