package dev.ordeal.harness.world.run;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.explore.SeedPath;
import dev.ordeal.harness.explore.Strategy;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.walk.TimeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the runs of a test, one after the other. The first has no faults; it collects the moments
 * at which later runs inject them.
 */
final class TestStrategy implements Strategy {
  private final TestSearch.Request request;
  private final Tally tally = new Tally();

  /** The assumptions that did not hold, one for each run that they ended. */
  private final List<TestSkipped> skipped = new ArrayList<>();

  private long begunNanos;
  private int runs;

  TestStrategy(TestSearch.Request request) {
    this.request = request;
  }

  @Override
  public synchronized SeedPath next() {
    runs++;
    return SeedPath.of(lastSeed());
  }

  @Override
  public synchronized Choice trial(SeedPath path) {
    TestTrial trial =
        new TestTrial(
            request.test(),
            path.seed(),
            runs - 1,
            request.timeLimit().toNanos(),
            List.of(),
            tally.calm(),
            tally.troubled(),
            List.of());
    return new Choice(
        path,
        trial.scripted(request.named()).plan(),
        simulator -> plan -> trial.run(request.named(), simulator));
  }

  @Override
  public synchronized void learn(SeedPath path, SimulatedTrial run) {
    TestSkipped.of(run).ifPresent(skipped::add);
    if (run.verdict().status() == Verdict.Status.VALID) {
      tally.add(run);
    }
    if (runs == 1) {
      begunNanos = System.nanoTime(); // The first run also downloads and loads the classes.
    }
  }

  @Override
  public synchronized int states() {
    return tally.calm().size() + tally.troubled().size();
  }

  @Override
  public boolean isFixed(String setting) {
    return false;
  }

  synchronized long lastSeed() {
    return request.firstSeed() + runs - 1;
  }

  /** Returns whether the first run was skipped, or the budget is used and a fault has landed. */
  synchronized boolean isEnough() {
    return tally.seeds() == 0
        ? !skipped.isEmpty()
        : !tally.lacksFaults() && System.nanoTime() - begunNanos >= request.budget().toNanos();
  }

  /** Sums up a search without a failure. A pass needs a fault, if the test has allowed any. */
  synchronized TestSearch.Outcome outcome(Optional<SeedPath> newClassesSince) {
    if (tally.seeds() == 0) {
      throw skipped.get(0);
    }
    if (tally.lacksFaults()) {
      return new TestSearch.Outcome(
          false,
          "No fault landed in "
              + tally.seeds()
              + (skipped.isEmpty() ? " seeds" : " seeds whose assumptions held")
              + ", so none was tested: allow more seeds, or let the test do more between faults() and heal().");
    }
    newClassesSince.ifPresent(
        seed ->
            tally.note(
                "Seed "
                    + seed
                    + " ran differently with kept classes, so later ones had new classes."));
    if (runs < request.seeds()) {
      tally.note(
          "The budget of %s ended the search before its %s seeds; -Dordeal.budget gives it more time."
              .formatted(TimeText.of(request.budget().toNanos()), request.seeds()));
    }
    if (!skipped.isEmpty()) {
      tally.note(
          "Seeds that a false assumption ended, and that do not count: " + skipped.size() + ".");
    }
    return new TestSearch.Outcome(true, tally.words(request.firstSeed()));
  }
}
