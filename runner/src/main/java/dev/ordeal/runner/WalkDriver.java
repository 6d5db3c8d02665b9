package dev.ordeal.runner;

import dev.ordeal.runner.owntests.StepRunner;
import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.runner.walk.EventKind;
import dev.ordeal.runner.walk.Walk;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walker.TakenStep;
import dev.ordeal.runner.walker.Traps;
import dev.ordeal.runner.walker.Walker;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.List;
import java.util.Optional;

/** Drives a trial by a walk. Its traps count the nodes' events from the start of the cluster. */
final class WalkDriver implements Driver {
  private final Walk walk;
  private final Traps traps;
  private Optional<Walker> walker = Optional.empty();

  WalkDriver(Walk walk, List<String> nodes) {
    this.walk = walk;
    this.traps = new Traps(nodes);
  }

  @Override
  public void start(RunningTrial trial, Runnable heal, Runnable end) {
    start(trial, walk, Optional.empty(), heal, end);
  }

  /** Starts a form of the walk that may run test commands. */
  void start(
      RunningTrial trial, Walk taken, Optional<StepRunner> commands, Runnable heal, Runnable end) {
    Walker started = new Walker(trial, traps, taken, commands);
    walker = Optional.of(started);
    if (!taken.drivesClients()) {
      trial.clients().begin(() -> {});
    }
    // If the cluster has stopped for good or lacks a member, the final phase would only wait again.
    started.begin(
        () -> (trial.stalls().failure().isEmpty() && started.hasAllMembers() ? heal : end).run());
  }

  List<WalkStep> taken() {
    return walker.stream().flatMap(each -> each.steps().stream()).map(TakenStep::step).toList();
  }

  @Override
  public void stop() {
    walker.ifPresent(Walker::close);
  }

  @Override
  public Result result() {
    return walker.map(this::result).orElse(Result.NONE);
  }

  private Result result(Walker walker) {
    List<TakenStep> steps = walker.steps();
    Course course =
        new Course(
                List.of(),
                List.of(),
                steps.stream().map(Course.Taken::of).toList(),
                walker.eventKinds().stream().map(EventKind::words).toList(),
                steps.stream()
                    .map(TakenStep::step)
                    .filter(WalkStep.AtEvent.class::isInstance)
                    .map(trap -> ((WalkStep.AtEvent) trap).kind().words())
                    .toList())
            .withDoubts(walker.doubts());
    return new Result(course.with(traps.seen()), walker.remarks(), Optional.of(walker.serving()));
  }

  @Override
  public boolean isTooBusy() {
    return walker.filter(Walker::isTooBusy).isPresent();
  }

  @Override
  public boolean followsEvents() {
    return true;
  }

  @Override
  public boolean hear(ProgramEvent event) {
    return traps.test(event);
  }
}
