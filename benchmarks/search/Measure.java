import dev.ordeal.search.explorer.Corpus;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.Explorer;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.search.explorer.Finding;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.harness.target.Target;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Prints the figures of one search for {@code compare}. It also compiles against 5dab7b42. */
public final class Measure {
  private static final int LIMIT_SECONDS = 60;

  private final Map<ProcessHandle, Duration> used = new HashMap<>();
  private final TrialSimulator simulator = new TrialSimulator();
  private final ExplorationSpace space;
  private final FailureStore store;
  private final long seed;

  private Measure(String name, long seed, Path runs) throws Exception {
    Registry registry = Registry.load();
    String[] words = name.split(":", 2);
    Target target = registry.target(words[0]);
    String workload = ExplorationSpace.usualWorkload(target, null);
    ExplorationSpace given =
        ExplorationSpace.of(target, registry.workload(workload), registry.faults(), "all");
    this.space = probed(words.length > 1 ? given.set("version", words[1]) : given);
    this.store = new FailureStore(space, runs, Integer.MAX_VALUE);
    this.seed = seed;
  }

  /** Takes the measure, {@code TARGET[:VERSION]}, the first seed and a run store. */
  public static void main(String[] args) throws Exception {
    Measure search = new Measure(args[1], Long.parseLong(args[2]), Path.of(args[3]));
    switch (args[0]) {
      case "loss" -> search.loss();
      default -> search.steps();
    }
    search.simulator.close();
    System.exit(0);
  }

  private ExplorationSpace probed(ExplorationSpace given) throws ReflectiveOperationException {
    Class<?> type;
    try {
      type = Class.forName("dev.ordeal.search.explorer.SystemProbe");
    } catch (ClassNotFoundException hasNoProbe) {
      return given;
    }
    Object probe =
        type.getMethod("run", ExplorationSpace.class, TrialSimulator.class)
            .invoke(null, given, simulator);
    Object profile = ((Optional<?>) type.getMethod("profile").invoke(probe)).orElseThrow();
    // As in a search, only the first stall of its kind is waited out.
    ExplorationSpace quick = given.set("onStall", "doubt");
    return (ExplorationSpace)
        profile.getClass().getMethod("applyTo", ExplorationSpace.class).invoke(profile, quick);
  }

  private void loss() throws Exception {
    List<Double> seen = new ArrayList<>();
    boolean isFound = first(failure -> failure.isLoss() && seen.add(seconds())).isPresent();
    print("seconds until seen", isFound ? seen.get(0) : Double.POSITIVE_INFINITY);
    print("seconds until repeated", isFound ? seconds() : Double.POSITIVE_INFINITY);
  }

  private void steps() throws Exception {
    Optional<Finding> found = first(any -> true);
    if (found.isPresent()) {
      double until = seconds() + LIMIT_SECONDS;
      print(
          "steps",
          store
              .keep(found.get(), () -> seconds() > until, simulator)
              .scenario()
              .orElseThrow()
              .length());
    }
  }

  private Optional<Finding> first(Predicate<Failure> isWanted) throws Exception {
    Explorer.Bounds bounds = new Explorer.Bounds(seed, Long.MAX_VALUE, Duration.ofHours(1), 1, 1);
    return new Explorer(space, bounds, new Corpus(seed, 1, List.of()), simulator)
            .onlyFor((path, failure) -> isWanted.test(failure))
            .until(progress -> seconds() > LIMIT_SECONDS)
            .run(progress -> {})
            .findings()
            .stream()
            .findFirst();
  }

  private synchronized double seconds() {
    ProcessHandle own = ProcessHandle.current();
    Stream.concat(Stream.of(own), own.descendants())
        .forEach(each -> each.info().totalCpuDuration().ifPresent(time -> used.put(each, time)));
    return used.values().stream().mapToLong(Duration::toMillis).sum() / 1e3;
  }

  private static void print(String figure, double value) {
    System.out.println(figure + "=" + value);
  }
}
