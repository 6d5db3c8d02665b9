package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.real.RealDisk;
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
record NodeDisk(Exec exec, String container, String node, String volume) implements RealDisk {
  private static final String PROGRAM = "ordeal-disks";
  private static final Duration LIMIT = Duration.ofSeconds(50);

  /** Deletes all files for good, and returns how many there were. */
  int erase() {
    return Integer.parseInt(run("erase", node).get(0));
  }

  /** Fails with the reason if this kernel cannot limit writes. */
  void requireLimits() {
    run("limits");
  }

  /** Returns the device, as soon as the disk is ready. */
  String device() {
    return run("device", node).get(0);
  }

  @Override
  public List<String> run(String... arguments) {
    List<String> command = new ArrayList<>(List.of(PROGRAM));
    command.addAll(List.of(arguments));
    return exec.run(container, LIMIT, command);
  }
}
