package dev.ordeal.harness.environment.docker;

import dev.ordeal.harness.environment.FsyncTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The disk of one node: a file system of its own for the node's data directory. {@code disks.pl}
 * makes it fail, in a container that runs for the whole trial.
 *
 * @param container the container that holds the disks of all nodes
 * @param volume the name of the volume by which the node's container uses the disk
 */
record NodeDisk(Exec exec, String container, String node, String volume) {
  private static final String PROGRAM = "ordeal-disks";
  private static final Duration LIMIT = Duration.ofSeconds(50);

  /**
   * Loses everything that was not forced to disk, and kills the node's processes.
   *
   * @param process the first process of the node's container, which must be paused; 0 if none runs
   */
  void lose(long process) {
    run("lose", node, Long.toString(process));
  }

  /**
   * Makes the disk usable again, once the node's container has ended.
   *
   * @return whether data that was not forced is really lost
   */
  boolean recover() {
    return run("recover", node).equals(List.of("lost"));
  }

  /** Deletes all files for good, and returns how many there were. */
  int erase() {
    return Integer.parseInt(run("erase", node).get(0));
  }

  /** Takes or returns all free space. */
  void setFull(boolean full) {
    run(full ? "fill" : "free", node);
  }

  /** Makes the file system fail: until {@link #recover}, it can only be read. */
  void fail() {
    run("fail", node);
  }

  /**
   * Limits how many writes a second the container of a process can make, or lifts the limit if it
   * is 0. Returns how long some fsyncs of that container took then.
   */
  FsyncTimes limit(int writes, long process) {
    return FsyncTimes.of(run("limit", node, Integer.toString(writes), Long.toString(process)));
  }

  /** Fails with the reason if this kernel cannot limit writes. */
  void requireLimits() {
    run("limits");
  }

  /** Forces everything that was written so far. */
  void sync() {
    run("sync", node);
  }

  /** Returns the device, as soon as the disk is ready. */
  String device() {
    return run("device", node).get(0);
  }

  private List<String> run(String... arguments) {
    List<String> command = new ArrayList<>(List.of(PROGRAM));
    command.addAll(List.of(arguments));
    return exec.run(container, LIMIT, command);
  }
}
