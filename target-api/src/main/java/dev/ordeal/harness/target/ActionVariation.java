package dev.ordeal.harness.target;

import dev.ordeal.workload.settings.Setting;
import java.util.List;

/**
 * A variation that matters only to an action or a workload. Half of the walks that have one take
 * it.
 */
public record ActionVariation(Use use, Variation<?> variation) {
  /** What a walk does besides reading, writing and breaking things. */
  public enum Use {
    MEMBERS,
    MAINTENANCE,
    WATCH
  }

  /** Creates one with a single value. */
  public static <T> ActionVariation of(Use use, Setting<T> setting, T value) {
    return new ActionVariation(use, new Variation<>(setting, List.of(value)));
  }

  /** Returns the variations that a target has for these uses. */
  public static List<Variation<?>> offeredBy(Target target, Use... uses) {
    return TargetAbilities.of(target).find(SearchableTarget.class).stream()
        .flatMap(own -> own.actionVariations().stream())
        .filter(each -> List.of(uses).contains(each.use))
        .<Variation<?>>map(ActionVariation::variation)
        .toList();
  }
}
