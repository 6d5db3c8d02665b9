package dev.ordeal.harness.experiment;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.nemesis.TimedFault;
import dev.ordeal.runner.plan.FileTrial;
import dev.ordeal.runner.plan.NemesisText;
import dev.ordeal.runner.plan.TrialDetails;
import dev.ordeal.runner.plan.TrialOptions;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The trials of an experiment, or of its control group, which differ only in their seeds.
 *
 * @param trial the trial without its faults
 * @param schedule the faults, each with its position in the file
 */
record TrialGroup(FileTrial trial, List<ScheduledFault> schedule) {
  private static final List<String> FAULT_KEYS = List.of("at", "fault", "for");

  /** All options but the interval, since the schedule determines the times of the faults. */
  private static final List<String> OPTIONS =
      TrialOptions.ofFiles().stream().filter(name -> !name.equals("interval")).toList();

  /** A fault at a fixed time, before its name is resolved. */
  record ScheduledFault(Value position, Value fault, Duration at, Duration length) {}

  /** Copies the list. */
  TrialGroup {
    schedule = List.copyOf(schedule);
  }

  /** Reads the options below {@code trial}. */
  static TrialDetails details(Value trial) {
    return TrialDetails.read(trial.fields(OPTIONS));
  }

  /** Reads the faults below {@code schedule}. */
  static List<ScheduledFault> schedule(Value value) {
    List<ScheduledFault> schedule = new ArrayList<>();
    if (!value.isEmptyList()) {
      for (Value position : value.list()) {
        Fields fields = position.fields(FAULT_KEYS);
        schedule.add(
            new ScheduledFault(
                position,
                fields.required("fault").checkedText(),
                fields.required("at").moment(),
                fields.required("for").length()));
      }
    }
    return schedule;
  }

  /**
   * Returns the plan of the trials, with any seed.
   *
   * @throws dev.ordeal.targetapi.yaml.FileException if such a trial is not possible, with the
   *     position
   */
  TrialPlan plan(Registry registry, Path store, String name) {
    List<TimedFault> faults = new ArrayList<>();
    TrialPlan plan = null;
    for (ScheduledFault each : schedule) {
      Value fault = each.fault();
      faults.add(
          fault.checked(
              () -> NemesisText.fault(fault.text(), each.at(), each.length(), registry.faults())));
      // Plan after each fault, so that an error is reported at the fault that causes it.
      try {
        Value nemesis = fault.withText(NemesisText.timed(faults).text());
        plan = planned(nemesis, registry, store, name);
      } catch (IllegalArgumentException e) {
        throw each.position().wrong(e.getMessage(), e);
      }
    }
    return plan == null ? planned(trial.nemesis(), registry, store, name) : plan;
  }

  private TrialPlan planned(Value nemesis, Registry registry, Path store, String name) {
    return new FileTrial(
            trial.target(),
            trial.workload(),
            nemesis,
            trial.environment(),
            trial.details(),
            trial.namesWorkload())
        .plan(registry, builder -> builder.name(name).store(store));
  }
}
