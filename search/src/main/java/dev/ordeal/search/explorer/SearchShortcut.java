package dev.ordeal.search.explorer;

import dev.ordeal.environments.Shortcut;
import dev.ordeal.environments.simulated.jvm.ImageJava;
import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.harness.TrialPlan;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a search does to save time, and must undo before it believes a result. */
enum SearchShortcut {
  KEPT_CLASSES(
      Shortcut.KEPT_CLASSES,
      Map.of(),
      "ran differently with kept classes, so the search loads new ones"),
  /** Slows polling, and reuses keys. */
  WORLD(
      Shortcut.WORLD,
      Map.of(WorldSettings.SHORTCUTS, false),
      "had another verdict with shortcuts=true, so the search takes none"),
  KEPT_DISKS(
      Shortcut.KEPT_DISKS,
      Map.of(ProgramWorld.KEPT_DISKS, false),
      "had another verdict on kept disks, so the search boots each container afresh"),
  HOSTED_JAVA(
      Shortcut.HOSTED_JAVA,
      ImageJava.TUNED.setting(),
      "had another verdict on JDK 25, so the search runs Java on the images' own JVMs");

  /** Polling and a JVM's own work take more steps. */
  private static final int MORE_STEPS = 10;

  final Shortcut reported;

  /** The setting of the world that turns it off. Classes are a matter of the simulator instead. */
  @SuppressWarnings("ImmutableEnumChecker") // The maps are immutable.
  final Map<String, Object> off;

  final String whyStopped;

  SearchShortcut(Shortcut reported, Map<String, Object> off, String whyStopped) {
    this.reported = reported;
    this.off = off;
    this.whyStopped = whyStopped;
  }

  static List<SearchShortcut> allowedBy(TrialPlan plan) {
    return Stream.of(values()).filter(each -> each.isIn(plan)).toList();
  }

  boolean isIn(TrialPlan plan) {
    return this == HOSTED_JAVA
        ? ImageJava.of(plan.environment()) == ImageJava.HOSTED
        : off.keySet().stream()
            .map(plan.environment().settings()::get)
            .anyMatch(Boolean.TRUE::equals);
  }

  /** Returns such as {@code shortcuts=false}. */
  String setting() {
    return off.entrySet().iterator().next().toString();
  }

  /** A run without the world's shortcuts also boots afresh. */
  TrialPlan without(TrialPlan plan) {
    if (!isIn(plan)) {
      return plan;
    }
    Map<String, Object> changes = new TreeMap<>(off);
    if (this == WORLD) {
      changes.putAll(KEPT_DISKS.off);
    }
    long most = ProgramWorld.DEFAULT.steps();
    if (this != KEPT_DISKS
        && plan.environment().settings().get(WorldSettings.STEPS) instanceof Long steps
        && steps < most) {
      changes.put(WorldSettings.STEPS, Math.min(most, MORE_STEPS * steps));
    }
    return plan.with(plan.environment().with(changes));
  }
}
