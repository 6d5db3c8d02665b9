package dev.ordeal.harness.nightly;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.history.text.Sha256;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.plan.FileTrial;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.yaml.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * The trials of a nightly run on one shard, in order.
 *
 * <p>The trials of all shards form one sequence: the first seed of every configuration, then the
 * second, and so on, so that a short budget reduces the seeds but still covers every configuration.
 * A trial's position in that sequence, its slot, determines its shard. The seed of the nightly run
 * does not, so the shards cover all trials even if each machine chose its own seed.
 *
 * @param file the file of the nightly run
 * @param seed the seed from which the seeds of new trials are derived
 * @param shard the shard
 * @param trials the trials of the shard, regressions first
 */
public record NightPlan(NightFile file, long seed, Shard shard, List<NightTrial> trials) {

  /** Copies the trials. */
  public NightPlan {
    trials = List.copyOf(trials);
  }

  /**
   * Plans a nightly run.
   *
   * @param regressions the trials that failed in earlier runs
   * @throws dev.ordeal.targetapi.yaml.FileException if a trial of the matrix is not possible
   */
  public static NightPlan of(
      NightFile file,
      Registry registry,
      Path store,
      long seed,
      Shard shard,
      List<Regression> regressions) {
    List<NightTrial> first = new ArrayList<>();
    for (Regression regression : regressions) {
      if (shard.holds(regression.slot())) {
        first.add(regression.trial());
      }
    }
    List<NightTrial> trials = new ArrayList<>(first);
    for (List<NightTrial> round : rounds(file, registry, store, seed)) {
      List<NightTrial> mine = new ArrayList<>(round);
      mine.removeIf(each -> !shard.holds(each.slot()) || first.stream().anyMatch(each::same));
      // So that a short budget skips different configurations each night.
      Collections.shuffle(mine, new Random(seed));
      trials.addAll(mine);
    }
    return new NightPlan(file, seed, shard, trials);
  }

  private record SeededConfiguration(Configuration configuration, NightFile.Seeds seeds) {}

  private static List<List<NightTrial>> rounds(
      NightFile file, Registry registry, Path store, long nightSeed) {
    List<SeededConfiguration> configurations = configurations(file, registry, store);
    int last = configurations.stream().mapToInt(each -> each.seeds().count()).max().orElse(0);
    List<List<NightTrial>> rounds = new ArrayList<>();
    int slot = 0;
    for (int number = 0; number < last; number++) {
      List<NightTrial> round = new ArrayList<>();
      List<SeededConfiguration> row = new ArrayList<>(configurations);
      // With as many shards as configurations, each shard would otherwise get only one of them.
      Collections.rotate(row, -number);
      for (SeededConfiguration each : row) {
        if (number < each.seeds().count()) {
          long seed =
              each.seeds().fixed().isEmpty()
                  ? seed(nightSeed, each.configuration().settings(), number)
                  : each.seeds().fixed().get(number);
          round.add(new NightTrial(each.configuration(), seed, slot++, Optional.empty()));
        }
      }
      rounds.add(round);
    }
    return rounds;
  }

  private static List<SeededConfiguration> configurations(
      NightFile file, Registry registry, Path store) {
    List<SeededConfiguration> configurations = new ArrayList<>();
    Set<String> settings = new HashSet<>();
    Map<String, Integer> labels = new HashMap<>();
    for (NightFile.Block block : file.matrix()) {
      for (Value target : block.targets()) {
        for (Value workload : block.workloads()) {
          for (Value nemesis : block.nemeses()) {
            for (Value environment : block.environments()) {
              FileTrial named =
                  new FileTrial(
                      target,
                      workload,
                      nemesis,
                      environment,
                      block.flags(),
                      block.namesWorkloads());
              TrialPlan plan = plan(named, file, registry, store);
              String label = Configuration.label(plan);
              int before = labels.merge(label, 1, Integer::sum);
              Configuration configuration =
                  new Configuration(before == 1 ? label : label + " #" + before, plan);
              if (!settings.add(configuration.settings())) {
                throw environment.wrong(
                    label
                        + " is in the matrix twice, with the same options"
                        + (configuration.settings().contains(Secrets.MASK)
                            ? " apart from secrets"
                            : ""));
              }
              configurations.add(new SeededConfiguration(configuration, block.seeds()));
            }
          }
        }
      }
    }
    return configurations;
  }

  private static TrialPlan plan(FileTrial named, NightFile file, Registry registry, Path store) {
    TrialPlan plan = named.plan(registry, builder -> builder.store(store));
    if (!(plan.environment() instanceof SimEnvironment)
        && plan.timeLimit().compareTo(file.budget()) > 0) {
      throw named
          .environment()
          .wrong(
              "a trial of %d s on %s exceeds the budget of %d s"
                  .formatted(
                      plan.timeLimit().toSeconds(),
                      plan.environment().name(),
                      file.budget().toSeconds()));
    }
    return plan.change().name(folder(file.folder(), Configuration.label(plan))).plan();
  }

  /** Returns the name of a configuration's trials in the run store, which groups them by it. */
  static String folder(String night, String label) {
    String name = night + "-" + label.replaceAll("[^A-Za-z0-9._]+", "-");
    return name.length() <= FOLDER_LENGTH_MAX
        ? name
        : name.substring(0, FOLDER_LENGTH_MAX - 9) + "-" + shortHash(name);
  }

  private static final int FOLDER_LENGTH_MAX = 100;

  /**
   * Returns the seed of a trial, 1 to 2³¹. It depends only on the seed of the nightly run, the
   * configuration and the number, so every shard derives the same one.
   */
  static long seed(long nightSeed, String settings, int number) {
    String hash = shortHash(nightSeed + "\n" + number + "\n" + settings);
    return (Long.parseLong(hash, 16) & Integer.MAX_VALUE) + 1;
  }

  private static String shortHash(String text) {
    return HexFormat.of().formatHex(Sha256.of(text), 0, 4);
  }
}
