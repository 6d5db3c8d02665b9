package dev.ordeal.runner;

import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;
import java.util.function.Supplier;

/** Lets a simulation test drive its trial. The test heals and checks the cluster itself. */
final class TestDriver implements Driver {
  private final SelfDriven test;
  private final List<WalkStep> faults;
  private Supplier<Course> course = Result.NONE::course;

  /** Takes the test, and the faults that its scenario lists. */
  TestDriver(SelfDriven test, List<WalkStep> faults) {
    this.test = test;
    this.faults = faults;
  }

  @Override
  public void start(RunningTrial trial, Runnable heal, Runnable end) {
    course = test.drive(new TestStage(trial, faults), () -> trial.scheduler().execute(end));
  }

  @Override
  public Result result() {
    return Result.of(course.get());
  }

  /** The test listens at its deployment itself, once it has started. */
  @Override
  public boolean followsEvents() {
    return true;
  }
}
