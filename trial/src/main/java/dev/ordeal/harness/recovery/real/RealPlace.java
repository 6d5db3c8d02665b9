package dev.ordeal.harness.recovery.real;

import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.drive.commands.CommandWorkload;
import dev.ordeal.harness.environment.RealStack;
import dev.ordeal.harness.recovery.Baseline;
import dev.ordeal.harness.recovery.ControlRule;
import dev.ordeal.harness.recovery.Coordinator;
import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.Patience;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RecoveryTrials;
import dev.ordeal.harness.recovery.calls.CallMap;
import dev.ordeal.harness.recovery.calls.TrafficMode;
import dev.ordeal.harness.recovery.table.Job;
import dev.ordeal.harness.recovery.table.Place;
import dev.ordeal.harness.recovery.table.Report;
import dev.ordeal.harness.scenario.Scenario;
import dev.ordeal.harness.scenario.ScenarioText;
import dev.ordeal.harness.scenario.ScenarioTrial;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.harness.walk.Walk;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.report.RunDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Runs each copy of a stack as one stored {@link RealTrial}.
 *
 * @param asked the number of copies, if it is not to follow from the machine
 */
public record RealPlace(
    TrialPlan plan, RecoveryTrials trials, RealStack.Copies copies, OptionalInt asked)
    implements Place {
  /** Says why a stack can have only one copy at a time, whatever the machine. */
  public static Optional<String> obstacle(RealStack stack) {
    return stack
        .suite()
        .flatMap(TestSuite::items)
        .filter(
            items ->
                items.write() instanceof TestSuite.OnHost
                    || items.lookUp() instanceof TestSuite.OnHost)
        .map(any -> "the write, list or read command runs on this machine throughout each trial");
  }

  public static String oneCopy(String why) {
    return "Ordeal uses one copy of the stack, since " + why;
  }

  @Override
  public int roomAtStart() throws IOException {
    if (asked.equals(OptionalInt.of(1)) || copies.obstacle().isPresent()) {
      return 1;
    }
    RealStack.Fit fit = copies.fit(/* isStarting= */ true);
    return Math.min(asked.orElse(fit.copies()), fit.starts());
  }

  @Override
  public Duration startLimit() {
    return plan.workload().settings().get(CommandWorkload.SETUP_LIMIT);
  }

  @Override
  public Room room() throws IOException {
    if (asked.equals(OptionalInt.of(1))) {
      return new Room(1, 1, Optional.empty());
    }
    if (copies.obstacle().isPresent()) {
      return one(copies.obstacle().get());
    }
    if (copies.keepsClients()) {
      return one(
          "a program on this machine stays connected to the stack between two runs of the tests");
    }
    if (asked.isPresent()) {
      return new Room(
          asked.getAsInt(), Runtime.getRuntime().availableProcessors(), Optional.empty());
    }
    RealStack.Fit fit = copies.fit(/* isStarting= */ false);
    return fit.obstacle()
        .map(RealPlace::one)
        .orElse(new Room(fit.copies(), fit.starts(), Optional.empty()));
  }

  private static Room one(String why) {
    return new Room(1, 1, Optional.of(oneCopy(why)));
  }

  private Scenario scenario(List<WalkStep> steps) {
    return new Scenario(plan, List.of(), List.of(), Optional.empty()).withSteps(steps);
  }

  /** Returns the scenario that repeats a job. An undisturbed trial has no traffic. */
  public Scenario scenario(Job job) {
    Scenario usual = scenario(job.steps());
    return job instanceof Job.OfCell trial && trial.kind() == Job.Kind.UNDISTURBED
        ? RealTrial.withTraffic(usual, TrafficMode.OFF)
        : usual;
  }

  @Override
  public void run(Work work) throws TrialException, IOException {
    Copy copy = new Copy(work);
    List<WalkStep> all =
        work.firstStart()
            .map(Job::steps)
            .orElse(
                trials.ofRunningStack().isEmpty()
                    ? List.of(new WalkStep.AwaitSuite())
                    : trials.inTurn(trials.ofRunningStack()));
    RealTrial.Ended ended = RealTrial.run(scenario(all), copy, copies);
    if (ended.run().isPresent() && !copy.taken.isEmpty()) {
      RunDirectory run = ended.run().get().run();
      run.write(
          run.path().resolve(ScenarioTrial.STEPS),
          ScenarioText.of(scenario(copy.taken), List.of()));
    }
    if (!copy.hasStarted) {
      work.failedToStart(ended.result());
    }
    if (work.firstStart().isPresent() && ended.run().isEmpty()) {
      copy.results.add(ended.result());
    }
    copy.job
        .filter(any -> !copy.results.isEmpty())
        .ifPresent(job -> work.learn(new Report(job, copy.results, copy.tookEffect, ended.run())));
  }

  /** Turns the jobs of a copy into the steps of its trial. */
  private static final class Copy implements RealTrial.Guide {
    private final Work work;
    private final Deque<WalkStep> rest = new ArrayDeque<>();
    private final List<WalkStep> taken = new ArrayList<>();
    private Optional<Job> job = Optional.empty();
    private List<RecoveryResult> results = new ArrayList<>();
    private boolean tookEffect;
    private boolean hasStarted;

    Copy(Work work) {

      this.work = work;
      work.firstStart().ifPresent(this::begin);
    }

    @Override
    public boolean wantsTraffic() {
      return !(job.orElse(null) instanceof Job.OfCell trial
          && trial.kind() == Job.Kind.UNDISTURBED);
    }

    @Override
    public Coordinator coordinator() {
      return work;
    }

    @Override
    public Walk.Steps steps(Scenario scenario) {
      return () -> {
        if (rest.isEmpty()) {
          nextJob();
        }
        Optional<WalkStep> step = Optional.ofNullable(rest.poll());
        // A scenario that ends with a fault waits with full patience, and an await would not.
        step.filter(any -> !rest.isEmpty() || patience() == Patience.LIMIT).ifPresent(taken::add);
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
      job = Optional.empty();
      work.next().ifPresent(this::begin);
    }

    private void begin(Job next) {
      job = Optional.of(next);
      rest.addAll(next.steps());
      if (next instanceof Job.OfFault) {
        rest.add(new WalkStep.AwaitSuite());
      }
    }

    @Override
    public Patience patience() {
      return job.orElse(null) instanceof Job.OfFault trial
              && (rest.isEmpty() || trial instanceof Job.OfCall)
          ? trial.patience()
          : Patience.LIMIT;
    }

    @Override
    public void learned(CallMap calls) {
      if (job.filter(Job.LearnCalls.class::isInstance).isPresent()) {
        work.learned(calls);
        results.add(RecoveryResult.of(RecoveryResult.Outcome.RECOVERED, "The calls are known."));
      }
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
      work.observed(run);
      if (job.filter(Job.OneRun.class::isInstance).isPresent()) {
        results.add(ControlRule.ofOneRun(run));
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
