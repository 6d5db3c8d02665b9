package dev.ordeal.harness.cli;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.nightly.MergedNight;
import dev.ordeal.harness.nightly.NightFile;
import dev.ordeal.harness.nightly.NightPlan;
import dev.ordeal.harness.nightly.NightResult;
import dev.ordeal.harness.nightly.NightTrial;
import dev.ordeal.harness.nightly.Nightly;
import dev.ordeal.harness.nightly.PerformanceRegression;
import dev.ordeal.harness.nightly.SearchOutcome;
import dev.ordeal.harness.nightly.Shard;
import dev.ordeal.harness.nightly.ShardVariables;
import dev.ordeal.harness.nightly.TrialOutcome;
import dev.ordeal.history.version.LaterVersionException;
import dev.ordeal.report.Quantities;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.registry.UserClassPath;
import dev.ordeal.search.explorer.Heartbeat;
import dev.ordeal.targetapi.shell.Shell;
import dev.ordeal.targetapi.yaml.FileException;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code ordeal nightly}: runs a matrix of trials within a time budget. */
@Command(
    name = "nightly",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Run trials and searches within a time budget, earlier failures first.",
    footer = {
      "",
      "docs/guides/ci.md describes FILE and the results.",
      "",
      "Examples:",
      "  ordeal nightly nightly.yml --seed 4711 --shard 3/16",
      "  ordeal nightly nightly.yml --merge shards"
    })
final class NightlyCommand implements Callable<Integer> {
  @Parameters(
      index = "0",
      paramLabel = "FILE",
      description = "The trials and searches to run, as YAML.")
  private Path file;

  @Option(
      names = "--shard",
      paramLabel = "I/N|auto",
      converter = Shards.class,
      defaultValue = "1/1",
      description =
          "Run only part I of N, to split the trials over N machines (${DEFAULT-VALUE}); auto takes"
              + " it from the variables of GitLab, CircleCI, Buildkite or Slurm.")
  private Shard shard;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed from which new trials derive theirs (default: random, printed).")
  private Long seed;

  @Option(
      names = "--budget",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "Time limit for all trials and searches (default: the budget in FILE).")
  private Duration budget;

  @Option(
      names = "--regressions",
      paramLabel = "YAML",
      description =
          "File of failures to repeat in the next run (default: nights/<name>/regressions.yml in"
              + " the store).")
  private Path regressions;

  @Mixin private ClassPathOption classPath;

  @Mixin private StoreOption store;

  @Option(
      names = "--merge",
      paramLabel = "DIR",
      description =
          "Run no trials; merge the results of all shards. DIR contains the run store of each"
              + " shard.")
  private Path merge;

  @Option(names = "--dry-run", description = "List the trials without running them.")
  private boolean dryRun;

  @Option(names = "--json", description = "Print one JSON object instead of text.")
  private boolean json;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter status = json ? spec.commandLine().getErr() : out;
    try (Heartbeat heartbeat = Heartbeat.start("still preparing", status::println)) {
      Lines lines = new Lines(out, json, heartbeat);
      Registry registry = classPath.registry();
      NightFile night = NightFile.read(file);
      night = budget == null ? night : night.within(budget);
      Nightly.Options options = options();
      if (merge != null) {
        return exitCode(merge(night, registry, lines));
      }
      if (dryRun) {
        NightPlan plan = Nightly.plan(night, registry, options);
        Nightly.searches(night, registry, options).forEach(each -> out.println("search " + each));
        show(plan, out);
        return ExitCode.VALID;
      }
      NightResult result = Nightly.run(night, registry, options, lines);
      return exitCode(result);
    } catch (FileException | LaterVersionException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, e.getMessage(), e);
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.HARNESS_FAILED, Reason.of(e), e);
    }
  }

  private NightResult merge(NightFile night, Registry registry, Lines lines) throws IOException {
    if (seed != null || dryRun || regressions != null || !shard.equals(Shard.WHOLE)) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS,
          "--merge cannot be combined with --seed, --shard, --regressions or --dry-run");
    }
    Nightly.Options options =
        new Nightly.Options(
            store.path(),
            null,
            0,
            Shard.WHOLE,
            stepSummary(),
            Shell.ordeal("nightly", file, "--merge", merge) + UserClassPath.option());
    try {
      return MergedNight.of(night, registry, options, merge, lines);
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, e.getMessage(), e);
    }
  }

  private static Path stepSummary() {
    String step = System.getenv("GITHUB_STEP_SUMMARY");
    return step == null || step.isBlank() ? null : Path.of(step);
  }

  private Nightly.Options options() {
    long chosen = seed == null ? new SplittableRandom().nextInt(1, Integer.MAX_VALUE) : seed;
    return new Nightly.Options(
        store.path(),
        regressions,
        chosen,
        shard,
        stepSummary(),
        Shell.ordeal("nightly", file)
            + (budget == null ? "" : " --budget " + Durations.text(budget))
            + (shard.equals(Shard.WHOLE) ? "" : " --shard " + shard)
            + " --seed "
            + chosen
            + UserClassPath.option());
  }

  static int exitCode(NightResult result) {
    int code =
        switch (result.kind()) {
          case INVALID -> ExitCode.INVALID;
          case ERROR -> ExitCode.HARNESS_FAILED;
          case UNKNOWN, NOT_REACHED -> ExitCode.UNKNOWN;
          case INTERRUPTED -> ExitCode.INTERRUPTED;
          case VALID -> ExitCode.VALID;
        };
    return code != ExitCode.INTERRUPTED && result.failsOnPerformance() ? ExitCode.INVALID : code;
  }

  private static void show(NightPlan plan, PrintWriter out) {
    for (NightTrial trial : plan.trials()) {
      out.println((trial.regression().isPresent() ? "regression: " : "") + trial.words());
    }
    out.println(
        plan.trials().size() + " trials in shard " + plan.shard() + ", seed " + plan.seed());
    out.flush();
  }

  /** Prints one line per trial, or everything as one JSON object at the end. */
  private record Lines(PrintWriter out, boolean json, Heartbeat heartbeat)
      implements Nightly.Listener {

    @Override
    public void planned(NightPlan plan, Path directory) {
      text(
          "nightly run %s: %s in shard %s, budget %s, seed %d"
              .formatted(
                  plan.file().name(),
                  work(plan),
                  plan.shard(),
                  Quantities.duration(plan.file().budget().toNanos()),
                  plan.seed()));
      text("in " + directory);
    }

    private static String work(NightPlan plan) {
      String trials = Phrases.count(plan.trials().size(), "trial");
      int searches = plan.file().searches().size();
      return searches == 0
          ? trials
          : (plan.trials().isEmpty() ? "" : trials + " and ")
              + searches
              + (searches == 1 ? " search" : " searches");
    }

    @Override
    public void said(String line) {
      text(line);
    }

    @Override
    public void status(String words) {
      heartbeat.setStatus(words);
    }

    @Override
    public void begins(NightTrial trial, int number, int of) {
      status("still in trial " + number);
      if (!json) {
        out.print(
            "%4d/%d  %s%s: "
                .formatted(
                    number,
                    of,
                    trial.regression().isPresent() ? "regression " : "",
                    trial.words()));
        out.flush();
      }
    }

    @Override
    public void ended(TrialOutcome outcome) {
      if (outcome.kind() != TrialOutcome.Kind.NOT_REACHED) {
        boolean valid = outcome.kind() == TrialOutcome.Kind.VALID;
        text(
            coloured(outcome.kind())
                + " in "
                + Quantities.duration(outcome.wallNanos())
                + (valid ? "" : ": " + outcome.shortReason()));
      }
    }

    private static String coloured(TrialOutcome.Kind kind) {
      Terminal terminal = Terminal.out();
      return switch (kind) {
        case VALID -> terminal.green(kind.word());
        case INVALID, ERROR -> terminal.red(kind.word());
        case UNKNOWN, NOT_REACHED, INTERRUPTED -> terminal.yellow(kind.word());
      };
    }

    @Override
    public void finished(NightResult result) {
      if (json) {
        out.print(JsonLine.of(json(result)));
        out.flush();
        return;
      }
      result
          .searches()
          .forEach(
              each -> each.page(result.directory()).map(FailureTable::of).ifPresent(this::text));
      text("");
      result.of(TrialOutcome.Kind.NOT_REACHED).stream()
          .map(each -> "not reached: " + each.trial().words() + " (" + each.reason() + ")")
          .forEach(this::text);
      result.otherShardRegressions().forEach(each -> text("regression on another shard: " + each));
      result.fixedRegressions().forEach(each -> text("fixed regression removed: " + each));
      result
          .performanceRegressions()
          .forEach(each -> text("performance regression: " + each.words()));
      result.notes().forEach(each -> text("note: " + each));
      text(result.summary() + (result.interrupted() ? "; the nightly run did not finish" : ""));
      text("index: " + result.directory().path().resolve("index.html"));
    }

    private static Map<String, Object> json(NightResult result) {
      Map<String, Object> json = new LinkedHashMap<>();
      json.put("night", result.plan().file().name());
      json.put("seed", result.plan().seed());
      json.put("shard", result.plan().shard().toString());
      json.put("outcome", result.kind().word());
      for (TrialOutcome.Kind kind : TrialOutcome.Kind.values()) {
        json.put(kind.word(), result.count(kind));
      }
      json.put(
          "worse",
          result.performanceRegressions().stream().map(PerformanceRegression::words).toList());
      json.put("searches", result.searches().stream().map(SearchOutcome::search).toList());
      json.put("notes", result.notes());
      json.put("directory", result.directory().path().toString());
      return json;
    }

    private void text(String line) {
      if (!json) {
        heartbeat.postpone();
        out.println(line);
        out.flush();
      }
    }
  }

  /** Converts the value of {@code --shard}. */
  static final class Shards implements ITypeConverter<Shard> {
    @Override
    public Shard convert(String text) {
      try {
        return ShardVariables.parse(text, System.getenv());
      } catch (IllegalArgumentException e) {
        TypeConversionException failure = new TypeConversionException(e.getMessage());
        failure.initCause(e);
        throw failure;
      }
    }
  }
}
