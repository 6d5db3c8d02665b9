package dev.ordeal.harness.bench;

import dev.ordeal.environments.ShutdownHook;
import dev.ordeal.history.text.Json;
import dev.ordeal.targetapi.installed.ProcessTree;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs JMH, or a measured search, in a JVM of its own. When this process ends, it also ends that
 * JVM with its forks, and removes their temporary files.
 */
public final class BenchmarkProcess implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BenchmarkProcess.class);

  private final String classPath;
  private final Path directory;
  private final ShutdownHook hook = new ShutdownHook(this::stop);
  private Process jmh;
  private boolean stopped;

  /**
   * Prepares a process with this class path.
   *
   * @throws IOException if the directory for temporary files cannot be created
   */
  public BenchmarkProcess(String classPath) throws IOException {
    this.classPath = classPath;
    this.directory = Files.createTempDirectory("ordeal-bench");
    hook.install();
  }

  /**
   * Returns the full names of the benchmarks that contain a match of the regular expression.
   *
   * @throws IOException with one line, if JMH fails
   */
  public List<String> names(String pattern) throws IOException, InterruptedException {
    List<String> lines = new ArrayList<>();
    run(List.of("-l", pattern), lines::add);
    return lines.stream()
        .dropWhile(line -> !line.startsWith("Benchmarks:"))
        .skip(1)
        .map(String::strip)
        .filter(line -> !line.isEmpty())
        .toList();
  }

  /**
   * Runs benchmarks.
   *
   * @param options the command line options of JMH
   * @param output receives the output of JMH line by line
   * @return the results in JMH's JSON format
   * @throws IOException with one line, if JMH fails
   */
  public String measure(List<String> options, Consumer<String> output)
      throws IOException, InterruptedException {
    Path results = directory.resolve("results.json");
    List<String> all = new ArrayList<>(options);
    all.addAll(List.of("-rf", "json", "-rff", results.toString()));
    run(all, output);
    return Files.readString(results);
  }

  /**
   * Runs one search of {@code ordeal bench search}, with the tuning options of this JVM.
   *
   * @param store where its failures are kept
   * @throws IOException with one line, if the search breaks off
   */
  public SearchResult search(SearchRow row, long seed, SearchLimits limits, Path store)
      throws IOException, InterruptedException {
    Path result = directory.resolve("search.json");
    List<String> program = new ArrayList<>();
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(each -> each.startsWith("-XX:") || each.startsWith("-Dordeal."))
        .forEach(program::add);
    program.addAll(List.of(MeasuredSearch.class.getName(), row.name(), Long.toString(seed)));
    program.addAll(List.of(store.toString(), result.toString()));
    program.addAll(limits.asArguments());
    run("the search", program, line -> {});
    return Json.checked(() -> SearchResult.JSON.readValue(result.toFile(), SearchResult.class));
  }

  private void run(List<String> options, Consumer<String> output)
      throws IOException, InterruptedException {
    run("JMH", Stream.concat(Stream.of("org.openjdk.jmh.Main"), options.stream()).toList(), output);
  }

  private void run(String name, List<String> program, Consumer<String> output)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // JMH passes it on to its forks.
    command.add("-Djava.io.tmpdir=" + directory);
    command.addAll(List.of("-cp", classPath));
    command.addAll(program);
    String last = "";
    try (BufferedReader lines = start(command).inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        output.accept(line);
        last = line.isBlank() ? last : line.strip();
      }
    }
    int code = jmh.waitFor();
    synchronized (this) {
      if (stopped) {
        throw new InterruptedException("interrupted by the end of this process");
      }
    }
    if (code != 0) {
      throw new IOException(name + " ended with exit code " + code + "; its last line: " + last);
    }
  }

  private synchronized Process start(List<String> command)
      throws IOException, InterruptedException {
    if (stopped) {
      throw new InterruptedException("interrupted by the end of this process");
    }
    jmh = new ProcessBuilder(command).redirectErrorStream(true).start();
    return jmh;
  }

  private synchronized void stop() {
    if (stopped) {
      return;
    }
    stopped = true;
    if (jmh != null) {
      List<ProcessHandle> all = ProcessTree.of(jmh.toHandle());
      all.forEach(ProcessHandle::destroyForcibly);
      all.forEach(each -> each.onExit().join());
    }
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      LOG.warn("cannot remove the temporary files in {}: {}", directory, e.getMessage());
    }
  }

  /** Stops JMH if it still runs. */
  @Override
  public void close() {
    stop();
    hook.close();
  }
}
