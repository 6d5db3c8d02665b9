package dev.ordeal.harness.nightly;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.RealStack;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.TrialException;
import dev.ordeal.recovery.table.TableProgress;
import dev.ordeal.report.Quantities;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunStore;
import dev.ordeal.report.page.SearchPage;
import dev.ordeal.report.search.FailureEntry.State;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.search.ClusterSearch;
import dev.ordeal.search.Commands;
import dev.ordeal.search.SearchPlan;
import dev.ordeal.search.SearchProgress;
import dev.ordeal.search.explorer.ExplorationProgress;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.Explorer;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.search.explorer.SeedPath;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** Runs the searches of a night one after the other, in the time that its trials have left. */
final class NightSearches {
  private record Planned(
      String name, NightSearch entry, ExplorationSpace space, Optional<Path> known) {}

  private final NightFile file;
  private final Registry registry;
  private final Nightly.Options options;
  private final List<Planned> planned = new ArrayList<>();
  private final List<SearchOutcome> outcomes = new CopyOnWriteArrayList<>();

  /**
   * Plans them.
   *
   * @throws FileException if one is not possible
   */
  NightSearches(NightFile file, Registry registry, Nightly.Options options) {
    this.file = file;
    this.registry = registry;
    this.options = options;
    for (NightSearch entry : file.searches()) {
      ExplorationSpace space = entry.space(registry);
      String name = entry.name().orElse(SearchPlan.nameOf(space));
      if (names().contains(name)) {
        throw entry
            .fields()
            .wrong("two searches are named '" + name + "': give one of them another name");
      }
      planned.add(new Planned(name, entry, space, entry.known()));
      outcomes.add(new SearchOutcome("", SearchRecord.notRun(name, List.of())));
    }
  }

  List<String> names() {
    return planned.stream().map(Planned::name).toList();
  }

  /** Returns the outcome of each search so far. */
  List<SearchOutcome> outcomes() {
    return List.copyOf(outcomes);
  }

  /**
   * Runs them.
   *
   * @param endNanos the end of the night's budget
   * @param earlier the nights before, the newest first
   * @param changed called when an outcome has changed
   */
  void run(
      RunDirectory night,
      long endNanos,
      List<NightRecord> earlier,
      BooleanSupplier interrupted,
      Nightly.Listener listener,
      Runnable changed) {
    for (int i = 0; i < planned.size() && !interrupted.getAsBoolean(); i++) {
      int index = i;
      Duration time =
          time(
              planned.subList(i, planned.size()).stream()
                  .map(each -> each.entry.timeLimit())
                  .toList(),
              Duration.ofNanos(endNanos - System.nanoTime()));
      SearchPlan plan = plan(planned.get(i), time, earlier);
      listener.said("search " + plan.name() + ", for up to " + Quantities.duration(time.toNanos()));
      SearchProgress progress =
          new SearchProgress() {
            @Override
            public void say(String words) {
              listener.said("  " + words);
            }

            @Override
            public void working(String activity) {
              listener.status("still " + activity);
            }

            @Override
            public void progress(ExplorationProgress now, FailureStore failures) {
              listener.status(now.status());
            }

            @Override
            public void seen(Failure failure, List<String> drawn, Path directory, String command) {
              say(failure.name() + ", kept in " + directory);
            }

            @Override
            public void filled(RecoveryCell cell) {
              say(cell.line());
            }

            @Override
            public void copiesAt(TableProgress now) {
              listener.status(
                  now.activity() + now.left().map(left -> "; " + left.words()).orElse(""));
            }

            @Override
            public void saved(SearchPage page) {
              JunitXml.write(page);
              outcomes.set(index, SearchOutcome.of(page, night));
              changed.run();
            }
          };
      try (TrialSimulator simulator = TrialSimulator.forSearchOf(time)) {
        if (!plan.isReal()) {
          new SimEnvironment().check(plan.space().target());
        }
        ClusterSearch.run(plan, simulator, progress, interrupted);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (TrialException | EnvironmentException | IOException | RuntimeException e) {
        SearchOutcome soFar = outcomes.get(i);
        if (!interrupted.getAsBoolean() && soFar.search().errors().isEmpty()) {
          SearchRecord error =
              SearchRecord.notRun(
                  plan.name(), List.of(Secrets.masked(String.valueOf(e.getMessage()))));
          outcomes.set(i, new SearchOutcome(soFar.directory(), soFar.search().plus(error)));
        }
      }
    }
  }

  /**
   * Returns the time of the first of some searches. Those without a limit share what the others
   * leave. If the limits do not fit, all get less in proportion.
   */
  static Duration time(List<Optional<Duration>> limits, Duration left) {
    double all = Math.max(1, left.toMillis());
    double asked = limits.stream().flatMap(Optional::stream).mapToDouble(Duration::toMillis).sum();
    long open = limits.stream().filter(Optional::isEmpty).count();
    double share = asked < all ? (all - asked) / Math.max(1, open) : all / limits.size();
    double own = limits.get(0).map(limit -> (double) limit.toMillis()).orElse(share);
    return Duration.ofMillis(
        Math.max(1, Math.round(own * Math.min(1, all / (asked + open * share)))));
  }

  private SearchPlan plan(Planned search, Duration time, List<NightRecord> earlier) {
    Shard shard = options.shard();
    long seed = NightPlan.seed(options.seed(), search.name, 0);
    List<String> again =
        new ArrayList<>(
            List.of(
                "--seed",
                Long.toString(seed),
                "--shard",
                shard.toString(),
                "--time-limit",
                (time.toSeconds() + 1) + "s"));
    search.known.ifPresent(folder -> again.addAll(List.of("--known", folder.toString())));
    Path corpus =
        options
            .store()
            .resolve(
                Path.of(
                    Nightly.NIGHTS,
                    file.folder(),
                    "corpus",
                    RunStore.folderName(search.name) + "-" + shard.number() + ".txt"));
    // A change of the file can leave walks in the corpus that the space no longer has.
    UnaryOperator<List<SeedPath>> possible =
        paths ->
            paths.stream()
                .filter(path -> !path.walks() || !search.space.walkFaults().isEmpty())
                .toList();
    NightSearch entry = search.entry;
    return new SearchPlan(
        search.name,
        search.space,
        registry,
        new Explorer.Bounds(
            seed + shard.number() - 1,
            entry.seeds(),
            time,
            entry.stopAfter(),
            entry
                .threads()
                .orElseGet(() ->
                    RealStack.hostOf(search.space.target()).isPresent()
                        ? SearchPlan.ANY_THREADS
                        : SimEnvironment.threads(search.space.target()))),
        SearchPlan.Ending.BUDGET,
        shard.number(),
        shard.count(),
        Optional.of(new SearchPlan.CorpusFile(corpus, possible)),
        search.known,
        gone(search.name, earlier),
        options.store(),
        Commands.of(search.space, again));
  }

  /**
   * Returns the known files that were no longer seen, or back again, when they were last checked.
   */
  private static Set<String> gone(String name, List<NightRecord> earlier) {
    Map<String, State> last = new HashMap<>();
    earlier.stream()
        .flatMap(night -> night.searches().stream())
        .map(SearchOutcome::search)
        .filter(search -> search.name().equals(name))
        .flatMap(search -> search.failures().stream())
        .filter(each -> each.state() != State.NOT_CHECKED)
        .forEach(each -> last.putIfAbsent(each.file(), each.state()));
    last.values().retainAll(Set.of(State.NO_LONGER_SEEN, State.BACK_AGAIN));
    return last.keySet();
  }
}
