package dev.ordeal.benchmarks.mutants;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The program behind {@code benchmarks/search/mutants}. */
@Command(
    name = "mutants",
    sortOptions = false,
    description = "Search libraries with one planted mistake each, and count the mistakes found.")
public final class MutantBenchmark implements Callable<Integer> {
  private static final int BAD_ARGUMENTS = 254;
  private static final int BROKE_OFF = 255;

  @Parameters(
      paramLabel = "TARGET[/MUTANT]",
      description =
          "What to search; TARGET/unmutated is the published jar. Without any, list the mutants.")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--ordeal",
      paramLabel = "COMMAND",
      defaultValue = "${sys:ordeal.home:-.}/ordeal",
      description = "The command to measure (default: this checkout's).")
  private String command;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      split = ",",
      defaultValue = "1,1000001",
      description = "First seeds, one for each search of a mutant (${DEFAULT-VALUE}).")
  private List<Long> seeds;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "Processor time of a search (default: 60 for MicroRaft, else 120).")
  private Optional<Long> seconds = Optional.empty();

  @Option(
      names = "--work",
      paramLabel = "DIR",
      defaultValue = "${sys:ordeal.home:-.}/benchmarks/target/mutants",
      description = "Keeps jars, logs and runs (default: benchmarks/target/mutants).")
  private Path work;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  boolean help;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  private record Row(Library library, Mutant mutant) {
    String name() {
      return library.target + "/" + mutant.name();
    }

    boolean isMutated() {
      return !mutant.edits().isEmpty();
    }
  }

  private MutantBenchmark() {}

  /** Exits with 0 if every search was measured, whatever it found. */
  public static void main(String[] args) {
    System.exit(commandLine().execute(args));
  }

  static CommandLine commandLine() {
    return new CommandLine(new MutantBenchmark())
        .setParameterExceptionHandler((e, args) -> fail(e.getCommandLine(), e, BAD_ARGUMENTS))
        .setExecutionExceptionHandler((e, line, parsed) -> fail(line, e, BROKE_OFF));
  }

  private static int fail(CommandLine line, Exception problem, int code) {
    line.getErr().println("mutants: " + problem.getMessage());
    return code;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (seconds.filter(given -> given < 1).isPresent()) {
      throw badArgument("--seconds: expected 1 or more, found " + seconds.get());
    }
    if (names.isEmpty()) {
      rows()
          .filter(Row::isMutated)
          .forEach(row -> say("%-38s %s".formatted(row.name(), row.mutant.mistake())));
      return 0;
    }
    List<Row> rows = names.stream().flatMap(name -> named(name).stream()).distinct().toList();
    Path folder = Files.createDirectories(work).toRealPath();
    // Two benchmarks in one folder would replace each other's jars.
    try (FileChannel lock =
        FileChannel.open(
            folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (lock.tryLock() == null) {
        throw badArgument("another benchmark uses " + folder + "; give this one its own --work");
      }
      measure(rows, new Installation(command, folder));
    }
    return 0;
  }

  private void measure(List<Row> rows, Installation ordeal)
      throws IOException, InterruptedException {
    for (Library library : rows.stream().map(Row::library).distinct().toList()) {
      ordeal.prepare(library);
    }
    long mutants = rows.stream().filter(Row::isMutated).count();
    for (long seed : seeds) {
      int found = 0;
      for (Row row : rows) {
        Duration limit = seconds.map(Duration::ofSeconds).orElse(row.library.limit);
        MutantSearch.Result result = MutantSearch.run(ordeal, row.library, row.mutant, seed, limit);
        found += row.isMutated() && result.found().isPresent() ? 1 : 0;
        print(row, result);
      }
      say("from seed %s: found %s of %s".formatted(seed, found, mutants));
    }
  }

  private void print(Row row, MutantSearch.Result result) {
    String outcome =
        result
            .found()
            .map(each -> "found, " + words(each))
            .orElse("not found" + result.miss().map(miss -> ", " + miss.words()).orElse(""));
    say(
        "%s: %s (trials: %s, in %s)"
            .formatted(row.name(), outcome, result.trials(), result.folder()));
    result.counts().forEach(each -> say("  " + each.words()));
    result.others().forEach(each -> say("  not valid on the published jar: " + words(each)));
  }

  private static String words(MutantSearch.Sighting sighting) {
    return sighting.failure() + " after " + sighting.after().toSeconds() + " s";
  }

  private static Stream<Row> rows() {
    return Stream.of(Library.values())
        .flatMap(library ->
            Stream.concat(library.mutants().stream(), Stream.of(Mutant.UNMUTATED))
                .map(mutant -> new Row(library, mutant)));
  }

  private List<Row> named(String name) {
    List<Row> rows =
        rows()
            .filter(row ->
                row.name().equals(name) || (row.isMutated() && row.library.target.equals(name)))
            .toList();
    if (rows.isEmpty()) {
      throw badArgument(
          "no target or mutant is named '" + name + "'; run without arguments to list them");
    }
    return rows;
  }

  private ParameterException badArgument(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  private void say(String line) {
    spec.commandLine().getOut().println(line);
  }
}
