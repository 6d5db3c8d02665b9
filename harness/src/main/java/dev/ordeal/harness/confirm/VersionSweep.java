package dev.ordeal.harness.confirm;

import static dev.ordeal.runner.scenario.ScenarioVariants.seeded;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.TrialException;
import dev.ordeal.report.confirmed.Versions;
import dev.ordeal.report.confirmed.Versions.Outcome;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioTrial;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Simulates a failing scenario with other versions of its system. Timing shifts between versions,
 * so a version passes only if it passes with several seeds.
 */
public final class VersionSweep {
  /** The setting of a target that chooses its version. */
  static final String SETTING = "version";

  private final Scenario scenario;
  private final Failure wanted;
  private final TrialSimulator simulator;

  /** The seeds to try. Those with which the scenario's own version fails come first. */
  private final List<Long> seeds = new ArrayList<>();

  private int failing;

  private VersionSweep(Scenario scenario, Failure wanted, TrialSimulator simulator) {
    this.scenario = scenario;
    this.wanted = wanted;
    this.simulator = simulator;
  }

  /**
   * Tries a scenario with the given number of seeds to find those that fail; empty if it passes
   * with its own seed.
   *
   * @throws TrialException if it cannot be simulated
   */
  public static Optional<VersionSweep> of(Scenario scenario, int seeds, TrialSimulator simulator)
      throws TrialException {
    Optional<Failure> wanted = Failure.of(ScenarioTrial.run(scenario, simulator));
    if (wanted.isEmpty()) {
      return Optional.empty();
    }
    VersionSweep sweep = new VersionSweep(scenario, wanted.get(), simulator);
    long own = scenario.plan().seed();
    sweep.seeds.add(sweep.failing++, own);
    for (long seed :
        LongStream.iterate(1, n -> n + 1).filter(n -> n != own).limit(seeds - 1L).toArray()) {
      boolean shows =
          sweep.shows(ScenarioTrial.run(seeded(scenario, seed), simulator.keepingClasses()));
      sweep.seeds.add(shows ? sweep.failing++ : sweep.seeds.size(), seed);
    }
    return Optional.of(sweep);
  }

  private boolean shows(SimulatedTrial run) {
    return Failure.of(run).filter(wanted::isShownBy).isPresent();
  }

  /**
   * Tries versions, from the oldest.
   *
   * @param listener told of each version when it is done
   * @throws TrialException if it is interrupted
   */
  public Versions over(List<String> versions, Consumer<Versions.Tried> listener)
      throws TrialException {
    List<Versions.Tried> tried = new ArrayList<>();
    for (String version : versions) {
      boolean follows = !tried.isEmpty() && tried.get(tried.size() - 1).outcome() == Outcome.FAILS;
      tried.add(attempt(version, follows));
      listener.accept(tried.get(tried.size() - 1));
    }
    return new Versions(tried);
  }

  /**
   * Tries one version.
   *
   * @param follows whether the previous version fails; if not, a failure must repeat with freshly
   *     loaded classes
   */
  private Versions.Tried attempt(String version, boolean follows) throws TrialException {
    String share = "fails with %d of %d seeds".formatted(failing, seeds.size());
    String own = scenario.plan().target().version();
    if (version.equals(own)) {
      return new Versions.Tried(version, Outcome.FAILS, seeds.size(), "it " + share);
    }
    Scenario other =
        scenario.with(
            scenario.plan().with(scenario.plan().target().with(Map.of(SETTING, version))));
    List<String> doubts = new ArrayList<>();
    for (int i = 0; i < seeds.size(); i++) {
      Scenario seeded = seeded(other, seeds.get(i));
      try {
        if (i == 0) {
          // Downloads the version, which the JVM that simulates cannot do.
          other.plan().environment().check(other.plan().target());
        }
        SimulatedTrial run = ScenarioTrial.run(seeded, simulator.keepingClasses());
        if (shows(run) && !follows) {
          run = ScenarioTrial.run(seeded, simulator);
        }
        if (shows(run)) {
          return new Versions.Tried(
              version, Outcome.FAILS, i + 1, "seed " + seeds.get(i) + ": " + sentence(run));
        }
        if (run.verdict().status() != Verdict.Status.VALID) {
          doubts.add("seed " + seeds.get(i) + ": " + sentence(run));
        }
      } catch (TrialException | EnvironmentException e) {
        if (e instanceof TrialException trial && trial.kind() == TrialException.Kind.INTERRUPTED) {
          throw trial;
        }
        return new Versions.Tried(
            version, Outcome.UNKNOWN, i + 1, "it does not run: " + e.getMessage());
      }
    }
    String words =
        "valid with %d of %d seeds; %s %s"
                .formatted(seeds.size() - doubts.size(), seeds.size(), own, share)
            + (doubts.isEmpty() ? "" : "; " + doubts.get(0));
    return new Versions.Tried(
        version, doubts.isEmpty() ? Outcome.PASSES : Outcome.UNKNOWN, seeds.size(), words);
  }

  private static String sentence(SimulatedTrial run) {
    String line = run.verdict().reason().lines().findFirst().orElse("");
    int end = line.indexOf(". ");
    return end < 0 ? line : line.substring(0, end + 1);
  }
}
