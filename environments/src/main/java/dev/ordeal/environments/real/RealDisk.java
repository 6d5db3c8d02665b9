package dev.ordeal.environments.real;

import dev.ordeal.environments.FsyncTimes;
import java.util.List;

/** A file system of its own for the data of one node, which {@code disks.pl} makes fail. */
public interface RealDisk {

  /** Returns the node's name. */
  String node();

  /** Runs {@code disks.pl} and returns its lines; throws a runtime exception if it fails. */
  List<String> run(String... arguments);

  /**
   * Loses everything that was not forced to disk. The node's processes must be stopped.
   *
   * @param container the first process of a container that is to be killed with it; 0 for none
   */
  default void lose(long container) {
    run("lose", node(), Long.toString(container));
  }

  /**
   * Makes the disk usable again, once the node's processes are gone.
   *
   * @return whether data that was not forced is really lost
   */
  default boolean recover() {
    return run("recover", node()).equals(List.of("lost"));
  }

  /** Takes or returns all free space. */
  default void setFull(boolean full) {
    run(full ? "fill" : "free", node());
  }

  /** Makes the file system fail: until {@link #recover}, it can only be read. */
  default void fail() {
    run("fail", node());
  }

  /**
   * Limits how many writes a second the node can make, or lifts the limit if it is 0. Returns how
   * long some fsyncs took then.
   *
   * @param container a process of the node's container; 0 if the node has a control group instead
   */
  default FsyncTimes limit(int writes, long container) {
    return FsyncTimes.of(run("limit", node(), Integer.toString(writes), Long.toString(container)));
  }

  /** Forces everything that was written so far. */
  default void sync() {
    run("sync", node());
  }
}
