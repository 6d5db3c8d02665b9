package dev.ordeal.harness.environment.docker;

import dev.ordeal.harness.environment.FsyncTimes;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;

/** Slows or fills the disk of one node or makes it fail, and repairs it. */
record DiskTrouble(NodeContainer process, NodeDisk disk) {
  /** Begins the fault. {@code disks.pl} checks its effect by writing a file. */
  Effect begin(DiskFault.Kind kind) {
    if (kind == DiskFault.Kind.SLOW) {
      return slow();
    }
    if (kind == DiskFault.Kind.FULL) {
      disk.setFull(true);
      return new Effect(Status.INSTALLED, "a new file found no space");
    }
    disk.fail();
    return new Effect(Status.INSTALLED, "the file system failed and refuses writes");
  }

  /** Ends the fault, and starts the process if it has exited. */
  Effect end(DiskFault.Kind kind) {
    if (kind == DiskFault.Kind.SLOW) {
      return fast();
    }
    if (kind == DiskFault.Kind.FULL) {
      disk.setFull(false);
      return process.hasExited()
          ? started("it has space again")
          : new Effect(Status.INSTALLED, "it has space again; no process had exited");
    }
    // The file system works again only after a new mount, which the running process does not see.
    boolean shouldRun = process.runs() || process.hasExited();
    Effect ended = process.kill();
    if (ended.status() != Status.INSTALLED) {
      return ended;
    }
    disk.recover();
    return shouldRun
        ? started("rebooted with a repaired file system")
        : new Effect(Status.INSTALLED, "the file system is repaired; no process was running");
  }

  /** Has to be repeated after a restart, which gives the container a new control group. */
  Effect slow() {
    long pid = process.pid();
    if (pid == 0) {
      return new Effect(Status.PARTLY, "no process is running; its disk is slow once it starts");
    }
    return disk.limit(FsyncTimes.SLOW_WRITES_PER_SECOND, pid).slow();
  }

  private Effect fast() {
    long pid = process.pid();
    if (pid == 0) {
      return new Effect(Status.INSTALLED, "no process is running, so nothing limits its writes");
    }
    return disk.limit(0, pid).fast();
  }

  private Effect started(String repaired) {
    Effect effect = process.start();
    return new Effect(effect.status(), repaired + "; " + effect.seen());
  }
}
