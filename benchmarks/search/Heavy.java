import dev.ordeal.search.explorer.Corpus;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.Explorer;
import dev.ordeal.search.explorer.SearchListener;
import dev.ordeal.search.explorer.SeedPath;
import dev.ordeal.search.explorer.Shortcuts;
import dev.ordeal.search.explorer.SystemProbe;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.harness.target.Target;
import dev.ordeal.runner.walk.WalkStep;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Prints for {@code compare} how many rounds a search of three nodes finishes in a minute of
 * processor time. A round is a step that brings back a node which a fault took out. The time
 * includes the probe, comparisons without shortcuts, and a trial that the limit cuts off. Failures
 * are neither repeated nor shrunk.
 */
public final class Heavy implements SearchListener {
  private final Breadth log = new Breadth();
  private int rounds;
  private int restarts;

  /** Takes a target, the first seed and the time limit in seconds, which begins after the probe. */
  public static void main(String[] args) throws Exception {
    Registry registry = Registry.load();
    Target target = registry.target(args[0]);
    String workload = ExplorationSpace.usualWorkload(target, null);
    ExplorationSpace given =
        ExplorationSpace.of(target, registry.workload(workload), registry.faults(), "all")
            .withNodes(3);
    long seed = Long.parseLong(args[1]);
    Heavy counts = new Heavy();
    try (TrialSimulator simulator = new TrialSimulator()) {
      long begun = System.nanoTime();
      Shortcuts shortcuts = new Shortcuts();
      SystemProbe probe = SystemProbe.run(given, simulator, shortcuts);
      Duration probing = Duration.ofNanos(System.nanoTime() - begun);
      counts.log.ended(probe.path(), probe.outcome());
      ExplorationSpace space = probe.profile().orElseThrow().applyTo(given);
      Corpus corpus = new Corpus(seed, 1, List.of());
      corpus.plan(space).took(probe.path(), probing);
      callIfOffered(corpus.plan(space), "learn", probe);
      Duration time = Duration.ofSeconds(Long.parseLong(args[2]));
      Explorer.Bounds bounds = new Explorer.Bounds(seed, Long.MAX_VALUE, time, 1, 1);
      Explorer explorer = new Explorer(space, bounds, corpus, simulator);
      callIfOffered(explorer, "endingWithin", time.multipliedBy(107).dividedBy(100));
      explorer
          .taking(shortcuts, () -> false)
          .onlyFor((path, failure) -> false)
          .telling(counts)
          .run(any -> {});
      double minutes = Breadth.seconds() / 60;
      System.out.println("processor minutes=" + minutes);
      System.out.println("rounds a minute=" + counts.rounds / minutes);
      System.out.println("rounds with a restart a minute=" + counts.restarts / minutes);
    }
    System.exit(0);
  }

  private static void callIfOffered(Object on, String method, Object argument) throws Exception {
    try {
      on.getClass().getMethod(method, argument.getClass()).invoke(on, argument);
    } catch (NoSuchMethodException e) {
      // The search of 4f00c230 goes without it.
    }
  }

  @Override
  public void ended(SeedPath path, RunOutcome outcome) {
    log.ended(path, outcome);
    if (outcome.run().isPresent()) {
      count(outcome.scenario().steps());
    }
    System.err.printf("  so far %d rounds, %d with a restart%n", rounds, restarts);
  }

  int rounds() {
    return rounds;
  }

  private void count(List<WalkStep> steps) {
    Set<String> out = new HashSet<>();
    Set<String> ended = new HashSet<>();
    for (WalkStep each : steps) {
      WalkStep step = each instanceof WalkStep.AtEvent trap ? trap.then() : each;
      if (step instanceof WalkStep.Out fault) {
        out.addAll(fault.nodes());
        if (fault.way() != WalkStep.Way.CUT && fault.way() != WalkStep.Way.PAUSE) {
          ended.addAll(fault.nodes());
        }
      } else if (step instanceof WalkStep.Back) {
        rounds += out.removeAll(step.nodes()) ? 1 : 0;
        restarts += ended.removeAll(step.nodes()) ? 1 : 0;
      }
    }
    // A walk ends by bringing all nodes back.
    rounds += out.isEmpty() ? 0 : 1;
    restarts += ended.isEmpty() ? 0 : 1;
  }
}
