package dev.ordeal.runner.scenario;

import dev.ordeal.runner.shrink.DeltaDebugging;
import dev.ordeal.simulator.race.Switch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Proposes fewer and simpler switches to the {@link Shrinker}. */
record SwitchPasses(Shrinker shrinker) {
  private static final int VARIANTS = 4;

  /** Limits the total length of a widened switch's stops, which could otherwise cause a stall. */
  private static final long WIDEST_NANOS = 5_000_000_000L;

  /**
   * Drops all switches of a walk, or halves of them. Any missing switch shifts the rest of a long
   * walk, so single ones wait until that is short.
   */
  void dropMost() {
    if (best().isEmpty()) {
      return;
    }
    Scenario without = shrinker.best().scenario().withSwitches(List.of());
    shrinker.keepIfFailing(VARIANTS, i -> ScenarioVariants.withSameTiming(without, i, 1));
    while (best().size() > 1
        && (fails(best().subList(0, best().size() / 2))
            || fails(best().subList(best().size() / 2, best().size())))) {}
  }

  /** Drops the switches that the failure does not need. */
  void drop() {
    DeltaDebugging.fewest(best(), this::fails);
  }

  /** Lets switches begin at the first pass, so that they still land when earlier lines are gone. */
  void widen() {
    List<Switch> wide = best().stream().map(SwitchPasses::widened).toList();
    if (!wide.equals(best())) {
      fails(wide);
    }
  }

  static Switch widened(Switch line) {
    return line.first() == line.last() || line.nanos() > WIDEST_NANOS / line.last()
        ? line
        : line.atPasses(1, line.last());
  }

  /** Makes each long switch brief, and each as rare as the failure allows. */
  void narrow() {
    change(
        line -> line.nanos() < Switch.NOTICEABLE_NANOS ? line : line.lasting(Switch.BRIEF_NANOS));
    change(line -> line.atPasses(line.first(), (line.first() + line.last()) / 2));
    change(line -> line.atPasses((line.first() + line.last() + 1) / 2, line.last()));
  }

  /** Repeats a change of each line for as long as the failure stays. */
  private void change(UnaryOperator<Switch> change) {
    // A candidate loses the lines that no longer land, so the list is read anew each time.
    for (int i = 0; i < best().size(); ) {
      List<Switch> lines = new ArrayList<>(best());
      lines.set(i, change.apply(lines.get(i)));
      if (lines.equals(best()) || !fails(lines)) {
        i++;
      }
    }
  }

  private List<Switch> best() {
    return shrinker.best().scenario().switches();
  }

  private boolean fails(List<Switch> lines) {
    Scenario candidate = shrinker.best().scenario().withSwitches(lines);
    return shrinker.keepIfFailing(1, any -> candidate);
  }
}
