package dev.ordeal.search;

import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.simulated.jvm.ProbedClasses;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.Target;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.targetapi.installed.CommandResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the lines of a Java system that trials run, with a JaCoCo that is fetched. The classes get
 * their probes beforehand, because those that an agent changes cannot be kept.
 */
public final class LineCoverage implements AutoCloseable {
  private static final String VERSION = "0.8.14";
  private static final String CLASSES = "classes";
  private static final String DATA = "jacoco.exec";

  private final WorkDirectory work;
  private final TrialSimulator simulator;

  private LineCoverage(WorkDirectory work, TrialSimulator simulator) {
    this.work = work;
    this.simulator = simulator;
  }

  /**
   * Prepares the classes of a target, or those of one package and below.
   *
   * @throws IllegalArgumentException with one line, if it has no such classes
   */
  public static LineCoverage of(Target target, Optional<String> chosen)
      throws IOException, InterruptedException {
    WorkDirectory work = WorkerHost.newFolder("coverage");
    try {
      return new LineCoverage(
          work, TrialSimulator.withJvmOptions(prepare(target, chosen, work.path())));
    } catch (IOException | InterruptedException | RuntimeException e) {
      work.delete();
      throw e;
    }
  }

  /** Returns the options of the workers. */
  private static List<String> prepare(Target target, Optional<String> chosen, Path folder)
      throws IOException, InterruptedException {
    SystemClasses.copy(target, chosen, folder.resolve(CLASSES));
    ProbedClasses probed = new ProbedClasses(folder.resolve("probed"));
    jacoco("instrument", folder.resolve(CLASSES), "--dest", probed.folder());
    Path agent = folder.resolve("jacocoagent.jar");
    try (FileSystem jar = FileSystems.newFileSystem(fetch("agent").get(0))) {
      Files.copy(jar.getPath("jacocoagent.jar"), agent);
    }
    // All nodes share this agent. It only collects, and adds to the file when its worker ends.
    return List.of(
        probed.option(),
        "-Xbootclasspath/a:" + agent,
        "-javaagent:" + agent + "=excludes=*,sessionid=ordeal,destfile=" + folder.resolve(DATA));
  }

  /**
   * Runs the trials of a search again. With probes, the search could find failures that no replay
   * shows.
   */
  public void repeat(Collection<TrialPlan> plans, int threads)
      throws IOException, InterruptedException {
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      for (Future<RunOutcome> each :
          plans.stream()
              .map(plan ->
                  pool.submit(() -> RunOutcome.unconfirmed(plan, simulator.keepingClasses()::run)))
              .toList()) {
        each.get();
      }
    } catch (ExecutionException e) {
      throw new IOException("a trial cannot run with JaCoCo: " + e.getCause().getMessage(), e);
    } finally {
      pool.shutdownNow();
    }
  }

  /** Ends the simulator, and writes JaCoCo's report as HTML, XML and CSV. */
  public CoverageReport write(Path folder) throws IOException, InterruptedException {
    simulator.close();
    if (!Files.exists(work.path().resolve(DATA))) {
      throw new IOException("no trial ran");
    }
    Path data =
        Files.copy(work.path().resolve(DATA), Files.createDirectories(folder).resolve(DATA));
    Path table = folder.resolve("jacoco.csv");
    jacoco(
        "report",
        data,
        "--classfiles",
        work.path().resolve(CLASSES),
        "--html",
        folder,
        "--csv",
        table,
        "--xml",
        folder.resolve("jacoco.xml"));
    return CoverageReport.read(table, folder.resolve("index.html"));
  }

  private static List<Path> fetch(String module) throws IOException {
    try {
      return ClassPath.maven("org.jacoco:org.jacoco." + module + ":" + VERSION).entries();
    } catch (IllegalStateException e) {
      throw new IOException("cannot fetch JaCoCo: " + e.getMessage(), e);
    }
  }

  private static void jacoco(Object... arguments) throws IOException, InterruptedException {
    String classPath =
        fetch("cli").stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                "org.jacoco.cli.internal.Main"));
    Stream.of(arguments).map(Object::toString).forEach(command::add);
    command.add("--quiet");
    CommandResult result = CommandResult.of(new ProcessBuilder(command), Duration.ofMinutes(30));
    if (result.exitCode() != 0) {
      throw new IOException("JaCoCo failed: " + result.lines().stream().findFirst().orElse(""));
    }
  }

  @Override
  public void close() throws IOException {
    simulator.close();
    work.delete();
  }
}
