package dev.ordeal.environments.real;

import dev.ordeal.environments.FsyncTimes;
import dev.ordeal.environments.real.RealNode.State;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The faults of one node, and how they act together. They run one after the other. */
final class NodeFaults {
  private final NodeParts parts;
  private final RealNode process;
  private final Runnable afterStart;
  private final Function<Throwable, String> explain;

  /** The programs that were to be started while the node was paused. */
  private final Set<String> startWhenResumed = new LinkedHashSet<>();

  /** Whether a fault has ended the process, so that the heal of another one must not start it. */
  private boolean isDown;

  private boolean isSlow;

  NodeFaults(NodeParts parts, Function<Throwable, String> explain, Runnable afterStart) {
    this.afterStart = afterStart;
    this.parts = parts;
    this.process = parts.process();
    this.explain = explain;
  }

  Effect kill() {
    isDown = true;
    return process.kill();
  }

  Effect shutDown() throws IOException, InterruptedException {
    if (process.state() == State.PAUSED) {
      return new Effect(Status.REFUSED, "is paused, so it cannot end in order");
    }
    isDown = true;
    return process.shutDown();
  }

  Effect upgrade() throws IOException, InterruptedException {
    if (parts.nextVersion().isEmpty()) {
      return new Effect(Status.REFUSED, "the trial has prepared no next version");
    }
    Effect ended = shutDown();
    if (ended.status() == Status.REFUSED) {
      return ended;
    }
    parts.nextVersion().get().install();
    return ended.and(new Effect(Status.INSTALLED, "has the files of the next version"));
  }

  Effect wipe() {
    Effect killed = kill();
    if (killed.status() != Status.INSTALLED) {
      return killed;
    }
    try {
      int files = parts.data().orElseThrow().erase();
      return killed.and(new Effect(Status.INSTALLED, files + " files are deleted"));
    } catch (IOException | RuntimeException e) { // Such as a disk that is full or has failed.
      return killed.and(
          new Effect(Status.REFUSED, "cannot reset its data directory: " + explain.apply(e)));
    }
  }

  Effect powerOff() throws IOException {
    isDown = true;
    Effect ended = process.powerOff(disk());
    if (ended.status() != Status.INSTALLED) {
      return ended;
    }
    return ended.and(
        disk().recover()
            ? new Effect(Status.INSTALLED, "what was not synced to disk is lost")
            : new Effect(Status.PARTLY, "but the disk kept what was not synced to it"));
  }

  Effect start() throws IOException, InterruptedException {
    State before = process.state();
    if (before == State.PAUSED) {
      return new Effect(Status.REFUSED, "is paused: resume it instead");
    }
    isDown = false;
    Effect started = process.start();
    if (before == State.ENDED) {
      afterStart.run();
    }
    return isSlow && !process.keepsWriteLimit() && started.status() != Status.REFUSED
        ? started.and(slowDown())
        : started;
  }

  /** Starts the process if it has exited by itself. */
  Effect startIfExited() throws IOException, InterruptedException {
    return !isDown && process.state() == State.ENDED
        ? start()
        : new Effect(Status.INSTALLED, "no process had to be started");
  }

  Effect pause() throws IOException {
    return process.state() == State.ENDED ? noProcess(Status.REFUSED) : process.pause();
  }

  Effect resume() throws IOException, InterruptedException {
    Effect effect = process.state() == State.ENDED ? noProcess(Status.INSTALLED) : process.resume();
    for (String program : List.copyOf(startWhenResumed)) {
      startWhenResumed.remove(program);
      effect = effect.and(startProgram(program));
    }
    return effect;
  }

  Effect killProgram(String program) throws IOException, InterruptedException {
    return switch (process.state()) {
      case RUNNING -> process.killProgram(program);
      case PAUSED -> new Effect(Status.REFUSED, "is paused");
      case ENDED -> noProcess(Status.REFUSED);
    };
  }

  Effect startProgram(String program) throws IOException, InterruptedException {
    return switch (process.state()) {
      case RUNNING -> process.startProgram(program);
      case PAUSED -> {
        startWhenResumed.add(program);
        yield new Effect(Status.PARTLY, "is paused: " + program + " starts when it is resumed");
      }
      case ENDED -> noProcess(Status.INSTALLED); // All programs start with the node.
    };
  }

  private Effect noProcess(Status status) {
    return new Effect(status, "has no process: " + process.exit());
  }

  Effect setClock(long nanos) {
    return parts.clock().orElseThrow().set(nanos, process.state() == State.RUNNING);
  }

  /** Begins a fault of the disk. {@code disks.pl} checks its effect by writing a file. */
  Effect spoil(DiskFault.Kind kind) {
    if (kind == DiskFault.Kind.SLOW) {
      isSlow = true;
      return slowDown();
    }
    boolean isDown = process.state() == State.ENDED;
    Status status = isDown ? Status.UNOBSERVED : Status.INSTALLED;
    String doubt = isDown ? ", but no process is running" : "";
    if (kind == DiskFault.Kind.FULL) {
      disk().setFull(true);
      return new Effect(status, "a new file found no space" + doubt);
    }
    disk().fail();
    return new Effect(status, "the file system failed and refuses writes" + doubt);
  }

  private Effect slowDown() {
    return process
        .limitWrites(disk(), FsyncTimes.SLOW_WRITES_PER_SECOND)
        .map(FsyncTimes::slow)
        .orElse(
            new Effect(
                Status.UNOBSERVED, "no process is running; its disk is slow once it starts"));
  }

  /** Ends a fault of the disk, and starts the process if it has exited. */
  Effect restore(DiskFault.Kind kind) throws IOException, InterruptedException {
    if (kind == DiskFault.Kind.SLOW) {
      isSlow = false;
      return process
          .limitWrites(disk(), 0)
          .map(FsyncTimes::fast)
          .orElse(
              new Effect(Status.INSTALLED, "no process is running, so nothing limits its writes"));
    }
    if (kind == DiskFault.Kind.FULL) {
      disk().setFull(false);
      return repaired("it has space again");
    }
    // The file system works again only after a new mount, which a running process does not see.
    Effect ended = process.kill();
    if (ended.status() != Status.INSTALLED) {
      return ended;
    }
    disk().recover();
    return repaired("the file system is repaired");
  }

  private Effect repaired(String how) throws IOException, InterruptedException {
    Effect started = startIfExited();
    return new Effect(started.status(), how + "; " + started.seen());
  }

  private RealDisk disk() {
    return parts.disk().orElseThrow();
  }
}
