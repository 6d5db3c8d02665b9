package dev.ordeal.harness.cli;

import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.explain.Explainer;
import dev.ordeal.harness.explore.BugMatrix;
import dev.ordeal.harness.explore.Corpus;
import dev.ordeal.harness.explore.ExplorationProgress;
import dev.ordeal.harness.explore.ExplorationSpace;
import dev.ordeal.harness.explore.Explorer;
import dev.ordeal.harness.explore.FailureStore;
import dev.ordeal.harness.explore.Finding;
import dev.ordeal.harness.explore.ScenarioResult;
import dev.ordeal.harness.explore.SeedFile;
import dev.ordeal.harness.explore.SeedPath;
import dev.ordeal.harness.explore.SystemProbe;
import dev.ordeal.harness.nightly.Shard;
import dev.ordeal.harness.registry.Registry;
import dev.ordeal.harness.runner.TrialSimulator;
import dev.ordeal.harness.scenario.Shrinker;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.version.LaterVersionException;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordeal explore}: runs simulated trials on all cores until one fails. */
@Command(
    name = "explore",
    mixinStandardHelpOptions = true,
    description =
        "Search for failures: run simulated trials with random parameters until one fails.",
    sortOptions = false,
    footer = {
      "",
      "Each failure is stored as a run with a report, and shrunk to a scenario of a few lines.",
      "Shrinking takes up to a minute (five for a program's timed trial) or a fifth of --time-limit, whichever is longer. Ctrl-C keeps the shortest scenario so far.",
      "Exit codes: 0 nothing found, 1 failure found, 2 most trials had no verdict, 254 bad arguments, 255 harness error.",
      "",
      "Examples:",
      "  ordeal explore --target zookeeper --set version=3.9.3",
      "  ordeal explore --target ratis --nemesis kill,partition --time-limit 1h",
      "  ordeal explore --plant M09"
    })
final class ExploreCommand implements Callable<Integer> {
  private static final Duration EXPLAIN_LIMIT = Duration.ofSeconds(20);

  private static final Duration SHRINK = Duration.ofMinutes(1);
  private static final Duration SHRINK_PROGRAM = Duration.ofMinutes(5);

  @Mixin private ExplorationOptions options;

  @Option(
      names = "--plant",
      paramLabel = "ID[,ID…]|all",
      description = "Inject a known bug to see whether it is found; several are tried in turn.")
  private String plant;

  @Option(names = "--seeds", description = "Maximum number of trials (default: no limit).")
  private Long seeds;

  @Option(
      names = "--time-limit",
      converter = DurationConverter.class,
      description =
          "Maximum duration of the search in real time, for each planted bug (default: 60s; 5m for Java programs).")
  private Duration timeLimit;

  @Option(
      names = "--stop-after",
      description =
          "Stop after this many distinct failures (default: 1; for Java programs, a lost write"
              + " and one of another kind).")
  private Integer stopAfter;

  @Option(names = "--seed", description = "First seed (default: random, printed).")
  private Long seed;

  @Option(
      names = "--shard",
      paramLabel = "I/N|auto",
      converter = NightlyCommand.Shards.class,
      description = "Run only a share of the fresh seeds, for N machines with the same --seed.")
  private Shard shard;

  @Option(
      names = "--corpus",
      paramLabel = "DIR",
      description =
          "Begin with the trials that a file in DIR names, and add those that reach new states.")
  private Path corpus;

  @Option(names = "--threads", description = "Number of concurrent trials (default: one per core).")
  private Integer threads;

  @Mixin private StoreOption store;

  @Option(names = "--json", description = "Print one JSON object per line instead of text.")
  private boolean json;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() throws Exception {
    PrintWriter out = spec.commandLine().getOut();
    try {
      if (shard != null && seed == null) {
        throw new IllegalArgumentException(
            "--shard needs --seed, the same on all machines: otherwise each begins anywhere");
      }
      if (plant == null || !(plant.equals("all") || plant.contains(","))) {
        try (TrialSimulator simulator =
            timeLimit == null ? new TrialSimulator() : TrialSimulator.forSearchOf(timeLimit)) {
          return one(out, simulator);
        }
      }
      if (shard != null || corpus != null) {
        throw new IllegalArgumentException(
            "--shard and --corpus cannot be combined with several planted bugs");
      }
      return matrix(out, plant.equals("all") ? List.of() : List.of(plant.split(",", -1)));
    } catch (IllegalArgumentException | LaterVersionException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, e.getMessage(), e);
    } catch (EnvironmentException e) {
      throw new CommandFailure(ExitCode.of(e.ofTrial().kind()), e.getMessage(), e);
    } catch (TrialException e) {
      throw new CommandFailure(ExitCode.of(e.kind()), e.getMessage(), e);
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.HARNESS_FAILED, e.getMessage(), e);
    }
  }

  private Explorer.Bounds bounds(PrintWriter out, boolean ofPrograms) {
    long first = seed == null ? new SplittableRandom().nextInt(1, Integer.MAX_VALUE) : seed;
    Explorer.Bounds bounds =
        new Explorer.Bounds(
            first,
            seeds == null ? Long.MAX_VALUE : seeds,
            timeLimit == null ? Duration.ofMinutes(ofPrograms ? 5 : 1) : timeLimit,
            stopAfter != null ? stopAfter : ofPrograms ? Integer.MAX_VALUE : 1,
            threads == null ? Runtime.getRuntime().availableProcessors() : threads);
    if (!json) {
      out.printf("from seed %d, %d at a time%n", first, bounds.threads());
      out.flush();
    }
    return bounds;
  }

  private int one(PrintWriter out, TrialSimulator simulator)
      throws TrialException, EnvironmentException, IOException, InterruptedException {
    ExplorationSpace given = options.space(options.registry(), plant);
    new SimEnvironment().check(given.target());
    SeedFile file = corpus == null ? null : SeedFile.in(corpus, given);
    List<SeedPath> earlier = file == null ? List.of() : file.read();
    Shard share = shard == null ? Shard.WHOLE : shard;
    // A node that cannot start is found early, and must not hide a lost write.
    boolean ofPrograms = plant == null && given.isOfJavaPrograms();
    Explorer.Bounds bounds = bounds(out, ofPrograms);
    ExploreOutput output = new ExploreOutput(out, json);
    Optional<SystemProbe> probe = Optional.empty();
    if (SystemProbe.fits(given)) {
      output.say("probing " + given.target().name() + ", with each node out in turn");
      probe = Optional.of(SystemProbe.run(given, simulator));
    }
    ExplorationSpace space =
        probe.flatMap(SystemProbe::profile).map(profile -> profile.applyTo(given)).orElse(given);
    probe.ifPresent(done -> output.learned(done, space));
    List<SeedPath> first = new ArrayList<>(probe.map(SystemProbe::failed).orElse(List.of()));
    first.addAll(share.of(earlier));
    Corpus trials = new Corpus(bounds.firstSeed() + share.number() - 1, share.count(), first);
    FailureStore failures = new FailureStore(space, store.path(), Shrinker.Limits.RUNS);
    Explorer explorer =
        new Explorer(space, bounds, trials, simulator)
            .telling(output.listener(space, failures, simulator));
    ExplorationProgress progress =
        (ofPrograms && stopAfter == null ? explorer.untilBothKinds() : explorer)
            .run(each -> output.progress(each, failures));
    output.progress(progress, failures);
    if (file != null) {
      keep(
          output,
          new SeedFile(file.path(), SeedFile.in(corpus, space).command()),
          earlier,
          share,
          trials);
    }

    Function<Finding, Duration> most =
        finding ->
            shrinkLimit(
                bounds.time(), space.target().simulated().isEmpty() && !finding.path().walks());
    for (Finding finding : progress.findings()) {
      output.say(
          "%s at seed %s; shrinking it for up to %s"
              .formatted(
                  finding.failure().name(), finding.path(), Durations.text(most.apply(finding))));
    }
    List<FailureStore.Kept> kept =
        failures.keep(
            progress.findings(),
            most,
            bounds.threads(),
            simulator,
            (finding, stored) ->
                output.shrunk(finding, stored, space, failures.command(finding.path())));
    for (FailureStore.Kept each : kept) {
      each.shrunk().ifPresent(shrunk -> explain(each.directory(), shrunk, simulator));
    }

    String bug = plant == null ? "none" : plant;
    output.say(ExploreLine.words(progress));
    if (json) {
      Map<String, Object> result = ExploreTable.json(bug, progress, kept);
      result.put("world", space.world());
      out.print(JsonLine.of(result));
    } else if (progress.findings().isEmpty()) {
      out.println(nothingFound(progress));
    } else {
      found(out, bug, space.workload().name(), progress, kept);
    }
    output.caveats(progress);
    out.flush();
    if (!progress.findings().isEmpty()) {
      return ExitCode.INVALID;
    }
    return progress.isDecided() ? ExitCode.VALID : ExitCode.UNKNOWN;
  }

  /** Keeps what this exploration learned; other machines decide about their share. */
  private static void keep(
      ExploreOutput output, SeedFile file, List<SeedPath> earlier, Shard share, Corpus trials)
      throws IOException {
    List<SeedPath> all = new ArrayList<>(earlier);
    all.removeAll(share.of(earlier));
    all.addAll(trials.fruitful());
    file.write(all);
    output.say("%d trials in %s, before %d".formatted(all.size(), file.path(), earlier.size()));
  }

  private String nothingFound(ExplorationProgress progress) {
    if (progress.seeds() > 0 && !progress.isDecided()) {
      return "nothing found, but most trials had no verdict";
    }
    if (!progress.isTooShort()) {
      return "nothing found";
    }
    boolean seedsUsedUp = seeds != null && progress.seeds() >= seeds;
    return String.format(
        Locale.ROOT,
        "nothing found in %,d trials: too few to say anything; %s",
        progress.seeds(),
        seedsUsedUp ? "run more with --seeds" : "give it more time with --time-limit");
  }

  private static void found(
      PrintWriter out,
      String bug,
      String workload,
      ExplorationProgress progress,
      List<FailureStore.Kept> kept) {
    out.println();
    out.print(ExploreTable.HEAD);
    for (int i = 0; i < kept.size(); i++) {
      out.print(
          ExploreTable.row(bug, workload, progress.findings().get(i), Optional.of(kept.get(i))));
    }
  }

  /** The trials of a large system are slow, so a long search also gets more time for shrinking. */
  static Duration shrinkLimit(Duration search, boolean isScheduleOfProgram) {
    Duration least = isScheduleOfProgram ? SHRINK_PROGRAM : SHRINK;
    return Collections.max(List.of(least, search.dividedBy(5).truncatedTo(ChronoUnit.SECONDS)));
  }

  /** Adds suspects to a run. An error is only printed, since the failure counts without them. */
  private void explain(Path run, Shrinker.Shrunk shrunk, TrialSimulator simulator) {
    try {

      if (shrunk.scenario().length() <= Explainer.LINES_MAX && shrunk.outcome().run().isPresent()) {
        new Explainer(RunDirectory.open(run), shrunk.scenario().failingAtStall(), simulator)
            .explainShrunk(EXPLAIN_LIMIT);
      }
    } catch (TrialException | IOException e) {
      spec.commandLine().getErr().println("no suspects for " + run + ": " + e.getMessage());
    }
  }

  private int matrix(PrintWriter out, List<String> bugs)
      throws TrialException, EnvironmentException, IOException, InterruptedException {
    Registry registry = options.registry();
    Target system = options.target(registry);
    new SimEnvironment().check(system);
    // Rejects an unknown id before anything is printed.
    bugs.forEach(system::planted);
    ExploreLine line = ExploreLine.on(out);
    BugMatrix matrix =
        new BugMatrix(
            registry,
            system,
            bug -> options.space(registry, bug),
            bounds(out, false),
            store.path(),
            each -> show(line, each));
    if (!json) {
      out.print(ExploreTable.HEAD);
      out.flush();
    }
    List<BugMatrix.Row> rows =
        matrix.run(
            bugs,
            row -> {
              line.clear();
              out.print(json ? json(row) : ExploreTable.row(row));
              out.flush();
            });
    if (!json) {
      summary(out, rows);
    }
    if (rows.stream().anyMatch(BugMatrix.Row::isCaught)) {
      return ExitCode.INVALID;
    }
    boolean decided = rows.stream().anyMatch(row -> row.progress().isDecided());
    return decided ? ExitCode.VALID : ExitCode.UNKNOWN;
  }

  private static String json(BugMatrix.Row row) {
    return JsonLine.of(ExploreTable.json(row));
  }

  private static void summary(PrintWriter out, List<BugMatrix.Row> rows) {
    List<BugMatrix.Row> planted = rows.stream().filter(row -> row.bug().isPresent()).toList();
    long caught = planted.stream().filter(BugMatrix.Row::isCaught).count();
    long scripted = planted.stream().filter(row -> row.scripted().isPresent()).count();
    double seconds = rows.stream().mapToLong(row -> row.progress().nanos()).sum() / 1e9;
    out.printf("%n%d of %d bugs caught", caught, planted.size());
    out.print(scripted == 0 ? "" : ", " + scripted + " of them only by their own scenario");
    out.printf(", %.0f s%n", seconds);
    for (BugMatrix.Row row : rows) {
      if (row.scripted().isPresent()) {
        ScenarioResult each = row.scripted().get();
        out.printf(
            "no seed found %s, only its own scenario: %s%n",
            row.bug().orElseThrow().id(), ExploreOutput.replay(each.kept()));
        missing(out, row, each.catcher());
      }
      for (Finding finding : row.progress().findings()) {
        missing(out, row, finding.catcher());
        if (row.bug().isEmpty()) {
          out.println("the target fails without a planted bug: " + finding.failure().words());
        }
      }
    }
    out.flush();
  }

  private static void missing(PrintWriter out, BugMatrix.Row row, Finding.Catcher catcher) {
    if (catcher == Finding.Catcher.CHECKER) {
      out.println(
          "no invariant found "
              + row.bug().map(each -> each.id()).orElse("the failure without a planted bug")
              + ", only the checker did");
    }
  }

  private void show(ExploreLine line, ExplorationProgress progress) {
    if (!json) {
      line.show(progress);
    }
  }
}
