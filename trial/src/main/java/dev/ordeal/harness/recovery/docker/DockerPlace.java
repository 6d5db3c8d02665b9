package dev.ordeal.harness.recovery.docker;

import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.recovery.Baseline;
import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.Patience;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RecoveryTrials;
import dev.ordeal.harness.recovery.table.Job;
import dev.ordeal.harness.recovery.table.Place;
import dev.ordeal.harness.recovery.table.Report;
import dev.ordeal.harness.scenario.Scenario;
import dev.ordeal.harness.scenario.ScenarioText;
import dev.ordeal.harness.scenario.ScenarioTrial;
import dev.ordeal.harness.walk.Walk;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.report.RunDirectory;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Runs each copy of a stack as one stored {@link DockerTrial}. */
public record DockerPlace(TrialPlan plan, RecoveryTrials trials) implements Place {
  public Scenario scenario(List<WalkStep> steps) {
    return new Scenario(plan, List.of(), List.of(), Optional.empty()).withSteps(steps);
  }

  @Override
  public void run(Work work) throws TrialException, IOException {
    Copy copy = new Copy(work);
    DockerTrial.Ended ended = DockerTrial.run(scenario(trials.inTurn(trials.cells())), copy);
    if (ended.run().isPresent() && !copy.taken.isEmpty()) {
      RunDirectory run = ended.run().get().run();
      run.write(
          run.path().resolve(ScenarioTrial.STEPS),
          ScenarioText.of(scenario(copy.taken), List.of()));
    }
    if (!copy.hasStarted) {
      work.failedToStart(ended.result());
    }
    copy.job.ifPresent(
        job -> work.learn(new Report(job, copy.results, copy.tookEffect, ended.run())));
  }

  /** Turns the jobs of a copy into the steps of its trial. */
  private static final class Copy implements DockerTrial.Guide {
    private final Work work;
    private final Deque<WalkStep> rest = new ArrayDeque<>();
    private final List<WalkStep> taken = new ArrayList<>();
    private Optional<Job> job = Optional.empty();
    private List<RecoveryResult> results = new ArrayList<>();
    private boolean tookEffect;
    private boolean hasStarted;

    Copy(Work work) {
      this.work = work;
    }

    @Override
    public Walk.Steps steps(Scenario scenario) {
      return () -> {
        if (rest.isEmpty()) {
          nextJob();
        }
        Optional<WalkStep> step = Optional.ofNullable(rest.poll());
        // A scenario that ends with a fault waits with full patience, and an await would not.
        step.filter(any -> patience() == Patience.LIMIT).ifPresent(taken::add);
        return step;
      };
    }

    private void nextJob() {
      if (patience() != Patience.LIMIT) {
        taken.add(new WalkStep.AwaitSuite());
      }
      job.ifPresent(
          passed -> work.learn(new Report(passed, results, tookEffect, Optional.empty())));
      results = new ArrayList<>();
      tookEffect = false;
      job = work.next();
      job.ifPresent(next -> rest.addAll(next.steps()));
      if (job.filter(Job.OfCell.class::isInstance).isPresent()) {
        rest.add(new WalkStep.AwaitSuite());
      }
    }

    @Override
    public Patience patience() {
      return rest.isEmpty() && job.isPresent() && job.get() instanceof Job.OfCell trial
          ? trial.kind().patience()
          : Patience.LIMIT;
    }

    @Override
    public void decided(RecoveryResult result, boolean effective) {
      results.add(result);
      tookEffect |= effective;
    }

    @Override
    public void started(Baseline baseline) {
      hasStarted = true;
      work.started(baseline);
    }

    @Override
    public void observed(Observation run) {
      if (hasStarted) {
        work.observed(run);
      }
    }

    @Override
    public void say(String words) {
      work.say(words);
    }

    @Override
    public void working(String activity) {
      work.working(activity);
    }
  }
}
