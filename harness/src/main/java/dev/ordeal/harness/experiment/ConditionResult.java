package dev.ordeal.harness.experiment;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;

/**
 * The result of a condition over all repetitions.
 *
 * @param condition the description of the condition
 * @param outcome whether the condition is satisfied
 * @param why the measured values and their confidence intervals, formatted for people
 * @param advice what would decide an unknown outcome, in a sentence; else empty
 */
public record ConditionResult(
    String condition,
    Outcome outcome,
    @JsonProperty("figures") String why,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String advice) {

  /** Gives advice only if the outcome is unknown. */
  public ConditionResult {
    advice = advice == null || outcome != Outcome.UNKNOWN ? "" : advice;
  }

  /** The outcome of a hypothesis or of one of its conditions. */
  public enum Outcome {
    /** The repetitions contradict it. */
    FAILED("refuted"),
    /** The repetitions do not suffice to decide. */
    UNKNOWN("unknown"),
    /** The repetitions confirm it. */
    PASSED("held");

    private final String fileWord;

    Outcome(String fileWord) {
      this.fileWord = fileWord;
    }

    /** Returns the word for people. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the word in JSON, which is that of the first version. */
    @JsonValue
    String fileWord() {
      return fileWord;
    }
  }

  /** Evaluates a condition over the repetitions that have a verdict. */
  static ConditionResult of(Condition condition, List<Repetition> repetitions, double confidence) {
    double[] values = values(repetitions, condition::value);
    if (values.length == 0) {
      return new ConditionResult(
          condition.words(),
          Outcome.UNKNOWN,
          "not measured in any repetition",
          Advice.ofMissing(condition.metric()));
    }
    List<String> why = new ArrayList<>();
    int met = (int) Arrays.stream(values).filter(condition::isMetBy).count();
    why.add(proportion(met, values.length, confidence));
    why.add(spread(condition, values, confidence));
    if (!(condition.in() instanceof Condition.Difference)) {
      double[] control = controlValues(condition, repetitions);
      if (control.length > 0) {
        why.add("control group: " + spread(condition, control, confidence));
      }
    }
    Outcome outcome;
    String advice = "";
    if (condition.in() instanceof Condition.InShare share) {
      Interval proportion = Interval.ofProportion(met, values.length, confidence);
      outcome =
          proportion.high() < share.share()
              ? Outcome.FAILED
              : proportion.low() >= share.share() ? Outcome.PASSED : Outcome.UNKNOWN;
      if (outcome == Outcome.UNKNOWN) {
        advice = Advice.ofShare(met, values.length, share.share(), confidence);
      }
    } else if (condition.in() instanceof Condition.Every) {
      outcome = met < values.length ? Outcome.FAILED : Outcome.PASSED;
    } else {
      outcome = ofMean(condition, values, confidence);
      if (outcome == Outcome.UNKNOWN) {
        advice = Advice.ofMean(condition, values, confidence);
      }
    }
    int missing = repetitions.size() - values.length;
    if (missing > 0) {
      why.add("not measured in " + missing + " of " + repetitions.size() + " repetitions");
      if (outcome == Outcome.PASSED) {
        outcome = Outcome.UNKNOWN;
        advice = Advice.ofMissing(condition.metric());
      }
    }
    return new ConditionResult(condition.words(), outcome, String.join("; ", why), advice);
  }

  /** Returns the same figures with an unknown outcome. */
  ConditionResult undecided(String reason) {
    return new ConditionResult(condition, Outcome.UNKNOWN, why, reason);
  }

  static double[] controlValues(Condition condition, List<Repetition> repetitions) {
    return values(repetitions, each -> each.control().map(condition::value).orElse(null));
  }

  private static double[] values(List<Repetition> repetitions, Function<Repetition, Double> value) {
    return repetitions.stream()
        .map(value)
        .filter(Objects::nonNull)
        .mapToDouble(each -> each)
        .toArray();
  }

  /** Returns the confidence interval of a mean, within the values that are possible. */
  private static Interval mean(Condition condition, double[] values, double confidence) {
    Interval mean = Interval.ofMean(values, confidence);
    return condition.in() instanceof Condition.Difference
        ? mean
        : condition.metric().possible(mean);
  }

  /** Formats a proportion with its confidence interval. */
  static String proportion(int met, int count, double confidence) {
    Interval proportion = Interval.ofProportion(met, count, confidence);
    return String.format(
        Locale.ROOT,
        "met in %d of %d (Wilson %s: %.1f%% to %.1f%%)",
        met,
        count,
        Metric.percent(confidence),
        proportion.low() * 100,
        proportion.high() * 100);
  }

  /** Decides only if the whole confidence interval of the mean is inside or outside the bounds. */
  private static Outcome ofMean(Condition condition, double[] values, double confidence) {
    if (Arrays.stream(values).anyMatch(Double::isInfinite)) {
      // One repetition never recovered, which makes the mean infinite.
      return condition.isMetBy(Double.POSITIVE_INFINITY) ? Outcome.PASSED : Outcome.FAILED;
    }
    if (values.length < 2) {
      return Outcome.UNKNOWN; // A single value has no confidence interval.
    }
    Interval mean = mean(condition, values, confidence);
    boolean below =
        condition.atLeast().isPresent() && mean.high() < condition.atLeast().getAsDouble();
    boolean above = condition.atMost().isPresent() && mean.low() > condition.atMost().getAsDouble();
    if (below || above) {
      return Outcome.FAILED;
    }
    return condition.isMetBy(mean.low()) && condition.isMetBy(mean.high())
        ? Outcome.PASSED
        : Outcome.UNKNOWN;
  }

  private static String spread(Condition condition, double[] values, double confidence) {
    Metric metric = condition.metric();
    double least = Arrays.stream(values).min().orElseThrow();
    double most = Arrays.stream(values).max().orElseThrow();
    String range = metric.words(least) + " to " + metric.words(most);
    if (values.length < 2 || Double.isInfinite(most)) {
      return "from " + range;
    }
    Interval mean = mean(condition, values, confidence);
    return String.format(
        Locale.ROOT,
        "mean %s (t %s: %s to %s), from %s",
        metric.words(Interval.mean(values)),
        Metric.percent(confidence),
        metric.words(mean.low()),
        metric.words(mean.high()),
        range);
  }
}
