package dev.ordeal.environments.simulated.worker;

import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.history.text.Resources;
import dev.ordeal.simulator.Architecture;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.targetapi.installed.CommandResult;
import dev.ordeal.targetapi.installed.ProgramPath;
import dev.ordeal.targetapi.installed.UserCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The engine of this machine, and the options of the containers in which it runs JDK 25. */
public final class WorkerEngine {
  /** Where a container has the {@link WorkerVolume}. */
  public static final Path IMAGES = Path.of("/var/ordeal/images");

  /** A volume that ends with its container. The nodes keep their files there. */
  static final Path TEMPORARY = Path.of("/var/ordeal/tmp");

  private static final String UNIX = "unix://";
  private static final long BYTES_PER_WORKER = 2L << 30;

  /**
   * Variables that describe this machine. The others are passed on, for target files and clients.
   */
  private static final Pattern OF_MACHINE =
      Pattern.compile(
          "PATH|TMPDIR|LANG|LC_.*|LD_(PRELOAD|LIBRARY_PATH)|BASH_(ENV|FUNC_.*)|XDG_CACHE_HOME|SHELLOPTS|(_|JDK_)JAVA_OPTIONS|JAVA_TOOL_OPTIONS|.*\\s.*");

  private static Optional<WorkerEngine> found = Optional.empty();
  private static Optional<IOException> missing = Optional.empty();

  private final Path socket;
  private final Architecture architecture;
  private final boolean isRootless;
  private final int cores;
  private final long memory;
  private Optional<String> image = Optional.empty();

  private WorkerEngine(Path socket) throws IOException {
    // Not as JSON, since this runs before a project's old Jackson is replaced.
    String[] info =
        DockerCommand.query(
                "{{.Architecture}} {{.NCPU}} {{.MemTotal}} {{.SecurityOptions}}", "info")
            .split(" ", 4);
    String processor = info[0];
    this.socket = socket;
    this.architecture =
        Architecture.named(processor)
            .orElseThrow(() ->
                new IOException("its processor " + processor + " is neither x86-64 nor arm64"));
    this.cores = Integer.parseInt(info[1]);
    this.memory = Long.parseLong(info[2]);
    this.isRootless = info[3].contains("name=rootless");
  }

  /** Fails with the end of a sentence that begins "it needs Docker, but". */
  static synchronized WorkerEngine find() throws IOException {
    if (found.isEmpty() && missing.isEmpty()) {
      try {
        found = Optional.of(ask());
      } catch (IOException e) {
        missing = Optional.of(e);
      }
    }
    return found.orElseThrow(missing::get);
  }

  private static WorkerEngine ask() throws IOException {
    if (ProgramPath.folderOf(
            "docker", ProgramPath.folders(System.getenv().getOrDefault("PATH", "")))
        .isEmpty()) {
      throw new IOException("the command docker is missing: install Docker");
    }
    String address = DockerCommand.query("{{.Endpoints.docker.Host}}", "context", "inspect");
    if (!address.startsWith(UNIX)) {
      throw new IOException(
          "the engine at "
              + address
              + " may not see this machine's files: choose a local one with DOCKER_HOST");
    }
    Path socket = Path.of(address.substring(UNIX.length()));
    if (DockerCommand.run("version").exitCode() != 0) {
      throw new IOException(
          Files.exists(socket) && !Files.isWritable(socket)
              ? "you have no access to " + socket + ": join its group"
              : "no engine answers at " + socket + ": start Docker");
    }
    return new WorkerEngine(socket);
  }

  Architecture architecture() {
    return architecture;
  }

  /** Returns the bytes that all containers share. */
  public long memory() {
    return memory;
  }

  int mostWorkers() {
    return (int) Math.max(1, Math.min(cores, memory / BYTES_PER_WORKER));
  }

  /** Says why containers are used, and builds their image; only the first call does anything. */
  synchronized String prepare() throws IOException {
    if (image.isEmpty()) {
      System.err.println(
          "simulating in a container, since this machine lacks "
              + (WorkerHost.isLinux() ? "JDK 25" : "Linux")
              + "; it sees only your project and class path, and cannot change them");
      Files.createDirectories(UserCache.folder(WorkerVolume.INDEXES));
      WorkerVolume.require();
      image = Optional.of(WorkerImage.require(architecture));
    }
    return image.get();
  }

  /**
   * Runs a class of this JVM's class path until it ends. It must end when its standard input does.
   */
  public CommandResult run(Class<?> main, List<String> arguments, Duration limit)
      throws IOException {
    List<String> command =
        new ArrayList<>(List.of("java", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED"));
    command.addAll(javaOptions());
    command.addAll(List.of("-cp", SimulatorJvm.classPath(), main.getName()));
    command.addAll(arguments);
    WorkDirectory folder = WorkDirectory.createInCache("worker");
    try {
      return CommandResult.of(container(folder, WorkerMounts.ofThisJvm(), command), limit);
    } finally {
      folder.delete();
    }
  }

  /** The image does not know the user. */
  static List<String> javaOptions() {
    return List.of(
        "-Djava.io.tmpdir=" + TEMPORARY,
        "-Duser.home=" + System.getProperty("user.home"),
        "-Duser.name=" + System.getProperty("user.name"));
  }

  /** Returns the command that runs a container, which gets the name of the folder. */
  ProcessBuilder container(WorkDirectory folder, WorkerMounts mounts, List<String> command)
      throws IOException {
    Path profile =
        Files.writeString(
            folder.path().resolve("seccomp.json"),
            Resources.text(WorkerEngine.class, "seccomp.json"));
    // To a rootless engine, root is the user.
    String user =
        isRootless
            ? "0:0"
            : Files.getAttribute(profile, "unix:uid")
                + ":"
                + Files.getAttribute(profile, "unix:gid");
    List<String> words =
        new ArrayList<>(
            List.of(
                "run",
                "--interactive",
                "--rm",
                "--init",
                "--pull=never",
                "--log-driver=none",
                "--name=" + folder.path().getFileName(),
                "--label=dev.ordeal.trial=simulation",
                "--label=dev.ordeal.harness=" + HarnessId.own(),
                "--network=none",
                "--read-only",
                "--cap-drop=ALL",
                "--security-opt=no-new-privileges",
                "--security-opt=seccomp=" + profile,
                // Remapped users and SELinux would deny the mounted files.
                "--userns=host",
                "--security-opt=label=disable",
                "--user=" + user,
                "--workdir=" + Path.of("").toAbsolutePath(),
                "--mount=type=volume,target=" + TEMPORARY,
                "--mount=type=volume,target=" + IMAGES + ",source=" + WorkerVolume.name(),
                "--env=XDG_CACHE_HOME=" + WorkerMounts.cache().getParent()));
    words.addAll(mounts.options(socket));
    // Without their values, which the list of processes would show.
    System.getenv().keySet().stream()
        .filter(OF_MACHINE.asMatchPredicate().negate())
        .forEach(name -> words.add("--env=" + name));
    words.add(prepare());
    words.addAll(command);
    return DockerCommand.of(words);
  }
}
