package dev.ordeal.runner.plan;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.Value;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The options that a YAML file writes below {@code trial:}, named as on the command line;
 * everything else has its default.
 *
 * @param options from an option's name to its value
 * @param settings from a setting's name to its value, as after {@code --set}
 */
public record TrialDetails(Map<String, Value> options, Map<String, Value> settings) {

  /** No options. */
  public static final TrialDetails NONE = new TrialDetails(Map.of(), Map.of());

  private static final String SET = "set";

  /** Copies the maps, in their order. */
  public TrialDetails {
    options = new LinkedHashMap<>(options);
    settings = new LinkedHashMap<>(settings);
  }

  /**
   * Reads the options among these fields.
   *
   * @throws dev.ordeal.targetapi.yaml.FileException if a value is invalid, with its place
   */
  public static TrialDetails read(Fields fields) {
    Map<String, Value> options = new LinkedHashMap<>();
    for (TrialOption<?> option : TrialOptions.ALL) {
      if (option.kind() != TrialOption.Kind.IDENTITY) {
        fields
            .optional(option.name())
            .ifPresent(value -> {
              value.checked(() -> option.type().read(value.plain()));
              options.put(option.name(), value);
            });
      }
    }
    return new TrialDetails(options, fields.optional(SET).map(Value::entries).orElse(Map.of()));
  }

  /** Returns these options, and those of the others that are not given here. */
  public TrialDetails over(TrialDetails others) {
    Map<String, Value> allOptions = new LinkedHashMap<>(others.options);
    allOptions.putAll(options);
    Map<String, Value> allSettings = new LinkedHashMap<>(others.settings);
    allSettings.putAll(settings);
    return new TrialDetails(allOptions, allSettings);
  }

  /** Returns these options with each masked value taken from the others, if it fits the mask. */
  public TrialDetails unmaskedBy(TrialDetails others) {
    Map<String, Value> originals = new LinkedHashMap<>(others.options);
    others.settings.forEach((name, value) -> {
      originals.put(name, value);
      originals.putIfAbsent(name.replaceFirst("^(target|workload)\\.", ""), value);
    });
    return new TrialDetails(unmasked(options, originals), unmasked(settings, originals));
  }

  private static Map<String, Value> unmasked(
      Map<String, Value> stored, Map<String, Value> originals) {
    Map<String, Value> values = new LinkedHashMap<>(stored);
    values.replaceAll((name, value) -> {
      Value original = originals.getOrDefault(name, value);
      return value.scalar().contains(Secrets.MASK)
              && Secrets.masked(name, original.scalar()).equals(value.scalar())
          ? original
          : value;
    });
    return values;
  }

  /** Chooses the options; target and workload must be chosen already. */
  Trial apply(Trial trial, Registry registry) {
    Trial changed = trial;
    for (TrialOption<?> option : TrialOptions.ALL) {
      Value value = options.get(option.name());
      if (value != null) {
        Trial before = changed;
        changed = value.checked(() -> option.read(before, value.plain(), registry));
      }
    }
    for (Map.Entry<String, Value> setting : settings.entrySet()) {
      Trial before = changed;
      changed =
          setting
              .getValue()
              .checked(() -> before.set(setting.getKey(), setting.getValue().plain()));
    }
    return changed;
  }

  /**
   * Returns the options of a plan as a file writes them below {@code trial:}, as JSON values
   * without secrets.
   */
  public static Map<String, Object> of(TrialPlan plan) {
    Map<String, Object> options = new LinkedHashMap<>();
    for (TrialOption<?> option : TrialOptions.ALL) {
      Object value = option.json(plan);
      if (value != null && option.kind() != TrialOption.Kind.IDENTITY) {
        options.put(
            option.name(),
            value instanceof String text ? TrialOptions.shown(option, plan, text) : value);
      }
    }
    Map<String, Object> settings = TrialOptions.settings(plan);
    if (!settings.isEmpty()) {
      options.put(SET, Secrets.masked(settings));
    }
    return options;
  }
}
