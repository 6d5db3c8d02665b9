package dev.ordeal.environments.local;

import dev.ordeal.environments.FsyncTimes;
import dev.ordeal.environments.real.RealDisk;
import dev.ordeal.environments.real.RealNode;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Acts on a local process with signals, and observes the effect.
 *
 * @param isUndisturbed tells whether all nodes run and all links work
 */
record LocalNode(NodeProcess process, NodeStarter starter, BooleanSupplier isUndisturbed)
    implements RealNode {

  @Override
  public String node() {
    return process.node();
  }

  @Override
  public State state() {
    if (process.runs()) {
      return State.RUNNING;
    }
    return process.lives() ? State.PAUSED : State.ENDED;
  }

  @Override
  public String exit() {
    return process.situation();
  }

  @Override
  public Effect start() throws IOException, InterruptedException {
    return starter.restart(process, isUndisturbed);
  }

  @Override
  public Effect kill() {
    process.kill();
    return process.awaitGone();
  }

  @Override
  public Effect shutDown() throws IOException {
    return process.shutDown();
  }

  @Override
  public Effect pause() throws IOException {
    // A paused process does not answer. Mark it first, or its silence would count as a defect.
    process.markPaused(true);
    return PauseObserver.stop(process::pids);
  }

  @Override
  public Effect resume() throws IOException {
    List<Long> pids = process.pids();
    Signals.send("CONT", pids);
    Effect effect = PauseObserver.awaitResumed(pids);
    if (effect.status() == Status.INSTALLED) {
      process.markPaused(false);
    }
    return effect;
  }

  @Override
  public Effect killProgram(String program) throws IOException, InterruptedException {
    return process.endProgram(program);
  }

  @Override
  public Effect startProgram(String program) throws IOException, InterruptedException {
    return process.startProgram(program);
  }

  @Override
  public Effect powerOff(RealDisk disk) throws IOException {
    try {
      if (process.lives()) {
        Effect stopped = pause();
        if (stopped.status() != Status.INSTALLED) {
          return stopped;
        }
      }
      disk.lose(0);
    } finally {
      process.kill();
    }
    return process.awaitGone();
  }

  @Override
  public Optional<FsyncTimes> limitWrites(RealDisk disk, int writes) {
    return Optional.of(disk.limit(writes, 0));
  }

  /** Returns true: all processes of a node join the same control group. */
  @Override
  public boolean keepsWriteLimit() {
    return true;
  }
}
