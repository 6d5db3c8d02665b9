package dev.ordeal.targetapi.installed;

import java.util.List;
import java.util.stream.Stream;

/** Finds the children of a process, which cannot be found any more once it is dead. */
public final class ProcessTree {
  private ProcessTree() {}

  /** Returns a process and then its descendants, or none if it has ended. */
  public static List<ProcessHandle> of(ProcessHandle process) {
    return process.isAlive()
        ? Stream.concat(Stream.of(process), process.descendants()).toList()
        : List.of();
  }

  /** Kills a process and its descendants. It may be a simulated one, which has no handle. */
  public static void kill(Process process) {
    List<ProcessHandle> children = process.isAlive() ? process.descendants().toList() : List.of();
    process.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
  }
}
