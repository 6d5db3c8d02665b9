import dev.ordeal.check.Verdict;
import dev.ordeal.harness.explore.Corpus;
import dev.ordeal.harness.explore.ExplorationSpace;
import dev.ordeal.harness.explore.Explorer;
import dev.ordeal.harness.explore.SearchListener;
import dev.ordeal.harness.explore.SeedPath;
import dev.ordeal.harness.explore.SystemProbe;
import dev.ordeal.harness.registry.Registry;
import dev.ordeal.harness.scenario.RunOutcome;
import dev.ordeal.harness.search.LineCoverage;
import dev.ordeal.harness.target.Target;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Prints how many lines of a system one search runs, for {@code compare}. */
public final class Reach {
  private static final Map<ProcessHandle, Duration> USED = new HashMap<>();

  /** Takes a target, the first seed, seconds, a folder for the report, and settings. */
  public static void main(String[] args) throws Exception {
    Registry registry = Registry.load();
    Target target = registry.target(args[0]);
    String workload = ExplorationSpace.usualWorkload(target, null);
    ExplorationSpace space =
        ExplorationSpace.of(target, registry.workload(workload), registry.faults(), "all");
    for (String setting : List.of(args).subList(4, args.length)) {
      space = space.set(setting.split("=", 2)[0], setting.split("=", 2)[1]);
    }
    long seed = Long.parseLong(args[1]);
    try (LineCoverage coverage = LineCoverage.of(space.target(), Optional.empty())) {
      space = SystemProbe.run(space, coverage.simulator()).profile().orElseThrow().applyTo(space);
      Explorer.Bounds bounds = new Explorer.Bounds(seed, Long.MAX_VALUE, Duration.ofDays(1), 1, 1);
      long trials =
          new Explorer(space, bounds, new Corpus(seed, 1, List.of()), coverage.simulator())
              .onlyFor((path, failure) -> false)
              .telling(new Verdicts(space))
              .until(progress -> seconds() > Long.parseLong(args[2]))
              .run(progress -> {})
              .seeds();
      System.out.println("trials=" + trials);
      System.out.println("lines=" + coverage.write(Path.of(args[3])).linesRun());
    }
    System.exit(0);
  }

  /** Names the trials that were not valid, so that false alarms get noticed. */
  private record Verdicts(ExplorationSpace space) implements SearchListener {
    @Override
    public void ended(SeedPath path, RunOutcome outcome) {
      if (outcome.run().filter(run -> run.verdict().status() == Verdict.Status.VALID).isEmpty()) {
        System.err.printf(
            "seed %s, %s %s: %s%n",
            path,
            outcome.plan().nemesis().text(),
            space.drawnSettings(outcome.plan()),
            outcome.run().map(run -> run.verdict().reason()).orElse("it did not end"));
      }
    }
  }

  private static synchronized long seconds() {
    ProcessHandle own = ProcessHandle.current();
    Stream.concat(Stream.of(own), own.descendants())
        .forEach(each -> each.info().totalCpuDuration().ifPresent(time -> USED.put(each, time)));
    return USED.values().stream().mapToLong(Duration::toMillis).sum() / 1_000;
  }
}
