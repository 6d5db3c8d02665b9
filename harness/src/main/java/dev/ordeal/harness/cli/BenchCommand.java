package dev.ordeal.harness.cli;

import dev.ordeal.harness.bench.BenchmarkProcess;
import dev.ordeal.harness.bench.BenchmarkRun;
import dev.ordeal.harness.bench.BenchmarkStore;
import dev.ordeal.harness.bench.Machine;
import dev.ordeal.harness.bench.Trend;
import dev.ordeal.history.version.LaterVersionException;
import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.targetapi.installed.Version;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal bench}: runs Ordeal's benchmarks and compares the scores with earlier ones. */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    subcommands = SearchBenchCommand.class,
    description = "Run Ordeal's benchmarks, store the scores and compare them with earlier ones.",
    footer = {
      "",
      "Without PATTERN, all benchmarks run except the grids (…GridBenchmark), which take hours,"
          + " NodeBenchmark, which needs etcd, and ProgramBenchmark, which needs JDK 25."
          + "%nproject/benchmarks.md says how scores are compared.",
      "",
      "Examples:",
      "  ordeal bench node                the built-in node beside etcd",
      "  ordeal bench --quick 'Codec|History' --param format=jsonl,edn",
      "  ordeal bench --trend Runner"
    })
final class BenchCommand implements Callable<Integer> {
  private static final String DEFAULT = "^(?!.*(Grid|Node|Program)Benchmark\\.).*$";
  private static final List<String> QUICK =
      List.of("-f", "1", "-wi", "2", "-w", "200ms", "-i", "3", "-r", "200ms");

  @Parameters(
      arity = "0..1",
      paramLabel = "PATTERN",
      description =
          "Select benchmarks whose name contains a match of this regular expression,"
              + " in upper or lower case.")
  private Pattern pattern;

  @Option(names = "--list", description = "List the benchmarks without running them.")
  private boolean list;

  @Option(names = "--trend", description = "Show the stored scores without running anything.")
  private boolean trend;

  @Option(
      names = "--quick",
      description = "Run each for about a second: a test that it works, not of its speed.")
  private boolean quick;

  @Option(
      names = "--param",
      paramLabel = "NAME=VALUE,…",
      description = "Use only these values of a benchmark's parameter; repeatable.")
  private Map<String, String> parameters = Map.of();

  @Mixin private StoreOption store;

  @Option(names = "--json", description = "Print one JSON object instead of text.")
  private boolean json;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    if (list && trend) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS, "--list and --trend cannot be used together");
    }
    try {
      if (trend) {
        return showTrends();
      }
      if (!list) {
        store().runs(); // A refusal comes before the measurement, not after it.
      }
      try (BenchmarkProcess jmh = new BenchmarkProcess(classPath())) {
        List<String> names = jmh.names(selection());
        if (names.isEmpty()) {
          throw new CommandFailure(
              ExitCode.BAD_ARGUMENTS,
              "no benchmark matches '" + pattern + "'; ordeal bench --list shows them all");
        }
        return list ? show(names.stream().map(Trend::shortName).toList()) : run(jmh, names.size());
      }
    } catch (LaterVersionException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, e.getMessage(), e);
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.HARNESS_FAILED, Reason.of(e), e);
    } catch (InterruptedException e) {
      throw new CommandFailure(ExitCode.INTERRUPTED, "interrupted; nothing was stored", e);
    }
  }

  private int showTrends() throws IOException {
    List<Trend> trends =
        Trend.of(store().runs()).stream()
            .filter(each -> pattern == null || named(each.name()))
            .toList();
    print(
        json
            ? JsonLine.of(Map.of("trends", trends))
            : trends.isEmpty()
                ? "no stored scores of such benchmarks\n"
                : BenchTable.history(trends));
    return ExitCode.VALID;
  }

  private boolean named(String benchmark) {
    return Pattern.compile(selection()).matcher(benchmark).find();
  }

  private int show(List<String> names) {
    print(json ? JsonLine.of(Map.of("benchmarks", names)) : String.join("\n", names) + "\n");
    return ExitCode.VALID;
  }

  private int run(BenchmarkProcess jmh, int count) throws IOException, InterruptedException {
    LiveLine line =
        json
            ? new LiveLine(new PrintWriter(PrintWriter.nullWriter()), Terminal.NONE)
            : LiveLine.on(spec.commandLine().getOut());
    Machine machine = Machine.here();
    double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    line.say((count == 1 ? "1 benchmark on " : count + " benchmarks on ") + machine.words());
    if (load > machine.cores() / 2.0) {
      line.say("the machine is busy (load %.1f), which lowers the scores".formatted(load));
    }
    BenchProgress progress = new BenchProgress(line);
    Instant started = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    String results = jmh.measure(options(), progress);
    line.clear();
    BenchmarkRun run =
        new BenchmarkRun(
            StoredFormat.BENCHMARK_RESULT.version(),
            version(),
            started.toString(),
            quick,
            load,
            machine,
            BenchmarkRun.results(results));
    Map<String, Object> object = new LinkedHashMap<>();
    if (!run.results().isEmpty()) {
      Path file = store().add(run);
      List<Trend> trends =
          Trend.of(store().runs()).stream()
              .filter(each -> each.last().started().equals(run.started()))
              .toList();
      object.put("kept", file.toString());
      object.put("version", run.version());
      object.put("machine", machine.words());
      object.put("quick", quick);
      object.put("benchmarks", trends.stream().map(BenchCommand::newest).toList());
      print(json ? "" : BenchTable.newest(trends) + "kept in " + file + "\n");
    }
    object.put("failed", progress.failures());
    print(json ? JsonLine.of(object) : "");
    PrintWriter err = spec.commandLine().getErr();
    progress.failures().forEach((name, why) -> err.println("ordeal: " + name + " failed: " + why));
    err.flush();
    return progress.failures().isEmpty() ? ExitCode.VALID : ExitCode.HARNESS_FAILED;
  }

  private static Map<String, Object> newest(Trend trend) {
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("benchmark", trend.benchmark());
    object.put("parameters", trend.parameters());
    object.put("unit", trend.unit());
    object.putAll(JsonLine.fields(trend.last()));
    return object;
  }

  private BenchmarkStore store() {
    return new BenchmarkStore(store.path().resolve("bench"));
  }

  private void print(String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.print(text);
    out.flush();
  }

  /** Returns the class path of the benchmarks, which only the launcher knows. */
  private static String classPath() {
    String classPath = System.getProperty("ordeal.benchmarks", "");
    String first = classPath.split(File.pathSeparator, 2)[0];
    if (first.isEmpty() || Files.notExists(Path.of(first))) {
      throw new CommandFailure(
          ExitCode.HARNESS_FAILED,
          "the benchmarks are not built ("
              + (first.isEmpty() ? "the system property ordeal.benchmarks is not set" : first)
              + "); in Ordeal's source tree, ./ordeal bench builds them");
    }
    return classPath;
  }

  private String selection() {
    return pattern == null ? DEFAULT : "(?i)" + pattern.pattern();
  }

  private static String version() {
    String source = System.getProperty("ordeal.source", "");
    return Version.ofThisBuild() + (source.isEmpty() ? "" : " (" + source + ")");
  }

  private List<String> options() {
    List<String> options = new ArrayList<>(List.of(selection()));
    if (quick) {
      options.addAll(QUICK);
    }
    parameters.forEach((name, values) -> options.addAll(List.of("-p", name + "=" + values)));
    return options;
  }
}
