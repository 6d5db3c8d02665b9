package dev.ordeal.harness.bench;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.FixedBug;
import dev.ordeal.harness.target.FixedBug.Symptom;
import dev.ordeal.harness.target.PlantedBug;
import dev.ordeal.harness.target.SearchableTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.phases.LivenessFailure;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.SetWorkload;
import dev.ordeal.workload.WorkloadPlan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A row of the benchmark of the search: a target with known bugs, and the value of a setting that
 * removes them. Bugs with the same versions and symptom cannot be told apart, so they share a row.
 *
 * @param target has the bugs
 * @param setting {@code version} or {@code plant}
 * @param bugs the names of the published bugs; empty for a planted one
 */
public record SearchRow(
    Target target, String setting, String fails, String fixed, Symptom symptom, List<String> bugs) {
  private static final String VERSION = "version";
  private static final String PLANT = "plant";
  private static final String SIMULATE = "simulate";
  private static final List<String> STANDSTILLS =
      List.of(LivenessFailure.NO_ANSWER, LivenessFailure.LEFT_BEHIND, "deadlock", "spin");

  /** What the bugs of one row have in common. */
  private record Key(String fails, String fixed, Symptom symptom) {}

  /** Copies the list. */
  public SearchRow {
    bugs = List.copyOf(bugs);
  }

  /** Returns the rows of all targets: first the published bugs, then the planted ones. */
  public static List<SearchRow> all(Registry registry) {
    List<SearchRow> rows = new ArrayList<>();
    registry.targets().forEach(target -> rows.addAll(published(target)));
    registry.targets().forEach(target -> rows.addAll(planted(target)));
    return rows;
  }

  private static List<SearchRow> published(Target target) {
    Optional<SearchableTarget> searchable = TargetAbilities.of(target).find(SearchableTarget.class);
    Stream<FixedBug> withScenario =
        target.findings().stream()
            .filter(each -> each.setting().equals(VERSION) && searchable.isPresent())
            .map(
                each -> new FixedBug(each.id(), each.fails(), each.passes(), Symptom.WRONG_ANSWER));
    List<FixedBug> others = searchable.map(SearchableTarget::fixedBugs).orElse(List.of());
    Map<Key, List<String>> byKey = new LinkedHashMap<>();
    for (FixedBug bug : Stream.concat(withScenario, others.stream()).toList()) {
      byKey
          .computeIfAbsent(
              new Key(bug.fails(), bug.fixed(), bug.symptom()), key -> new ArrayList<>())
          .add(bug.id());
    }
    List<SearchRow> rows = new ArrayList<>();
    byKey.forEach((key, bugs) -> {
      Target old = target.with(Map.of(VERSION, key.fails()));
      rows.add(new SearchRow(old, VERSION, key.fails(), key.fixed(), key.symptom(), bugs));
    });
    return rows;
  }

  /** The nodes run as whole programs, so that they are judged from outside only. */
  private static List<SearchRow> planted(Target target) {
    if (target.settings().find(SIMULATE).isEmpty()) {
      return List.of();
    }
    List<SearchRow> rows = new ArrayList<>();
    for (PlantedBug bug : target.plants()) {
      Target program = target.with(Map.of(SIMULATE, "program")).planted(bug.id());
      rows.add(new SearchRow(program, PLANT, bug.id(), "none", Symptom.ANY, List.of()));
    }
    return rows;
  }

  /** Returns its name, such as {@code zookeeper 3.9.3 3.9.4 wrong-answer}. */
  public String name() {
    return target.name() + " " + fails + " " + fixed + " " + shows();
  }

  /** Returns the word for its symptom. */
  public String shows() {
    return symptom.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Checks that both versions start, by running a short trial of each without faults. A version
   * that cannot start would make every search look like a miss. The version with a planted bug is
   * not checked, because that bug may be what keeps it from starting.
   *
   * @throws IOException if a trial cannot run or its cluster never becomes ready
   */
  public void checkStart(Registry registry) throws IOException {
    for (String value : setting.equals(PLANT) ? List.of(fixed) : List.of(fails, fixed)) {
      TrialPlan plan =
          Trial.named("start")
              .target(target.with(Map.of(setting, value)))
              .on(new SimEnvironment())
              .nodes(target.replicates() ? 3 : 1)
              .workload(workload(registry))
              .nemesis("none")
              .timeLimit(Duration.ofMillis(100))
              .plan();
      try (TrialSimulator simulator = new TrialSimulator()) {
        simulator.run(plan);
      } catch (TrialException e) {
        throw new IOException(
            "%s %s does not run even without faults: %s".formatted(setting, value, e.getMessage()),
            e);
      }
    }
  }

  boolean mayShowAs(Failure failure) {
    String kind = failure.kind();
    return switch (symptom) {
      case WRONG_ANSWER -> failure.isWrongAnswer();
      case CANNOT_START -> kind.equals(LivenessFailure.CANNOT_START);
      case STANDSTILL -> STANDSTILLS.contains(kind);
      case ANY -> true;
    };
  }

  /** Returns what {@code ordeal explore} searches if it gets nothing but the target. */
  ExplorationSpace space(Registry registry) {
    return ExplorationSpace.of(target, workload(registry), registry.faults(), "all");
  }

  private WorkloadPlan workload(Registry registry) {
    return registry.workload(
        setting.equals(PLANT)
            ? ExplorationSpace.usualWorkload(target, fails)
            : target.functions().contains("write") ? RegisterWorkload.NAME : SetWorkload.NAME);
  }
}
