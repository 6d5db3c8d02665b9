import dev.ordeal.search.explorer.Corpus;
import dev.ordeal.search.explorer.Coverage;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.Explorer;
import dev.ordeal.search.explorer.SearchListener;
import dev.ordeal.search.explorer.SeedPath;
import dev.ordeal.search.explorer.SystemProbe;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.harness.target.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * Prints for {@code compare} at how many kinds of events a search injects a fault. Each trial gets
 * a line on standard error. Failures are neither repeated nor shrunk.
 */
public final class Breadth implements SearchListener {
  private final BitSet logged = new BitSet();

  /** Takes a target, the first seed, the processor seconds, and settings as {@code name=value}. */
  public static void main(String[] args) throws Exception {
    Registry registry = Registry.load();
    Target target = registry.target(args[0]);
    String workload = ExplorationSpace.usualWorkload(target, null);
    ExplorationSpace space =
        ExplorationSpace.of(target, registry.workload(workload), registry.faults(), "all");
    for (String setting : List.of(args).subList(3, args.length)) {
      space = space.set(setting.split("=", 2)[0], setting.split("=", 2)[1]);
    }
    long seed = Long.parseLong(args[1]);
    int limit = Integer.parseInt(args[2]);
    try (TrialSimulator simulator = new TrialSimulator()) {
      SystemProbe probe = SystemProbe.run(space, simulator);
      Coverage coverage =
          new Explorer(
                  probe.profile().isPresent() ? probe.profile().get().applyTo(space) : space,
                  // As a number of trials, so that a busy machine does not change their choice.
                  new Explorer.Bounds(seed, 1_000_000, Duration.ofDays(1), 1, 1),
                  new Corpus(seed, 1, probe.failed()),
                  simulator)
              .onlyFor((path, failure) -> false)
              .telling(new Breadth())
              .until(any -> seconds() > limit)
              .run(any -> {})
              .coverage();
      int kinds = coverage.struck().size() + coverage.spared().size();
      coverage.spared().forEach(kind -> System.err.println("no fault " + kind));
      System.out.println("kinds of events=" + kinds);
      System.out.println("percent with a fault=" + 100.0 * coverage.struck().size() / kinds);
    }
    System.exit(0);
  }

  @Override
  public void ended(SeedPath path, RunOutcome outcome) {
    int before = logged.cardinality();
    outcome.run().ifPresent(run -> logged.or(run.footprint()));
    System.err.printf(
        "%.0f s, %s, %s nodes, %s, %s faults at events, %s new log messages: %.150s%n",
        seconds(),
        path,
        outcome.plan().nodes(),
        outcome.plan().nemesis().text(),
        outcome.run().map(run -> run.course().struckKinds().size()).orElse(0),
        logged.cardinality() - before,
        outcome
            .failure()
            .map(Failure::expectation)
            .orElseGet(() -> outcome.run().orElseThrow().verdict().reason()));
  }

  /** Returns the processor time of this process and all below it, living or ended. */
  static double seconds() {
    ProcessHandle own = ProcessHandle.current();
    return Stream.concat(Stream.of(own), own.descendants()).mapToLong(Breadth::ticks).sum() / 100.0;
  }

  private static long ticks(ProcessHandle process) {
    try {
      String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
      return Stream.of(fields).skip(11).limit(4).mapToLong(Long::parseLong).sum();
    } catch (IOException hasEnded) {
      return 0;
    }
  }
}
