package dev.ordeal.harness.experiment;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.report.RunStore;
import dev.ordeal.runner.plan.FileTrial;
import dev.ordeal.runner.plan.TrialDetails;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.Value;
import dev.ordeal.targetapi.yaml.Yaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The file that describes an experiment; {@code docs/schema/experiment.schema.json} is its schema.
 *
 * @param name the name of the experiment and of its trials in the run store
 * @param hypothesis the hypothesis, for people
 * @param repetitions the number of repetitions
 * @param confidence the confidence level of all intervals, above 0, below 1
 * @param seed the seed from which the seeds of the repetitions are derived; empty for a new one
 * @param trials the trials that must satisfy the conditions
 * @param control the trials of the control group, to compare with
 * @param steadyState the conditions beside a valid verdict
 * @param contradictions the positions of bounds that no value can satisfy, with the reasons
 */
public record ExperimentFile(
    String name,
    String hypothesis,
    int repetitions,
    double confidence,
    OptionalLong seed,
    TrialGroup trials,
    Optional<TrialGroup> control,
    List<Condition> steadyState,
    Map<Value, String> contradictions) {
  private static final List<String> KEYS =
      List.of(
          "name",
          "hypothesis",
          "repetitions",
          "confidence",
          "seed",
          "target",
          "workload",
          "environment",
          "trial",
          "schedule",
          "control",
          "steady-state");
  private static final List<String> CONTROL_KEYS = List.of("target", "trial", "schedule");
  private static final List<String> BOUND_KEYS = List.of("at-least", "at-most", "in");
  private static final List<String> STEADY_STATE_KEYS =
      Stream.concat(Stream.of("verdict"), Metric.words().stream()).toList();
  private static final int REPETITIONS_MAX = 100_000;
  private static final double RATE_MAX = 1e9;

  /** Copies the list and the map. */
  public ExperimentFile {
    steadyState = List.copyOf(steadyState);
    contradictions = new LinkedHashMap<>(contradictions);
  }

  /**
   * Reads a file.
   *
   * @throws dev.ordeal.targetapi.yaml.FileException with the position and the problem in one line
   */
  public static ExperimentFile read(Path file) {
    return of(Yaml.read(file));
  }

  static ExperimentFile of(Value root) {
    Fields fields = root.document(StoredFormat.EXPERIMENT, KEYS);
    TrialGroup trials =
        new TrialGroup(
            new FileTrial(
                fields.optional("target").orElse(root.withText("paxos")).checkedText(),
                fields.optional("workload").orElse(root.withText("register")).checkedText(),
                root.withText("none"),
                fields.required("environment").checkedText(),
                fields.optional("trial").map(TrialGroup::details).orElse(TrialDetails.NONE),
                fields.optional("workload").isPresent()),
            TrialGroup.schedule(fields.required("schedule")));
    Optional<TrialGroup> control =
        fields.optional("control").map(value -> control(value.fields(CONTROL_KEYS), trials));
    return new ExperimentFile(
        name(fields.required("name")),
        fields.required("hypothesis").text(),
        (int) fields.required("repetitions").whole(1, REPETITIONS_MAX),
        fields.optional("confidence").map(ExperimentFile::share).orElse(0.95),
        fields
            .optional("seed")
            .map(seed -> OptionalLong.of(seed.whole(0, Long.MAX_VALUE)))
            .orElse(OptionalLong.empty()),
        trials,
        control,
        steadyState(fields.required("steady-state")),
        contradictions(fields.required("steady-state"), control.isPresent()));
  }

  /** Returns the trials of the control group, which are as the others where it says nothing. */
  private static TrialGroup control(Fields fields, TrialGroup trials) {
    FileTrial other = trials.trial();
    return new TrialGroup(
        new FileTrial(
            fields.optional("target").map(Value::checkedText).orElse(other.target()),
            other.workload(),
            other.nemesis(),
            other.environment(),
            fields
                .optional("trial")
                .map(trial -> TrialGroup.details(trial).over(other.details()))
                .orElse(other.details()),
            other.namesWorkload()),
        fields.optional("schedule").map(TrialGroup::schedule).orElse(trials.schedule()));
  }

  private static String name(Value value) {
    return value.checked(() -> RunStore.checkedName(value.text()));
  }

  /** Returns a share such as {@code 95%}, above 0 and below 1. */
  private static double share(Value value) {
    double share = value.percent();
    if (share <= 0 || share >= 1) {
      throw value.wrong("expected more than 0% and less than 100%, found " + value.scalar());
    }
    return share;
  }

  private static List<Condition> steadyState(Value value) {
    Fields fields = value.fields(STEADY_STATE_KEYS);
    fields.optional("verdict").ifPresent(verdict -> verdict.oneOf(List.of("valid")));
    List<Condition> conditions = new ArrayList<>();
    for (Metric metric : Metric.values()) {
      fields.optional(metric.word()).ifPresent(bounds -> conditions.add(condition(metric, bounds)));
    }
    return conditions;
  }

  /** Found when reading but reported when planning, since a schema cannot express it. */
  private static Map<Value, String> contradictions(Value steadyState, boolean controlled) {
    Fields fields = steadyState.fields(STEADY_STATE_KEYS);
    Map<Value, String> problems = new LinkedHashMap<>();
    for (Metric metric : Metric.values()) {
      fields
          .optional(metric.word())
          .ifPresent(bounds -> {
            Condition condition = condition(metric, bounds);
            if (condition.contradictory()) {
              problems.put(bounds, "'at-least' is above 'at-most'");
            } else if (condition.in() instanceof Condition.Difference && !controlled) {
              problems.put(bounds, "'in: difference' needs a control group: 'control'");
            }
          });
    }
    return problems;
  }

  private static Condition condition(Metric metric, Value value) {
    Fields fields = value.fields(BOUND_KEYS);
    Optional<Value> atLeast = fields.optional("at-least");
    Optional<Value> atMost = fields.optional("at-most");
    if (atLeast.isEmpty() && atMost.isEmpty()) {
      throw value.wrong("'at-least' or 'at-most' is missing here");
    }
    Condition.Scope scope =
        fields.optional("in").map(ExperimentFile::scope).orElse(new Condition.Every());
    return new Condition(metric, bound(metric, atLeast), bound(metric, atMost), scope);
  }

  private static Condition.Scope scope(Value value) {
    return switch (value.scalar()) {
      case "every" -> new Condition.Every();
      case "mean" -> new Condition.Mean();
      case "difference" -> new Condition.Difference();
      default -> {
        if (!value.scalar().endsWith("%")) {
          value.oneOf(List.of("every", "mean", "difference", "a share such as 90%"));
        }
        yield new Condition.InShare(share(value));
      }
    };
  }

  private static OptionalDouble bound(Metric metric, Optional<Value> value) {
    if (value.isEmpty()) {
      return OptionalDouble.empty();
    }
    return OptionalDouble.of(
        switch (metric.unit()) {
          case SHARE -> value.get().percent();
          case PER_SECOND -> value.get().positive(RATE_MAX);
          case SECONDS -> value.get().length().toNanos() / 1e9;
        });
  }

  /**
   * Returns the plan of the trials, with any seed.
   *
   * @throws dev.ordeal.targetapi.yaml.FileException if such a trial is not possible, with the
   *     position
   */
  TrialPlan plan(Registry registry, Path store) {
    contradictions.forEach((bounds, problem) -> {
      throw bounds.wrong(problem);
    });
    return trials.plan(registry, store, name);
  }

  /** Returns the plan of the control group, as {@link #plan} does. */
  Optional<TrialPlan> controlPlan(Registry registry, Path store) {
    return control.map(group -> group.plan(registry, store, name + "-control"));
  }
}
