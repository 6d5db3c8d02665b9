package dev.ordeal.environments.simulated.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.real.LastLine;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.LinuxProgram;
import dev.ordeal.simulator.Simulation;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.targetapi.installed.ProgramPath;
import dev.ordeal.targetapi.installed.UserCache;
import dev.ordeal.targetapi.installed.Version;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What the script of {@link Launch#preparedBy} writes. It runs in a simulation of its own, so the
 * files are the same whether or not the cache had them. An entry of the cache never changes, since
 * other JVMs may be reading it.
 */
final class PreparedData {
  private static final String NODE = "node";
  private static final String STAMPS = "stamps.txt";
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final Map<String, Path> KNOWN = new HashMap<>();

  private PreparedData() {}

  /** Returns the folder with the data of a script that has this {@code PATH}. */
  static synchronized Path of(String script, String path) throws IOException {
    String key =
        UUID.nameUUIDFromBytes(
                String.join("\n", Version.ofThisBuild(), path, script).getBytes(UTF_8))
            .toString();
    if (!KNOWN.containsKey(key)) {
      KNOWN.put(key, in(writableCache().resolve(key), script, path));
    }
    return KNOWN.get(key);
  }

  /** A user of a container often has no home. Then {@code ordeal clean} removes the folder. */
  private static Path writableCache() throws IOException {
    Path cache = UserCache.folder("prepared-data");
    try {
      if (cache.isAbsolute() && Files.isWritable(Files.createDirectories(cache))) {
        return cache;
      }
    } catch (FileSystemException readOnly) {
      // Use a temporary one.
    }
    return WorkDirectory.create("prepared", HarnessId.own()).path();
  }

  /** The same, with a folder that holds one entry for each version of the script's inputs. */
  static Path in(Path versions, String script, String path) throws IOException {
    try (Stream<Path> entries = Files.list(Files.createDirectories(versions))) {
      for (Path entry : entries.sorted().toList()) {
        if (isCurrent(entry.resolve(STAMPS))) {
          return data(entry);
        }
      }
    }
    Path entry = Files.createTempDirectory(versions, "");
    // This JVM is in the middle of a simulation, and only a plain one can start another simulator.
    Process other =
        new ProcessBuilder(
                SimulatorJvm.find().java().toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                PreparedData.class.getName(),
                entry.toString(),
                script,
                path)
            .redirectErrorStream(true)
            .start();
    String printed = new String(other.getInputStream().readAllBytes(), UTF_8);
    if (!Files.exists(entry.resolve(STAMPS))) {
      WorkDirectory.eraseData(entry);
      Files.delete(entry);
      throw new IOException(
          "the script that prepares the data " + LastLine.of(printed.lines().toList()));
    }
    return data(entry);
  }

  private static Path data(Path entry) {
    return entry.resolve(NODE).resolve(WorkDirectory.DATA);
  }

  private static boolean isCurrent(Path stamps) throws IOException {
    return Files.exists(stamps)
        && Files.readAllLines(stamps).stream()
            .allMatch(line -> line.equals(stamp(Path.of(line.substring(line.indexOf(' ') + 1)))));
  }

  private static String stamp(Path file) {
    return file.toFile().lastModified() + "," + file.toFile().length() + " " + file;
  }

  /** Fills an entry, or prints why not. The arguments are its folder, the script and the PATH. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    if (Simulation.isAvailable()) {
      fill(Path.of(arguments[0]), arguments[1], arguments[2]);
    } else {
      SimulatorJvm.find()
          .start(List.of(), PreparedData.class, List.of(arguments), ProcessBuilder::inheritIO)
          .waitFor();
    }
  }

  private static void fill(Path entry, String script, String path) throws IOException {
    Files.createDirectories(data(entry));
    List<Integer> codes = new ArrayList<>();
    Optional<String> problem;
    List<Path> inputs;
    try (Simulation simulation = Simulation.begin(0)) {
      Host host = simulation.addHost(NODE, entry.resolve(NODE));
      host.disk().neverLosesPower();
      host.start(
          new LinuxProgram(
              List.of(
                  "bash",
                  "-ec",
                  script,
                  Launch.PREPARATION,
                  LinuxProgram.HOME.resolve(WorkDirectory.DATA).toString()),
              Map.of(ProgramPath.VARIABLE, path),
              entry.resolve(Deployment.NODE_LOG)),
          code -> {
            codes.add(code);
            simulation.stop();
          });
      simulation.run(LIMIT.toNanos());
      problem =
          codes.isEmpty()
              ? Optional.of(
                  "does not end: "
                      + simulation.problems().stream()
                          .findFirst()
                          .orElse("it had " + LIMIT.toMinutes() + " virtual minutes"))
              : codes.stream()
                  .filter(code -> code != 0)
                  .findAny()
                  .map(code ->
                      "ends with exit code "
                          + code
                          + ": "
                          + host.lastException().orElse("(no output)"));
      inputs = host.inputs();
    }
    if (problem.isPresent()) {
      System.out.println(problem.get());
    } else {
      complete(entry, inputs);
    }
  }

  /** Notes what the entry depends on: its own files, and those that the script has looked for. */
  private static void complete(Path entry, List<Path> inputs) throws IOException {
    List<Path> all = new ArrayList<>(inputs);
    all.remove(Path.of("/etc/ld.so.cache")); // It changes with each package that is installed.
    try (Stream<Path> files = Files.walk(data(entry))) {
      files.forEach(all::add);
    }
    Files.move(
        Files.write(entry.resolve("new"), all.stream().map(PreparedData::stamp).toList()),
        entry.resolve(STAMPS));
  }
}
