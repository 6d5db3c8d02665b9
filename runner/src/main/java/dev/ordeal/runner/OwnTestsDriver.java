package dev.ordeal.runner;

import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.runner.owntests.OwnTests;
import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.runner.walk.Walk;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walker.Traps;
import dev.ordeal.runner.walker.Walker;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Drives a trial that a system's own tests judge, by a walk or a schedule of faults. */
final class OwnTestsDriver implements Driver {
  private final OwnTests tests;
  private final TrialScript script;
  private final Optional<WalkDriver> walking;

  OwnTestsDriver(OwnTests tests, TrialScript script, List<String> nodes) {
    this.tests = tests;
    this.script = script;
    this.walking = script.walk().map(walk -> new WalkDriver(walk, nodes));
  }

  @Override
  public void awaitSetup(Scheduler scheduler, Consumer<String> notice, Runnable then) {
    tests.awaitSetup(scheduler, notice, then);
  }

  @Override
  public void start(RunningTrial trial, Runnable heal, Runnable end) {
    tests.begin(
        trial,
        script.walk(),
        new OwnTests.Driving() {
          @Override
          public void beginFaults(Optional<Walk> walk) {
            if (walk.isPresent()) {
              walking
                  .orElseThrow()
                  .start(trial, walk.get(), Optional.of(tests), () -> tests.afterWalk(heal), end);
            } else {
              trial.nemesis().begin(script.schedule());
              trial
                  .scheduler()
                  .schedule(
                      Math.max(
                          trial.scheduler().now(),
                          trial.recorder().schedulerTime(trial.limitNanos())),
                      heal);
            }
          }

          @Override
          public List<WalkStep> taken() {
            return walking.map(WalkDriver::taken).orElse(List.of());
          }

          @Override
          public void take(List<WalkStep> steps, Runnable then) {
            new Walker(
                    trial,
                    new Traps(trial.deployment().cluster().nodes()),
                    new Walk.Listed(steps, true),
                    Optional.of(tests))
                .begin(then);
          }

          @Override
          public void endTrial() {
            end.run();
          }
        });
  }

  @Override
  public void stop() {
    tests.stop();
    walking.ifPresent(WalkDriver::stop);
  }

  @Override
  public void conclude(RunningTrial trial, Runnable end) {
    tests.conclude();
  }

  @Override
  public Driver.Result result() {
    Driver.Result walked = walking.map(WalkDriver::result).orElse(Driver.Result.NONE);
    return new Driver.Result(
        walked.course(),
        Stream.concat(walked.remarks().stream(), tests.remarks().stream()).toList(),
        Optional.empty());
  }

  @Override
  public boolean followsEvents() {
    return true;
  }

  @Override
  public boolean hear(ProgramEvent event) {
    return walking.isPresent() && walking.get().hear(event);
  }
}
