package dev.ordeal.harness.cli;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.compose.NoTestsException;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.nightly.Shard;
import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.text.LimitedJson;
import dev.ordeal.history.version.LaterVersionException;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.runner.SlowStartException;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.search.ClusterSearch;
import dev.ordeal.search.Commands;
import dev.ordeal.search.CoverageReport;
import dev.ordeal.search.SearchPlan;
import dev.ordeal.search.explorer.BugMatrix;
import dev.ordeal.search.explorer.ExplorationProgress;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.Explorer;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.search.explorer.Finding;
import dev.ordeal.search.explorer.RecoveryStrategy;
import dev.ordeal.search.explorer.ScenarioResult;
import dev.ordeal.search.explorer.SeedFile;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordeal explore}: searches a stack or a cluster for failures. */
@Command(
    name = "explore",
    mixinStandardHelpOptions = true,
    customSynopsis = "ordeal explore [OPTIONS] [-- COMMAND...]",
    description = {
      "Search an application or a replicated system for failures.",
      "",
      "A stack is an application from --compose or --kubernetes. Ordeal injects each fault into each service, runs your tests, and prints a table of how the stack recovered. On Docker and Kubernetes it repeats the requests of your tests during each fault. On Docker it also breaks the calls between services, one at a time, and makes the requests of your tests overlap.",
      "",
      "A cluster is a replicated system from --target. Ordeal simulates trials with random faults and checks the answers that clients got. It shrinks each failure to a scenario of a few lines.",
      ""
    },
    sortOptions = false,
    footer = {
      "",
      "Each failure is stored with a report, and with a scenario for `ordeal replay` and `ordeal recheck`.",
      "In the simulator, shrinking and explaining the failures adds about two minutes, or two fifths of a longer --time-limit. If you press Ctrl-C, the shortest scenario so far is kept.",
      "",
      "Examples:",
      "  ordeal explore --compose compose.yml -- npx playwright test login.spec.ts",
      "  ordeal explore --compose compose.yml --on docker --set tests=e2e --set recovery-limit=30s",
      "  ordeal explore --kubernetes deploy/ --context kind-dev --port 8080:web:80 -- npm test",
      "  ordeal explore --target zookeeper --set version=3.9.3",
      "  ordeal explore --target ratis --nemesis kill,partition --time-limit 1h",
      "  ordeal explore --plant M09"
    })
final class ExploreCommand implements Callable<Integer> {

  @Mixin private ExplorationOptions options;

  @Option(
      names = "--kubernetes",
      paramLabel = "DIR",
      description =
          "Manifests, kustomizations or Helm charts to run on Kubernetes, separated by commas. An entry without:KIND, without:NAME or without:KIND/NAME leaves objects out.")
  private String manifests;

  @Option(
      names = "--port",
      paramLabel = "LOCAL:SERVICE:PORT",
      split = ",",
      hideParamSyntax = true,
      description = "On Kubernetes: forward a local port to a Service, for your tests.")
  private List<String> ports = new ArrayList<>();

  @Option(
      names = "--plant",
      paramLabel = "ID[,ID…]|all",
      description = "Inject a known bug to see whether it is found; several are tried in turn.")
  private String plant;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = "Maximum number of trials (default: no limit).")
  private Long seeds;

  @Option(
      names = "--time-limit",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description =
          "How long to search, in real time (default: 60s; 5m for Java and Linux programs; for a stack, at least until each service has had the main faults).")
  private Duration timeLimit;

  @Option(
      names = "--stop-after",
      paramLabel = "N",
      description =
          "Stop after this many distinct failures (default: 1; no limit with --known or for a stack; Java and Linux programs stop soon after a lost write).")
  private Integer stopAfter;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "First seed (default: random, printed).")
  private Long seed;

  @Option(
      names = "--shard",
      paramLabel = "I/N|auto",
      converter = NightlyCommand.Shards.class,
      description =
          "Split the search over N machines, and run part I. In the simulator, all parts need the same --seed.")
  private Shard shard;

  @Option(
      names = "--corpus",
      paramLabel = "DIR",
      description =
          "Record in DIR what the search has tried, and continue from what earlier searches recorded there.")
  private Path corpus;

  @Option(
      names = "--known",
      paramLabel = "DIR",
      description = "Scenarios of failures that you accept. Only other failures count.")
  private Path known;

  @Option(names = "--strict", description = "Count each warning of a stack as a failure.")
  private boolean strict;

  @Option(
      names = "--threads",
      paramLabel = "N",
      description =
          "Number of concurrent trials (default: one per core, or fewer if the simulator runs in a container). On Docker and Kubernetes, the number of copies of the stack (default: as many as fit on Docker, up to 8; 4 on Kubernetes).")
  private Integer threads;

  @Option(names = "--on", paramLabel = "sim|docker", description = HostOptions.ON)
  private String on;

  @CommandLine.Parameters(index = "0..*", paramLabel = "COMMAND", description = HostOptions.TESTS)
  private List<String> tests = new ArrayList<>();

  @Mixin private HostOptions host;

  @Mixin private CoverageOption coverage;

  @Mixin private StoreOption store;

  @Option(names = "--json", description = "Print one JSON object per line instead of text.")
  private boolean json;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() throws Exception {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    try {
      if (manifests == null && !ports.isEmpty()) {
        throw new IllegalArgumentException(
            "--port needs --kubernetes; a Compose file has its own ports");
      }
      if (real().isPresent() && manifests == null) {
        options.findCompose();
      }
      if (strict) {
        if ((options.compose().isEmpty() && manifests == null)
            || spec.commandLine().getParseResult().hasMatchedOption("--target")) {
          throw new IllegalArgumentException(
              "--strict needs a stack with its own tests, since only that has warnings: give --compose, and no --target");
        }
        options.settings().all().put(CommandWorkload.STRICT.name(), "true");
      }
      for (String option : List.of("--plant", "--corpus", "--coverage", "--nodes", "--date")) {
        if (real().isPresent() && spec.commandLine().getParseResult().hasMatchedOption(option)) {
          throw new IllegalArgumentException(
              option + " needs the simulator: leave it out on Docker and Kubernetes");
        }
      }
      if (shard != null && seed == null && real().isEmpty()) {
        throw new IllegalArgumentException(
            "--shard needs --seed, the same on all machines: otherwise each begins anywhere");
      }
      if (plant == null || !(plant.equals("all") || plant.contains(","))) {
        try (TrialSimulator simulator =
                timeLimit == null ? new TrialSimulator() : TrialSimulator.forSearchOf(timeLimit);
            ExploreOutput output = new ExploreOutput(out, err, json, coverage::add)) {
          return one(out, output, simulator);
        } finally {
          coverage.close();
        }
      }
      if (shard != null || corpus != null || known != null) {
        throw new IllegalArgumentException(
            "--known, --shard and --corpus cannot be combined with several planted bugs");
      }
      if (coverage.isGiven()) {
        throw new IllegalArgumentException(
            "--coverage cannot be combined with several planted bugs");
      }
      try (ExploreLine line = new ExploreLine(out, err, json)) {
        return matrix(out, line, plant.equals("all") ? List.of() : List.of(plant.split(",", -1)));
      }
    } catch (NoTestsException e) {
      spec.commandLine()
          .getErr()
          .printf("unknown: %s%nOr add a smoke test:%n%s", e.getMessage(), e.example().indent(2));
      return ExitCode.UNKNOWN;
    } catch (SlowStartException e) {
      throw new CommandFailure(ExitCode.UNKNOWN, e.getMessage(), e);
    } catch (IllegalArgumentException | LaterVersionException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, e.getMessage(), e);
    } catch (EnvironmentException e) {
      throw new CommandFailure(ExitCode.of(TrialException.of(e).kind()), e.getMessage(), e);
    } catch (TrialException e) {
      throw new CommandFailure(ExitCode.of(e.kind()), e.getMessage(), e);
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.HARNESS_FAILED, e.getMessage(), e);
    }
  }

  private Optional<HostAccess> real() {
    return host.access(HostOptions.simOrDocker(on), tests, options.settings().all())
        .or(() -> Optional.of(HostAccess.NONE).filter(any -> manifests != null));
  }

  private Explorer.Bounds bounds(PrintWriter out, boolean ofPrograms) {
    long first = seed == null ? new SplittableRandom().nextInt(1, Integer.MAX_VALUE) : seed;
    Explorer.Bounds bounds =
        new Explorer.Bounds(
            first,
            seeds == null ? Long.MAX_VALUE : seeds,
            timeLimit == null ? Duration.ofMinutes(ofPrograms ? 5 : 1) : timeLimit,
            stopAfter != null ? stopAfter : ofPrograms || known != null ? Integer.MAX_VALUE : 1,
            Objects.requireNonNullElse(
                threads,
                real().isPresent()
                    ? SearchPlan.ANY_THREADS
                    : ofPrograms
                        ? WorkerHost.threads()
                        : Runtime.getRuntime().availableProcessors()));
    if (!json && real().isEmpty()) {
      LiveLine.on(out).clear();
      out.printf("from seed %d, %d at a time%n", first, bounds.threads());
      out.flush();
    }
    return bounds;
  }

  private SearchPlan plan(PrintWriter out)
      throws EnvironmentException, IOException, InterruptedException {
    Registry registry = options.registry();
    ExplorationSpace space =
        real()
            .map(access ->
                manifests == null
                    ? options.onDocker(registry, access)
                    : options.onKubernetes(registry, access, manifests, ports))
            .orElseGet(() ->
                options.space(
                    registry, plant, Objects.requireNonNullElse(timeLimit, Durations.LONGEST)));
    if (real().isEmpty()) {
      new SimEnvironment().check(space.target());
    }
    Optional<Path> folder = Optional.ofNullable(known).map(SearchPlan::checkedFolder);
    Optional<SeedFile> file = Optional.ofNullable(corpus).map(each -> SeedFile.in(each, space));
    if (file.isPresent()) {
      file.get().read(); // Refuses it before anything is printed.
    }
    coverage.prepare(space.target());
    Shard share = shard == null ? Shard.WHOLE : shard;
    // A node that cannot start is found early, and must not hide a lost write.
    boolean ofPrograms = plant == null && space.isOfJavaPrograms();
    Explorer.Bounds all = bounds(out, ofPrograms);
    List<String> again = new ArrayList<>(List.of("--seed", Long.toString(all.firstSeed())));
    for (String name :
        List.of("--seeds", "--time-limit", "--stop-after", "--shard", "--corpus", "--known")) {
      spec.findOption(name)
          .originalStringValues()
          .forEach(value -> again.addAll(List.of(name, value)));
    }
    return new SearchPlan(
        SearchPlan.nameOf(space),
        space,
        registry,
        new Explorer.Bounds(
            all.firstSeed() + share.number() - 1,
            all.seeds(),
            all.time(),
            all.stopAfter(),
            all.threads()),
        ending(space, ofPrograms),
        share.number(),
        share.count(),
        file.map(each -> new SearchPlan.CorpusFile(each.path(), share::of)),
        folder,
        Set.of(),
        store.path(),
        Commands.of(space, again));
  }

  private SearchPlan.Ending ending(ExplorationSpace space, boolean ofPrograms) {
    if (timeLimit == null && RecoveryStrategy.trials(space).isPresent()) {
      return SearchPlan.Ending.MAIN_FAULTS;
    }
    return ofPrograms && stopAfter == null && known == null
        ? SearchPlan.Ending.LOST_WRITE
        : SearchPlan.Ending.TRIALS;
  }

  private int one(PrintWriter out, ExploreOutput output, TrialSimulator simulator)
      throws TrialException, EnvironmentException, IOException, InterruptedException {
    SearchPlan plan = plan(out);
    if (plan.isReal()) {
      output.ofCopies();
    } else {
      output.limit(plan, coverage.isGiven());
    }
    ClusterSearch.Result result = ClusterSearch.run(plan, simulator, output, () -> false);
    ExplorationProgress progress = result.trials();
    SearchRecord search = result.page().search();
    List<FailureStore.Kept> kept = List.copyOf(result.fresh().values());
    output.worst(kept);
    SearchSummary summary = new SearchSummary(result, plan.bounds());

    output.working("writing the reports");
    Optional<CoverageReport> lines =
        coverage.write(
            result.page().path().resolveSibling("coverage"),
            plan.bounds().threads(),
            output,
            spec.commandLine().getErr());

    if (json) {
      Map<String, Object> all =
          ExploreTable.json(
              plant == null ? "none" : plant, progress, List.copyOf(result.fresh().keySet()), kept);
      result.plan().ifPresent(status -> all.put("plan", status));
      all.put("world", result.space().world());
      all.put("failures", search.failures());
      if (!search.recovery().isEmpty()) {
        all.put("recovery", search.recovery());
      }
      if (!search.calls().isEmpty()) {
        all.put("calls", search.calls());
      }
      if (!search.overlaps().isEmpty()) {
        all.put("overlaps", search.overlaps());
      }
      if (!search.warnings().isEmpty()) {
        all.put("warnings", search.warnings());
      }
      all.put("page", result.page().path().toString());
      lines.ifPresent(report -> all.put("lineCoverage", report));
      out.print(summary.withCommands(JsonLine.of(all), words -> LimitedJson.escaped(words)));
    }
    output.caveats(progress);
    output.end(summary);
    out.flush();
    return summary.exitCode();
  }

  private int matrix(PrintWriter out, ExploreLine line, List<String> bugs)
      throws TrialException, EnvironmentException, IOException, InterruptedException {
    Registry registry = options.registry();
    Target system = options.target(registry);
    new SimEnvironment().check(system);
    // Rejects an unknown id before anything is printed.
    bugs.forEach(system::planted);

    BugMatrix matrix =
        new BugMatrix(
            registry,
            system,
            bug -> options.space(registry, bug),
            bounds(out, false),
            store.path(),
            line::show);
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
}
