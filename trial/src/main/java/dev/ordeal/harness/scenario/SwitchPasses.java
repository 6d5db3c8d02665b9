package dev.ordeal.harness.scenario;

import dev.ordeal.harness.shrink.DeltaDebugging;
import dev.ordeal.simulator.race.Switch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Proposes fewer and simpler switches to the {@link Shrinker}. */
record SwitchPasses(Shrinker shrinker) {
  /** Drops the switches that the failure does not need. */
  void drop() {
    DeltaDebugging.fewest(best(), this::fails);
  }

  /** Lets switches begin at the first pass, so that they still land when earlier lines are gone. */
  void widen() {
    change(line -> line.first() == line.last() ? line : line.atPasses(1, line.last()));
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
    for (int i = 0; i < best().size(); i++) {
      List<Switch> lines = new ArrayList<>(best());
      do {
        lines.set(i, change.apply(lines.get(i)));
      } while (!lines.equals(best()) && fails(lines));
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
