package dev.ordeal.harness.world.run;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.runner.Course;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.runner.TrialSimulator;
import dev.ordeal.harness.shell.Shell;
import dev.ordeal.harness.shrink.DeltaDebugging;
import dev.ordeal.harness.walk.StepText;
import dev.ordeal.harness.walk.TimeText;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Runs a test with one seed after the other, until one fails or the budget is used. The first run
 * has no faults; it collects the moments at which later runs inject them.
 */
public final class TestSearch {

  /** The property that lists the faults of a single run. */
  public static final String FAULTS_PROPERTY = "ordeal.faults";

  private static final String NONE = "none";

  /**
   * What to run.
   *
   * @param named has the name and the store for a failing run
   * @param seeds how many to try at most
   * @param budget the real time after the first run at which no further seed begins; shrinking has
   *     a budget of the same size
   * @param timeLimit the simulated time that one run may take
   * @param command runs the test with a first seed
   */
  public record Request(
      TestMethod test,
      Trial named,
      long firstSeed,
      int seeds,
      Duration budget,
      Duration timeLimit,
      LongFunction<String> command) {}

  /** How it ended, in words for the test's output. */
  public record Outcome(boolean passed, String words) {}

  private final Request request;
  private final TrialSimulator simulator;
  private final TrialListener listener;
  private final Tally tally = new Tally();

  /** The seeds after the first in which an assumption did not hold. */
  private int skipped;

  /**
   * Prepares a search.
   *
   * @param listener hears of the run that is stored
   */
  public TestSearch(Request request, TrialSimulator simulator, TrialListener listener) {
    this.request = request;
    this.simulator = simulator;
    this.listener = listener;
  }

  /** Searches. A pass needs at least one fault, if the test has allowed any. */
  public Outcome run() {
    long begun = System.nanoTime();
    TrialSimulator quick = simulator.keepingClasses();
    for (long seed = request.firstSeed(); tally.seeds() + skipped < request.seeds(); seed++) {
      if (isOver(begun) && tally.seeds() > 0 && !tally.lacksFaults()) {
        tally.note(
            "The budget of %s ended the search before its %s seeds; -Dordeal.budget gives it more time."
                .formatted(TimeText.of(request.budget().toNanos()), request.seeds()));
        break;
      }
      TestTrial trial = trial(seed, tally.calm(), tally.troubled());
      try {
        SimulatedTrial run = run(trial, quick);
        if (run.verdict().status() != Verdict.Status.VALID) {
          Optional<Outcome> failure = confirmed(trial, run, quick);
          if (failure.isPresent()) {
            return failure.get();
          }
          tally.note(
              "Seed " + seed + " failed only with kept classes, so later ones had new classes.");
          quick = simulator;
          run = run(trial, simulator);
          if (run.verdict().status() != Verdict.Status.VALID) {
            return confirmed(trial, run, simulator).orElseThrow();
          }
        }
        tally.add(run);
        if (tally.seeds() == 1) {
          begun = System.nanoTime(); // The first run also downloads and loads the classes.
        }
      } catch (TestSkipped e) {
        if (tally.seeds() == 0) {
          throw e;
        }
        skipped++;
      } catch (TrialException e) {
        return notSimulated(e, seed, command(request.firstSeed()) + request.test().omitted());
      }
    }
    if (skipped > 0) {
      tally.note("Seeds that a false assumption ended, and that do not count: " + skipped + ".");
    }
    return tally.lacksFaults()
        ? new Outcome(
            false,
            "No fault landed in "
                + tally.seeds()
                + (skipped == 0 ? " seeds" : " seeds whose assumptions held")
                + ", so none was tested: allow more seeds, or let the test do more between faults() and heal().")
        : new Outcome(true, tally.words(request.firstSeed()));
  }

  /**
   * Runs the first seed alone, with these faults.
   *
   * @param faults lines with semicolons between them, or {@code none}
   * @throws IllegalArgumentException with one line, if they cannot be read
   */
  public Outcome repeat(String faults) {
    List<String> lines =
        faults.strip().equals(NONE)
            ? List.of()
            : Stream.of(faults.split(";", -1)).map(TestFault::read).map(StepText::of).toList();
    TestTrial trial = trial(request.firstSeed(), List.of(), List.of()).with(lines, List.of());
    try {
      SimulatedTrial run = run(trial, simulator);
      return run.verdict().status() == Verdict.Status.VALID
          ? new Outcome(
              true,
              "Passed with seed %s and the faults that were given: %s."
                  .formatted(trial.seed(), faults))
          : failure(store(trial, lines, run), lines, "");
    } catch (TrialException e) {
      return notSimulated(e, trial.seed(), command(trial));
    }
  }

  private boolean isOver(long begunNanos) {
    return System.nanoTime() - begunNanos >= request.budget().toNanos();
  }

  private TestTrial trial(long seed, List<String> calm, List<String> troubled) {
    return new TestTrial(
        request.test(),
        seed,
        tally.seeds() + skipped,
        request.timeLimit().toNanos(),
        List.of(),
        calm,
        troubled,
        List.of());
  }

  private SimulatedTrial run(TestTrial trial, TrialSimulator by) throws TrialException {
    SimulatedTrial run =
        by.run(trial.scripted(request.named()), TestTrial.Reader.class, trial::text);
    TestSkipped.of(run)
        .ifPresent(
            assumption -> {
              throw assumption;
            });
    return run;
  }

  /** Repeats a failed run that had these faults, with new classes and a report. */
  private TrialResult store(TestTrial drawn, List<String> faults, SimulatedTrial failed)
      throws TrialException {
    TestTrial trial = drawn.with(faults, TestOutcome.texts(failed.history(), TestOutcome.START));
    TrialSimulator.Scripted scripted = trial.scripted(request.named().origin(command(trial)));
    return simulator.storeAgain(
        scripted, TestTrial.Reader.class, trial::text, listener, failed.trace());
  }

  /** Shrinks a failure and stores it; empty if it does not repeat with newly loaded classes. */
  private Optional<Outcome> confirmed(TestTrial trial, SimulatedTrial failed, TrialSimulator by)
      throws TrialException {
    List<String> all = faults(failed);
    SimulatedTrial shrunk = shrunk(trial, failed, by);
    List<String> fewest = faults(shrunk);
    TrialResult stored = store(trial, fewest, shrunk);
    if (stored.verdict().status() == Verdict.Status.VALID) {
      return by == simulator
          ? Optional.of(
              new Outcome(
                  false,
                  "%s\nSeed %s failed so, but passed when it ran again: the test is not repeatable.\nReport: %s"
                      .formatted(failed.verdict().reason(), trial.seed(), stored.run().report())))
          : Optional.empty();
    }
    String note = fewest.size() < all.size() ? ", shrunk from " + all.size() : "";
    return Optional.of(
        failure(
            stored,
            fewest,
            " (run %s of the search%s)".formatted(tally.seeds() + skipped + 1, note)));
  }

  private SimulatedTrial shrunk(TestTrial trial, SimulatedTrial failed, TrialSimulator by) {
    long begun = System.nanoTime();
    Optional<String> kind = kind(failed);
    Map<List<String>, SimulatedTrial> failing = new HashMap<>(Map.of(faults(failed), failed));
    List<String> fewest =
        DeltaDebugging.fewest(
            faults(failed),
            some -> {
              if (kind.isEmpty() || isOver(begun)) {
                return false;
              }
              try {
                SimulatedTrial run = run(trial.with(some, List.of()), by);
                if (kind(run).equals(kind) && faults(run).size() == some.size()) {
                  failing.put(some, run);
                }
                return failing.containsKey(some);
              } catch (TrialException | TestSkipped anotherFailure) {
                return false;
              }
            });
    return failing.get(fewest);
  }

  private static List<String> faults(SimulatedTrial run) {
    return run.course().steps().stream().map(Course.Taken::line).toList();
  }

  /**
   * Returns the kind of failure, by which shrinking compares runs; empty if the run did not fail.
   */
  private static Optional<String> kind(SimulatedTrial run) {
    return TestOutcome.texts(run.history(), TestOutcome.END).stream()
        .findFirst()
        .or(() -> run.violations().stream().map(each -> each.violation().rule()).findFirst());
  }

  private String command(long seed) {
    return request.command().apply(seed) + request.test().options();
  }

  private String command(TestTrial trial) {
    String faults = trial.faults().isEmpty() ? NONE : String.join("; ", trial.faults());
    return command(trial.seed())
        + " -D"
        + FAULTS_PROPERTY
        + "="
        + Shell.quoted(faults)
        + request.test().omitted();
  }

  private static Outcome failure(TrialResult result, List<String> faults, String note) {
    StringBuilder words = new StringBuilder(result.verdict().reason());
    TestOutcome.texts(result.history(), TestOutcome.END).stream()
        .skip(1)
        .forEach(frame -> words.append("\n\tat ").append(frame));
    words.append("\nSeed ").append(result.plan().seed()).append(note);
    words.append(faults.isEmpty() ? ", without a fault of the search." : ", with these faults:");
    faults.forEach(line -> words.append("\n  ").append(line));
    result.remarks().forEach(remark -> words.append("\nNote: ").append(remark));
    words.append("\nTo run it again: ").append(result.plan().command());
    words.append("\nReport: ").append(result.run().report());
    return new Outcome(false, words.toString());
  }

  private static Outcome notSimulated(TrialException e, long seed, String command) {
    return new Outcome(
        false,
        "Seed %s could not be simulated: %s\nTo run it again: %s"
            .formatted(seed, e.getMessage(), command));
  }
}
