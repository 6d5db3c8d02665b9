package dev.ordeal.environments.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.real.RealDisk;
import dev.ordeal.targetapi.installed.CommandResult;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * The disks of all nodes, for trials with faults that need them. {@code disks.pl} mounts them in a
 * process with a mount namespace of its own. No other process sees these mounts, and the kernel
 * removes them when the process ends. Needs root.
 */
final class LocalDisks implements AutoCloseable {
  private static final String PROGRAM = "disks.pl";
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** Mounts a device and runs a command. Only the processes of that command see the mount. */
  private static final String MOUNT = "mount -t ext4 \"$0\" \"$1\" && shift && exec \"$@\"";

  private final Path directory;
  private final Map<String, String> environment;
  private final Process holder;

  private LocalDisks(Path directory, Map<String, String> environment, Process holder) {
    this.directory = directory;
    this.environment = environment;
    this.holder = holder;
  }

  /** Returns where a cluster keeps the files of its disks. */
  static Path in(WorkDirectory cluster) {
    return cluster.nodeDirectory("disks");
  }

  /**
   * Creates the disks.
   *
   * @param directory an empty directory for their files
   * @throws EnvironmentException if this machine or user cannot do that
   */
  static LocalDisks create(Path directory, ClusterPlan plan, HarnessId harness)
      throws EnvironmentException {
    Path log = directory.resolve("log");
    try (InputStream program = HarnessId.class.getResourceAsStream(PROGRAM)) {
      Files.createDirectories(directory);
      Files.copy(program, directory.resolve(PROGRAM));
      List<String> command = OwnMounts.command();
      command.addAll(List.of("perl", directory.resolve(PROGRAM).toString(), "hold"));
      command.addAll(plan.nodes());
      String groups = plan.slowsDisks() ? "yes" : "";
      Map<String, String> environment =
          Map.of("DISKS", directory.toString(), "TRIAL", plan.cluster(), "GROUPS", groups);
      ProcessBuilder builder =
          new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
      builder.environment().putAll(environment);
      builder.environment().putAll(ProcessTags.variables(harness, plan.cluster(), "disks"));
      LocalDisks disks = new LocalDisks(directory, environment, builder.start());
      disks.awaitDevices(plan.nodes(), log);
      return disks;
    } catch (IOException e) {
      throw new EnvironmentException(
          "faults of disks and power on local need root, ext4, loop devices and perl (%s). Use --on docker or --on sim."
              .formatted(e.getMessage()),
          e);
    }
  }

  private void awaitDevices(List<String> nodes, Path log) throws IOException {
    BooleanSupplier exist = () -> nodes.stream().allMatch(node -> Files.exists(device(node)));
    PauseObserver.await(PATIENCE, () -> exist.getAsBoolean() || !holder.isAlive());
    if (!exist.getAsBoolean()) {
      close();
      throw new IOException(lastLine(Files.readString(log, UTF_8)));
    }
  }

  private static String lastLine(String text) {
    return text.lines().filter(line -> !line.isBlank()).reduce((a, b) -> b).orElse("no reason");
  }

  private Path device(String node) {
    return directory.resolve(node + ".device");
  }

  /** Returns where the harness finds the files on a node's disk, whether the node runs or not. */
  Path files(String node) {
    return Path.of("/proc", Long.toString(holder.pid()), "root").resolve(relative(node));
  }

  private Path relative(String node) {
    return Path.of("/").relativize(directory.resolve(node));
  }

  /** Returns a command that mounts the node's disk at a directory, and then runs the given one. */
  List<String> command(String node, Path at, List<String> command) throws IOException {
    String device = Files.readString(device(node), UTF_8).strip();
    String join =
        new WriteLimits(directory)
            .group(node)
            .map("echo $$ > '%s/cgroup.procs' && "::formatted)
            .orElse("");
    List<String> whole = OwnMounts.command();
    whole.addAll(List.of("/bin/sh", "-c", join + MOUNT, device, at.toString()));
    whole.addAll(command);
    return whole;
  }

  /** Returns the disk of a node. */
  RealDisk of(String node) {
    return new Disk(this, node);
  }

  private record Disk(LocalDisks disks, String node) implements RealDisk {
    @Override
    public List<String> run(String... arguments) {
      try {
        return disks.run(arguments);
      } catch (IOException e) {
        throw new UncheckedIOException(e.getMessage(), e);
      }
    }
  }

  private List<String> run(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("nsenter", "--mount", "--target"));
    command.addAll(List.of(Long.toString(holder.pid()), "perl"));
    command.add(directory.resolve(PROGRAM).toString());
    command.addAll(List.of(arguments));
    ProcessBuilder program = new ProcessBuilder(command);
    program.environment().putAll(environment);
    return CommandResult.of(program, Duration.ofMinutes(2)).linesOrThrow();
  }

  /**
   * Ends the process that holds the disks, and with it their mounts and devices. The processes of
   * the nodes must have ended.
   */
  @Override
  public void close() {
    holder.destroyForcibly();
    PauseObserver.await(() -> !holder.isAlive());
  }
}
