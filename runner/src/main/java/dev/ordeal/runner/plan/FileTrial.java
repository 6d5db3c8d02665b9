package dev.ordeal.runner.plan;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.yaml.FileException;
import dev.ordeal.targetapi.yaml.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A trial as a YAML file describes it. Names are looked up only when the plan is made, so that an
 * error can name their place in the file.
 *
 * @param target the system on trial
 * @param workload what clients do
 * @param nemesis what goes wrong, as after {@code --nemesis}
 * @param environment where the nodes run
 * @param details all other options
 * @param namesWorkload whether the file names the workload; if not, the target's usual one runs
 */
public record FileTrial(
    Value target,
    Value workload,
    Value nemesis,
    Value environment,
    TrialDetails details,
    boolean namesWorkload) {

  /** Describes a trial whose file names its workload. */
  public FileTrial(
      Value target, Value workload, Value nemesis, Value environment, TrialDetails details) {
    this(target, workload, nemesis, environment, details, true);
  }

  /**
   * Returns the plan of the trial.
   *
   * @param more adds choices that the file does not make, such as name, store and seed
   * @throws FileException if a name is unknown or the trial is impossible
   */
  public TrialPlan plan(Registry registry, UnaryOperator<Trial> more) {
    Trial trial = Trial.named(workload.text()).seed(0);
    List<Choice> choices = new ArrayList<>();
    choices.add(new Choice("target", target));
    choices.add(new Choice("on", environment));
    if (namesWorkload) {
      choices.add(new Choice("workload", workload));
    }

    for (Choice choice : choices) {
      Trial before = trial;
      trial =
          choice
              .value()
              .checked(() ->
                  TrialOptions.named(choice.option())
                      .parse(before, choice.value().text(), registry));
    }
    // The details may name a Compose file, at whose services a fault can aim.
    Trial detailed = details.apply(trial, registry);
    Trial whole = nemesis.checked(() -> detailed.nemesis(nemesis.text(), registry.faults()));
    TrialPlan plan = nemesis.checked(() -> more.apply(whole).plan());
    Trial.refusal(plan)
        .ifPresent(refusal -> {
          throw nemesis.wrong(refusal);
        });
    return plan;
  }

  private record Choice(String option, Value value) {}
}
