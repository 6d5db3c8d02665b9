package dev.ordeal.runner;

import dev.ordeal.runner.phases.RunningTrial;
import java.util.ArrayList;
import java.util.List;

/** Lets a {@link Director} drive real nodes, as the confirmation of a simulated failure does. */
final class DirectedDriver implements Driver {
  private final Director director;
  private final List<String> doubts = new ArrayList<>();
  private Runnable stopDirector = () -> {};

  DirectedDriver(Director director) {
    this.director = director;
  }

  @Override
  public void start(RunningTrial trial, Runnable heal, Runnable end) {
    stopDirector = new Stage(trial, doubts::add).begin(director, heal, end);
  }

  @Override
  public void stop() {
    stopDirector.run();
  }

  @Override
  public Result result() {
    return Result.of(new Course(List.of(), List.copyOf(doubts), List.of(), List.of(), List.of()));
  }
}
