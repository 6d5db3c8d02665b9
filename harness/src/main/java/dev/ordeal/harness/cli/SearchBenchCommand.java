package dev.ordeal.harness.cli;

import dev.ordeal.harness.bench.BenchmarkProcess;
import dev.ordeal.harness.bench.Machine;
import dev.ordeal.harness.bench.SearchLimits;
import dev.ordeal.harness.bench.SearchResult;
import dev.ordeal.harness.bench.SearchRow;
import dev.ordeal.runner.registry.Registry;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal bench search}: measures how soon the search finds known bugs. */
@Command(
    name = "search",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Measure how soon explore finds published and planted bugs.",
    footer = {
      "",
      "A failure counts if it has the row's symptom, and its shrunk scenario fails with seven other"
          + " seeds but with none on the fixed version; otherwise the search goes on. Times are"
          + " medians of the processor time of one search thread with its"
          + " workers, start included and shrinking left out. 'lines' is the median length of the"
          + " first shrunk scenario. '-' means that half of the searches or more found nothing.",
      "",
      "Examples:",
      "  ordeal bench search --list",
      "  ordeal bench search zookeeper --cpu-limit 2m",
      "  ordeal bench search 'ZOOKEEPER-4925|paxos M09' --seeds 1",
      "",
      "The exit code is 0 whether or not the searches find their bugs."
    })
final class SearchBenchCommand implements Callable<Integer> {
  /** A search takes the seeds after its first one, and two searches must not share any. */
  private static final long SEED_DISTANCE = 1_000_000;

  @Parameters(
      arity = "0..1",
      paramLabel = "PATTERN",
      defaultValue = "",
      description =
          "Select rows whose target, versions, symptom or bugs contain a match of this regular expression,"
              + " in upper or lower case.")
  private Pattern pattern;

  @Option(names = "--list", description = "List the rows without running them.")
  private boolean list;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      defaultValue = "5",
      description = "Searches for each row, each from another first seed (${DEFAULT-VALUE}).")
  private int seeds;

  @Option(
      names = "--cpu-limit",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      defaultValue = "10m",
      description = "Processor time after which a search gives up (${DEFAULT-VALUE}).")
  private Duration limit;

  @Option(
      names = "--shrink-limit",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      defaultValue = "30s",
      description = "Processor time for shrinking one failure (${DEFAULT-VALUE}).")
  private Duration shrinkLimit;

  @Mixin private StoreOption store;

  @Mixin private ClassPathOption classPath;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    if (seeds < 1) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS, "--seeds: expected 1 or more, found " + seeds);
    }
    Registry registry = classPath.registry();
    List<SearchRow> rows = selected(registry);
    if (list) {
      TextTable table = new TextTable("<target", "<fails", "<fixed", "<symptom", "<bugs");
      rows.forEach(
          row -> table.row(row.target().name(), row.fails(), row.fixed(), row.shows(), bugs(row)));
      say(table.toString().stripTrailing());
      return ExitCode.VALID;
    }
    try (BenchmarkProcess process = new BenchmarkProcess(System.getProperty("java.class.path"))) {
      return measure(rows, registry, process);
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.HARNESS_FAILED, Reason.of(e), e);
    } catch (InterruptedException e) {
      throw new CommandFailure(ExitCode.INTERRUPTED, "interrupted", e);
    }
  }

  private List<SearchRow> selected(Registry registry) {
    Pattern anyCase = Pattern.compile(pattern.pattern(), Pattern.CASE_INSENSITIVE);
    List<SearchRow> rows =
        SearchRow.all(registry).stream()
            .filter(row -> anyCase.matcher(row.name() + " " + bugs(row)).find())
            .toList();
    if (rows.isEmpty()) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS,
          "no row matches '" + pattern + "'; ordeal bench search --list shows them all");
    }
    return rows;
  }

  private int measure(List<SearchRow> rows, Registry registry, BenchmarkProcess process)
      throws InterruptedException {
    say("on " + Machine.here().words());
    TextTable table =
        new TextTable(
            "<target",
            "<fails",
            "<fixed",
            "<symptom",
            ">found",
            ">counts after",
            ">any after",
            ">lines",
            "<bugs");
    boolean isComplete = true;
    for (SearchRow row : rows) {
      try {
        row.checkStart(registry);
        add(table, row, searches(row, process));
      } catch (IOException e) {
        isComplete = false;
        spec.commandLine().getErr().println("ordeal: " + row.name() + ": " + Reason.of(e));
        table.row(
            row.target().name(),
            row.fails(),
            row.fixed(),
            row.shows(),
            "broke off",
            "",
            "",
            "",
            bugs(row));
      }
    }
    say("\n" + table.toString().stripTrailing());
    return isComplete ? ExitCode.VALID : ExitCode.HARNESS_FAILED;
  }

  private List<SearchResult> searches(SearchRow row, BenchmarkProcess process)
      throws IOException, InterruptedException {
    SearchLimits limits = new SearchLimits(limit, shrinkLimit);
    List<SearchResult> searches = new ArrayList<>();
    for (int i = 0; i < seeds; i++) {
      SearchResult result = process.search(row, 1 + i * SEED_DISTANCE, limits, store.path());
      searches.add(result);
      say(
          "%s from seed %d: %d trials in %s"
              .formatted(row.name(), result.seed(), result.trials(), seconds(result.cpuSeconds())));
      for (SearchResult.Found each : result.failures()) {
        String counts = each.counts() ? "counts" : "does not count";
        String length =
            each.lines().isPresent() ? "in " + each.lines().getAsInt() + " lines" : "no scenario";
        say(
            "  %s after %s, %s, %s: %s"
                .formatted(each.kind(), seconds(each.cpuSeconds()), length, counts, each.run()));
      }
    }
    return searches;
  }

  private static void add(TextTable table, SearchRow row, List<SearchResult> searches) {
    table.row(
        row.target().name(),
        row.fails(),
        row.fixed(),
        row.shows(),
        searches.stream().filter(SearchResult::counts).count() + " of " + searches.size(),
        seconds(SearchResult.median(searches, SearchResult.Found::counts)),
        seconds(SearchResult.median(searches, any -> true)),
        figure("%.0f", SearchResult.medianLines(searches)),
        bugs(row));
  }

  private static String bugs(SearchRow row) {
    return String.join(" ", row.bugs());
  }

  private static String seconds(OptionalDouble median) {
    return figure("%.0f s", median);
  }

  private static String seconds(double seconds) {
    return seconds(OptionalDouble.of(seconds));
  }

  private static String figure(String format, OptionalDouble median) {
    return median.isPresent() ? String.format(Locale.ROOT, format, median.getAsDouble()) : "-";
  }

  private void say(String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(text);
    out.flush();
  }
}
