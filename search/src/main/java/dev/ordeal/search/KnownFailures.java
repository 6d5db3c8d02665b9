package dev.ordeal.search;

import dev.ordeal.harness.TrialException;
import dev.ordeal.report.search.FailureEntry.State;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioTrial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs the scenarios of a search's known folder, and lists each with its state. */
record KnownFailures(
    SearchPlan plan,
    Path folder,
    FailureList list,
    TrialSimulator simulator,
    Consumer<String> notes) {

  private record Checked(ScenarioFile file, Scenario scenario, Recheck runs) {}

  /**
   * Checks all files.
   *
   * @param cutOff ends even the first run of a file
   * @param changed called after each
   */
  void check(Deadline deadline, Deadline cutOff, Runnable changed)
      throws TrialException, IOException, InterruptedException {
    if (!Files.exists(folder)) {
      notes.accept("The folder " + folder + " does not exist, so no failure is known.");
      return;
    }
    List<Path> paths = ScenarioFile.list(folder);
    List<Checked> failingOtherwise = new ArrayList<>();
    for (int i = 0; i < paths.size() && !deadline.interrupted().getAsBoolean(); i++) {
      // Most files end with their first run, so each may take more than an equal share.
      Optional<Checked> checked =
          run(paths.get(i), deadline.share(Math.min(1, 2.0 / (paths.size() - i))), cutOff);
      if (checked.isPresent()
          && checked.get().runs.answer() == Recheck.Answer.FAILS_IN_ANOTHER_WAY) {
        failingOtherwise.add(checked.get());
      } else if (checked.isPresent()) {
        add(checked.get());
      }
      changed.run();
    }
    for (Checked each : failingOtherwise) {
      add(
          new Checked(
              each.file,
              each.scenario,
              each.runs.excusing(
                  other -> list.failing(any -> true).stream().anyMatch(signature(other)::mayBe))));
    }
  }

  private Optional<Checked> run(Path path, Deadline deadline, Deadline cutOff)
      throws InterruptedException {
    try {
      ScenarioFile file = ScenarioFile.read(path, plan.registry());
      String target = file.scenario().plan().target().name();
      if (!target.equals(plan.space().target().name())) {
        notes.accept(path + " did not run: its target is " + target + ".");
        return Optional.empty();
      }
      Scenario scenario = file.on(plan.space());
      return Optional.of(
          new Checked(
              file,
              scenario,
              plan.rechecks(deadline, simulator)
                  .cutOffAt(cutOff)
                  .untilItFails(
                      plan.accepts(path) ? scenario.failingAtStall() : scenario, file.saved())));
    } catch (IOException | TrialException | IllegalArgumentException e) {
      list.put(
          new ListedFailure(
              State.NOT_CHECKED,
              Optional.empty(),
              e.getMessage(),
              path,
              Optional.empty(),
              command(path)));
      return Optional.empty();
    }
  }

  private void add(Checked checked) throws TrialException, IOException {
    Path path = checked.file.path();
    Recheck runs = checked.runs;
    State state =
        switch (runs.answer()) {
          case STILL_FAILS -> plan.accepts(path) ? State.KNOWN : State.BACK_AGAIN;
          case FAILS_IN_ANOTHER_WAY, CANNOT_TELL -> State.NOT_CHECKED;
          case NOT_SEEN, FIXED -> State.NO_LONGER_SEEN;
        };
    Optional<Path> run = Optional.empty();
    boolean isWorse =
        checked.scenario.cause().isPresent()
            && runs.example()
                .filter(each ->
                    each.failure().isWorseThan(checked.scenario.expectedFailure().orElseThrow()))
                .isPresent();
    if ((state != State.KNOWN || isWorse) && runs.example().isPresent()) {
      Recheck.Failed failed = runs.example().get();
      run = Optional.of(failed.store(plan.store(), simulator, this::command).path());
      if (state != State.BACK_AGAIN) {
        Path steps = run.get().resolve(ScenarioTrial.STEPS);
        list.put(
            new ListedFailure(
                State.NEW,
                Optional.of(signature(failed)),
                "A run around " + path + " failed in another way. " + failed.words(),
                steps,
                run,
                command(steps)));
      }
    }
    Optional<Recheck.Failed> seen = runs.same().stream().findFirst();
    // A file that expects a stale read accepts no more than that, even if this run lost the write.
    Optional<Failure> failure =
        seen.map(Recheck.Failed::failure)
            .filter(each -> checked.scenario.cause().map(each.cause()::equals).orElse(true))
            .or(checked.scenario::expectedFailure);
    List<String> settings = checked.file.differences(checked.scenario);
    String words =
        seen.map(Recheck.Failed::words).orElse(runs.words() + ".")
            + (settings.isEmpty() ? "" : " It ran with " + String.join(", ", settings) + ".");
    list.put(
        new ListedFailure(
            state,
            failure.map(each -> Signature.of(each, checked.scenario, plan.space())),
            words,
            path,
            run,
            plan.commands().recheck().apply(path, settings)));
  }

  private Signature signature(Recheck.Failed failed) {
    return Signature.of(failed.failure(), failed.scenario(), plan.space());
  }

  private String command(Path file) {
    return plan.commands().recheck().apply(file, List.of());
  }
}
