package dev.ordeal.environments.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.environments.WorkDirectory;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The control groups that limit how often the nodes of a cluster write to their disks. For each
 * node that has one, {@code disks.pl} writes its path to the file NODE.group.
 *
 * @param directory the files of the cluster's disks; it need not exist
 */
record WriteLimits(Path directory) {
  private static final String SUFFIX = ".group";
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** Returns the limits of a cluster, which has no control groups if its disks cannot be slowed. */
  static WriteLimits of(WorkDirectory cluster) {
    return new WriteLimits(LocalDisks.in(cluster));
  }

  /**
   * Deletes the directory of a cluster after the control groups that it names.
   *
   * @throws IOException if something is still in use; the directory remains then
   */
  static void deleteWithGroups(WorkDirectory cluster) throws IOException {
    of(cluster).remove();
    cluster.delete();
  }

  /** Returns the control group of a node, if it has one. */
  Optional<Path> group(String node) throws IOException {
    Path name = directory.resolve(node + SUFFIX);
    return Files.exists(name) ? Optional.of(read(name)) : Optional.empty();
  }

  /**
   * Lets all nodes write as fast as they can. A process that was killed ends only when the kernel
   * has done its last writes.
   */
  void lift() throws IOException {
    for (Path group : groups()) {
      lift(group.resolve("blkio.throttle.write_iops_device"), "0");
      lift(group.resolve("io.max"), "wiops=max");
    }
  }

  /** Each line of such a file begins with the number of a device. */
  private static void lift(Path limits, String none) throws IOException {
    if (Files.exists(limits)) {
      for (String line : Files.readAllLines(limits, UTF_8)) {
        Files.writeString(limits, line.substring(0, line.indexOf(' ') + 1) + none, UTF_8);
      }
    }
  }

  private void remove() throws IOException {
    lift();
    List<Path> left = new ArrayList<>(groups());
    BooleanSupplier allRemoved =
        () -> {
          left.removeIf(WriteLimits::isRemoved);
          return left.isEmpty();
        };
    if (!PauseObserver.await(PATIENCE, allRemoved)) {
      throw new IOException("processes still use " + left);
    }
  }

  /** The kernel keeps a group until the last writes of its processes are done. */
  private static boolean isRemoved(Path group) {
    try {
      Files.deleteIfExists(group);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private List<Path> groups() throws IOException {
    List<Path> groups = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> names = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
        for (Path name : names) {
          groups.add(read(name));
        }
      }
    }
    return groups;
  }

  private static Path read(Path name) throws IOException {
    return Path.of(Files.readString(name, UTF_8).strip());
  }
}
