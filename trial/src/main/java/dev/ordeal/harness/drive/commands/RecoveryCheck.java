package dev.ordeal.harness.drive.commands;

import dev.ordeal.harness.drive.RunningTrial;
import dev.ordeal.harness.drive.commands.RecoveryResult.Outcome;
import dev.ordeal.harness.drive.commands.SuiteRunner.Run;
import dev.ordeal.harness.environment.SimulatedPrograms;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.workload.settings.Durations;
import dev.ordeal.workload.settings.Settings;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Judges a stack by its ordinary tests, which must pass twice in a row before the faults, and again
 * after them. One pass could have met only the healthy one of two replicas.
 */
public final class RecoveryCheck implements StepRunner {
  private static final long SECOND = 1_000_000_000L;
  private static final Duration AFTER_RESTART = Duration.ofSeconds(30);

  /** A run hangs if it takes three times as long as it did without faults, and this much more. */
  private static final Duration SLACK = Duration.ofSeconds(30);

  private final RunningTrial trial;
  private final Settings settings;
  private final Runnable endTrial;
  private final CommandHistory history;
  private final SuiteRunner tests;
  private final Duration limit;
  private Duration runLimit;
  private long usualNanos;
  private long faultsFromNanos;
  private long healedNanos;
  private boolean hasPassed;
  private boolean passedInFault;

  /** The first run that failed after the faults had begun. */
  private Optional<Run> firstFailed = Optional.empty();

  public RecoveryCheck(RunningTrial trial, Settings settings, Runnable endTrial) {
    this.trial = trial;
    this.settings = settings;
    this.endTrial = endTrial;
    this.history = new CommandHistory(trial.recorder());
    this.tests = new SuiteRunner(trial, history);
    this.limit = settings.get(CommandWorkload.RECOVERY_LIMIT);
    this.runLimit = settings.get(CommandWorkload.LIMIT);
  }

  private long now() {
    return trial.scheduler().now();
  }

  /** Calls back once the tests pass without faults; otherwise it ends the trial. */
  public void before(Runnable then) {
    healedNanos = now();
    retry(
        now(),
        settings.get(CommandWorkload.SETUP_LIMIT),
        (first, second) -> {
          usualNanos = second.nanos();
          runLimit = SLACK.plusSeconds(3 * usualNanos / SECOND);
          faultsFromNanos = now();
          firstFailed = Optional.empty();
          then.run();
        },
        error ->
            end(
                Outcome.UNUSABLE_TESTS,
                (hasPassed
                        ? "The tests are flaky or cannot run twice. Without any fault they passed, but never twice in a row: "
                        : "The tests fail without any fault: ")
                    + error
                    + ".",
                ""));
  }

  @Override
  public void take(WalkStep step, Runnable then) {
    boolean waits = ((WalkStep.RunSuite) step).waits();
    run(
        done -> {
          passedInFault |=
              done.error().isEmpty()
                  && !trial.nemesis().inForce().isEmpty()
                  && trial.nemesis().changedAtNanos() <= done.beganNanos();
          if (waits) {
            then.run();
          }
        });
    if (!waits) {
      then.run();
    }
  }

  /** Decides the trial, and ends it. No fault may be in force. */
  public void after() {
    healedNanos = Math.max(faultsFromNanos, trial.nemesis().changedAtNanos());
    hasPassed = false;
    retry(now(), limit, (first, second) -> recovered(first), this::findBlame);
  }

  private void recovered(Run first) {
    long nanos = first.beganNanos() - healedNanos + Math.max(0, first.nanos() - usualNanos);
    String crashes = crashes();
    end(
        new RecoveryResult(
            crashes.isEmpty() ? Outcome.RECOVERED : Outcome.RECOVERED_AFTER_CRASH,
            nanos / 1_000_000,
            "The tests passed again within %s s.%s".formatted(nanos / SECOND + 1, crashes),
            "",
            passedInFault));
  }

  private String crashes() {
    return trial.deployment() instanceof SimulatedPrograms programs
        ? programs.crashesSince(faultsFromNanos).stream()
            .map(words -> " " + Secrets.masked(words) + ".")
            .collect(Collectors.joining())
        : "";
  }

  private void findBlame(String error) {
    String words =
        "the tests still failed %s after the last fault: %s.%s"
            .formatted(Durations.text(limit), error, crashes());
    if (trial.nemesis().changedAtNanos() < faultsFromNanos) {
      end(
          Outcome.UNUSABLE_TESTS,
          "The tests stopped passing without any fault: " + error + ".",
          "");
    } else if (hasPassed) {
      end(
          Outcome.UNCLEAR,
          "The tests are flaky, or the stack has recovered only in part. Some runs passed, but "
              + words,
          "");
    } else {
      restartInTurn(
          ServicesTarget.servicesOf(trial.target()).iterator(),
          words,
          () -> blameStoredState(words, error));
    }
  }

  /** Looks for the service that is stuck. These restarts are not faults of the history. */
  private void restartInTurn(
      Iterator<ServicesTarget.Service> rest, String words, Runnable otherwise) {
    if (!rest.hasNext()) {
      otherwise.run();
      return;
    }
    ServicesTarget.Service service = rest.next();
    Set<String> nodes = new LinkedHashSet<>(service.nodes());
    Cluster cluster = trial.deployment().cluster();
    Runnable check =
        () ->
            retry(
                now(),
                AFTER_RESTART,
                (first, second) ->
                    end(
                        Outcome.BROKEN,
                        "No recovery: %s They passed once %s was restarted."
                            .formatted(words, service.name()),
                        "no recovery without a restart of " + service.name()),
                error -> restartInTurn(rest, words, otherwise));
    whenDone(cluster.kill(nodes), killed -> whenDone(cluster.start(nodes), started -> check.run()));
  }

  /**
   * No restart has helped, so the cause is in files: the stack's damage, or the tests' leftovers.
   */
  private void blameStoredState(String words, String error) {
    Run first = firstFailed.orElseThrow();
    // Even a late run can be interrupted, by a stale connection. Later runs then fail in another
    // way.
    boolean wereUndisturbed =
        TestSuite.of(trial.target()).orElseThrow().isOfHealth()
            || (first.beganNanos() - healedNanos >= limit.toNanos() / 2
                && withoutNumbers(first.error().orElseThrow()).equals(withoutNumbers(error)));
    whenDone(
        trial.deployment().unready(trial.deployment().cluster().nodes()),
        down -> {
          if (wereUndisturbed || !down.isEmpty()) {
            end(
                Outcome.BROKEN,
                "No recovery: " + words + " No restart helped.",
                "no recovery, " + withoutNumbers(error));
          } else {
            end(
                Outcome.UNCLEAR,
                "The stack has lost data, or the tests stumble over their own interrupted run. No restart helped, and "
                    + words,
                "");
          }
        });
  }

  private static String withoutNumbers(String error) {
    return error.replaceAll("\\S*\\d\\S*", "").replaceAll("\\s+", " ").strip();
  }

  private <T> void whenDone(CompletionStage<T> work, Consumer<T> then) {
    work.whenComplete(
        (result, failure) ->
            trial.scheduler().execute(() -> then.accept(work.toCompletableFuture().join())));
  }

  /**
   * Runs the tests with growing pauses, until two runs in a row pass or a run that began after the
   * time has failed.
   */
  private void retry(
      long fromNanos, Duration time, BiConsumer<Run, Run> passed, Consumer<String> failed) {
    long deadline = fromNanos + time.toNanos();
    Consumer<Run> again =
        last -> {
          if (last.beganNanos() >= deadline) {
            failed.accept(last.error().orElseThrow());
          } else {
            long pause =
                Math.min(Math.max(SECOND, (now() - fromNanos) / 2), Math.max(0, deadline - now()));
            trial.scheduler().schedule(now() + pause, () -> retry(fromNanos, time, passed, failed));
          }
        };
    run(
        first -> {
          if (first.error().isPresent()) {
            again.accept(first);
            return;
          }
          hasPassed = true;
          run(
              second ->
                  second
                      .error()
                      .ifPresentOrElse(
                          error -> again.accept(second), () -> passed.accept(first, second)));
        });
  }

  private void run(Consumer<Run> then) {
    tests.run(
        runLimit,
        done -> {
          if (done.error().isPresent() && firstFailed.isEmpty()) {
            firstFailed = Optional.of(done);
          }
          then.accept(done);
        });
  }

  private void end(Outcome outcome, String words, String cause) {
    end(
        new RecoveryResult(
            outcome, (now() - healedNanos) / 1_000_000, words, cause, passedInFault));
  }

  private void end(RecoveryResult result) {
    history.recovered(result);
    endTrial.run();
  }
}
