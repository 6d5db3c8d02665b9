package dev.ordeal.environments.docker.cluster;

import dev.ordeal.harness.target.DeletedData;
import dev.ordeal.harness.target.Launch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Deletes the data of nodes, and remembers whose. */
final class DataDeletion {
  private final Map<String, NodeDisk> disks;
  private final Map<String, Launch> launches;
  private final Queue<String> deleted = new ConcurrentLinkedQueue<>();

  /** Creates it for nodes with these disks, and with the files that each launch puts there. */
  DataDeletion(Map<String, NodeDisk> disks, Map<String, Launch> launches) {
    this.disks = disks;
    this.launches = launches;
  }

  /**
   * Leaves an ended node only the files that it expects in an empty directory, and returns how many
   * it had.
   */
  int erase(NodeContainer process) {
    String node = process.node();
    int files = disks.get(node).erase();
    deleted.add(node);
    Map<String, String> expected = launches.get(node).dataFiles();
    if (!expected.isEmpty()) {
      process.add(new TarArchive().files(DockerNodeView.DATA, expected));
      disks.get(node).sync(); // As when a trial begins.
    }
    return files;
  }

  /** Adds a line to the log of a node for each time that its data was deleted. */
  void note(String node, Path log) throws IOException {
    DeletedData.append(node, Collections.frequency(deleted, node), log);
  }
}
