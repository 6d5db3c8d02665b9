package dev.ordeal.harness.walk;

import dev.ordeal.simulator.event.ProgramEvent.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Follows the steps of a walk without a system. n2 leads, and a trap springs at the next read. */
final class FakeCluster implements Walk.Position {
  private final List<String> in;
  private final List<EventKind> kinds;
  private Optional<WalkStep.AtEvent> trap = Optional.empty();
  private boolean sprung;
  private long writes;

  FakeCluster(List<String> nodes, List<EventKind> kinds) {
    this.in = new ArrayList<>(nodes);
    this.kinds = kinds;
  }

  void take(WalkStep step) {
    sprung = step instanceof WalkStep.Read && trap.isPresent();
    if (sprung) {
      in.removeAll(trap.orElseThrow().then().nodes());
      removeTraps();
    } else if (step instanceof WalkStep.AtEvent at) {
      trap = Optional.of(at);
    } else if (step instanceof WalkStep.Out) {
      in.removeAll(step.nodes());
    } else if (step instanceof WalkStep.Back) {
      in.removeAll(step.nodes());
      in.addAll(step.nodes());
    } else if (step instanceof WalkStep.Write) {
      writes++;
    }
  }

  @Override
  public long events(List<String> nodes, Kind kind) {
    return nodes.contains("n2") ? 4 * writes : writes;
  }

  @Override
  public long nowNanos() {
    return 0;
  }

  @Override
  public List<String> in() {
    return List.copyOf(in);
  }

  @Override
  public List<EventKind> eventKinds() {
    return kinds;
  }

  @Override
  public boolean sprung() {
    return sprung;
  }

  @Override
  public boolean stalled() {
    return false;
  }

  @Override
  public void removeTraps() {
    trap = Optional.empty();
  }
}
