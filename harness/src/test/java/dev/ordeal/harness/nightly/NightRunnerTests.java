package dev.ordeal.harness.nightly;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.yaml.Yaml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The order of a night, by a clock that trials move on. */
class NightRunnerTests {
  private static final long SECOND = 1_000_000_000L;
  @TempDir private Path directory;
  private final AtomicLong clock = new AtomicLong();
  private final List<TrialOutcome> heard = new ArrayList<>();
  private boolean interrupted;

  private static NightPlan plan(String yaml) {
    return NightPlan.of(
        NightFile.of(Yaml.parse("n.yml", yaml)),
        Registry.load(),
        Path.of("store"),
        1,
        Shard.WHOLE,
        List.of());
  }

  private List<TrialOutcome> run(NightPlan plan, NightRunner.Runner runner) {
    NightRunner.Listener listener =
        new NightRunner.Listener() {
          @Override
          public void begins(NightTrial trial, int number) {}

          @Override
          public void ended(TrialOutcome outcome) {
            heard.add(outcome);
          }
        };
    List<TrialOutcome> outcomes =
        new NightRunner(plan, runner, clock::get, () -> interrupted, listener).run();
    assertThat(heard).isEqualTo(outcomes);
    assertThat(outcomes).extracting(TrialOutcome::trial).isEqualTo(plan.trials());
    return outcomes;
  }

  private TrialResult result(TrialPlan plan, Verdict verdict) {
    RunDirectory run = new RunDirectory(directory, "x", Instant.EPOCH);
    try {
      Files.writeString(run.history(), "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new TrialResult(plan, run, List.of(), verdict, List.of(), Optional.empty());
  }

  private NightRunner.Runner taking(long seconds) {
    return (plan, listener) -> {
      clock.addAndGet(seconds * SECOND);
      return result(plan, new Verdict.Valid("fine"));
    };
  }

  private static List<TrialOutcome.Kind> kinds(List<TrialOutcome> outcomes) {
    return outcomes.stream().map(TrialOutcome::kind).toList();
  }

  private static TrialOutcome measured(
      NightTrial trial, TrialOutcome.Kind kind, double okPerSecond) {
    TrialMetrics figures =
        new TrialMetrics(
            9, OptionalDouble.of(okPerSecond), OptionalDouble.empty(), OptionalDouble.empty());
    return new TrialOutcome(trial, kind, "", "", Optional.empty(), 0, figures);
  }

  @Test
  void the_figures_of_a_cell_are_of_new_trials() {
    NightTrial trial =
        plan("{budget: 1m, matrix: [{environments: [sim], seeds: 1}]}").trials().get(0);
    Regression failed = new Regression(trial.plan(), 0, "invalid", "", "", 0);

    ConfigurationSummary figures =
        ConfigurationSummary.of(
            List.of(
                measured(trial, TrialOutcome.Kind.VALID, 100),
                measured(failed.trial(), TrialOutcome.Kind.VALID, 10),
                measured(failed.trial(), TrialOutcome.Kind.VALID, 10)));

    assertThat(figures)
        .isEqualTo(
            new ConfigurationSummary(3, 3, 3, "100.0 ok/s", dev.ordeal.report.Quantities.NONE));
  }

  @Test
  void a_regression_that_was_invalid_stays_so_when_the_harness_fails_in_it() {
    NightTrial trial =
        plan("{budget: 1m, matrix: [{environments: [sim], seeds: 1}]}").trials().get(0);
    Regression invalid = new Regression(trial.plan(), 3, "invalid", "stale", "2026-01-01", 2);
    TrialOutcome error = measured(invalid.trial(), TrialOutcome.Kind.ERROR, 1);
    TrialOutcome again = measured(invalid.trial(), TrialOutcome.Kind.INVALID, 1);

    assertThat(invalid.failedAgain(error))
        .isEqualTo(new Regression(trial.plan(), 3, "invalid", "stale", "2026-01-01", 0));
    assertThat(invalid.failedAgain(error).failedAgain(again))
        .isEqualTo(new Regression(trial.plan(), 3, "invalid", "", "2026-01-01", 0));
    assertThat(new Regression(trial.plan(), 3, "error", "", "", 0).failedAgain(again).kind())
        .isEqualTo("invalid");
  }

  @Test
  void what_the_budget_does_not_reach_is_an_outcome_too() {
    NightPlan plan = plan("{budget: 10s, matrix: [{environments: [sim], seeds: 6}]}");

    List<TrialOutcome> outcomes = run(plan, taking(3));

    // The fourth would need three of the one second that is left.
    assertThat(kinds(outcomes))
        .containsExactly(
            TrialOutcome.Kind.VALID,
            TrialOutcome.Kind.VALID,
            TrialOutcome.Kind.VALID,
            TrialOutcome.Kind.NOT_REACHED,
            TrialOutcome.Kind.NOT_REACHED,
            TrialOutcome.Kind.NOT_REACHED);
    assertThat(clock.get()).isEqualTo(9 * SECOND);
  }

  @Test
  void a_trial_in_real_time_is_begun_only_if_its_time_limit_is_left() {
    NightPlan plan =
        plan(
            """
            budget: 25s
            trial: {time-limit: 10s}
            matrix: [{environments: [local], seeds: 3}]
            """);

    assertThat(kinds(run(plan, taking(8))))
        .containsExactly(TrialOutcome.Kind.VALID, TrialOutcome.Kind.VALID, TrialOutcome.Kind.VALID);
    clock.set(0);
    heard.clear();
    assertThat(kinds(run(plan, taking(16))))
        .containsExactly(
            TrialOutcome.Kind.VALID, TrialOutcome.Kind.NOT_REACHED, TrialOutcome.Kind.NOT_REACHED);
  }

  @Test
  void a_trial_that_crashes_is_a_harness_error_and_the_night_goes_on() {
    NightPlan plan = plan("{budget: 1h, matrix: [{environments: [sim], seeds: 5}]}");
    NightRunner.Runner crashing =
        (trial, listener) -> {
          return switch (heard.size()) {
            case 0 -> throw new IllegalStateException("a bug of ours");
            case 1 -> throw new StackOverflowError();
            case 2 -> throw new TrialException(TrialException.Kind.NEVER_READY, "never ready");
            case 3 -> throw new TrialException(TrialException.Kind.FAILED, "disk full\nmore");
            default -> result(trial, new Verdict.Unknown("gave up"));
          };
        };

    List<TrialOutcome> outcomes = run(plan, crashing);

    assertThat(kinds(outcomes))
        .containsExactly(
            TrialOutcome.Kind.ERROR,
            TrialOutcome.Kind.ERROR,
            TrialOutcome.Kind.ERROR,
            TrialOutcome.Kind.ERROR,
            TrialOutcome.Kind.UNKNOWN);
    assertThat(outcomes)
        .extracting(TrialOutcome::reason)
        .containsExactly(
            "the harness failed: java.lang.IllegalStateException: a bug of ours",
            "the harness failed: java.lang.StackOverflowError",
            "never ready",
            "disk full",
            "gave up");
    // Nothing of them began, so there is nothing to run again.
    assertThat(outcomes).noneMatch(TrialOutcome::failed);
  }

  @Test
  void a_night_that_is_ended_early_begins_no_more() {
    NightPlan plan = plan("{budget: 1h, matrix: [{environments: [sim], seeds: 3}]}");
    NightRunner.Runner ended =
        (trial, listener) -> {
          interrupted = true;
          return result(trial, new Verdict.Valid("fine"));
        };

    assertThat(kinds(run(plan, ended)))
        .containsExactly(
            TrialOutcome.Kind.VALID, TrialOutcome.Kind.NOT_REACHED, TrialOutcome.Kind.NOT_REACHED);
  }

  @Test
  void no_trial_begins_after_an_interrupted_one() {
    NightPlan plan = plan("{budget: 1h, matrix: [{environments: [sim], seeds: 4}]}");
    NightRunner.Runner ended =
        (trial, listener) -> {
          if (heard.size() == 1) {
            throw new TrialException(TrialException.Kind.INTERRUPTED, "interrupted");
          }
          return result(trial, new Verdict.Valid("fine"));
        };

    assertThat(kinds(run(plan, ended)))
        .containsExactly(
            TrialOutcome.Kind.VALID,
            TrialOutcome.Kind.INTERRUPTED,
            TrialOutcome.Kind.NOT_REACHED,
            TrialOutcome.Kind.NOT_REACHED);
  }
}
