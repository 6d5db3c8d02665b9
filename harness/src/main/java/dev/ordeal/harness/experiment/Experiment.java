package dev.ordeal.harness.experiment;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.report.Availability;
import dev.ordeal.report.OkLatency;
import dev.ordeal.report.RecordedHistory;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunStore;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.phases.MissedAims;
import dev.ordeal.runner.plan.TrialDetails;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.shell.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Tests a hypothesis: repeats a trial with different seeds and evaluates every condition over all
 * repetitions.
 */
public final class Experiment {
  static final String EXPERIMENTS = "experiments";
  static final String RECORD = "experiment.json";

  /**
   * The options of an experiment beside its file.
   *
   * @param store the run store
   * @param seed the seed from which the seeds of the repetitions are derived
   * @param command the command line that repeats the experiment
   */
  public record Options(Path store, long seed, String command) {}

  /** Receives the progress of an experiment. */
  public interface Listener {
    /** Called before the first repetition; the faults are in the form of {@code --nemesis}. */
    void begins(ExperimentFile file, String faults, Path directory);

    /** Called after each repetition. */
    void ended(Repetition repetition);
  }

  private Experiment() {}

  /**
   * Runs an experiment in the calling thread.
   *
   * @throws dev.ordeal.targetapi.yaml.FileException if its trial is not possible, with the position
   *     in the file
   * @throws TrialException if it is interrupted, or no machine can run its trial
   * @throws IOException if its page cannot be written
   */
  public static ExperimentResult run(
      ExperimentFile file, Registry registry, Options options, Listener listener)
      throws TrialException, IOException {
    TrialPlan plan = file.plan(registry, options.store());
    Optional<TrialPlan> control = file.controlPlan(registry, options.store());
    RunDirectory directory =
        new RunStore(options.store().resolve(EXPERIMENTS))
            .create(RunStore.folderName(file.name()), Instant.now());
    listener.begins(file, plan.nemesis().text(), directory.path());
    SplittableRandom seeds = new SplittableRandom(options.seed());
    List<Repetition> repetitions = new ArrayList<>();
    for (int number = 1; number <= file.repetitions(); number++) {
      long seed = seeds.nextInt(1, Integer.MAX_VALUE);
      Repetition repetition = repetition(number, seed, plan);
      if (control.isPresent()) {
        repetition = repetition.with(repetition(number, seed, control.get()));
      }
      repetitions.add(repetition);
      write(result(file, options, plan, control, directory, repetitions));
      listener.ended(repetition);
    }
    return result(file, options, plan, control, directory, repetitions);
  }

  private static ExperimentResult result(
      ExperimentFile file,
      Options options,
      TrialPlan plan,
      Optional<TrialPlan> control,
      RunDirectory directory,
      List<Repetition> repetitions) {
    return new ExperimentResult(
        file,
        options.seed(),
        plan.nemesis().text(),
        control.map(other -> difference(plan, other)).orElse(null),
        options.command(),
        directory,
        repetitions,
        conditions(
            file,
            repetitions,
            control
                .filter(other -> !other.nemesis().text().equals(plan.nemesis().text()))
                .isPresent()),
        doubts(file, repetitions));
  }

  /** Returns what is different in a control group, such as {@code nemesis none}. */
  private static String difference(TrialPlan plan, TrialPlan control) {
    Map<String, Object> before = options(plan);
    List<String> words = new ArrayList<>();
    options(control)
        .forEach((name, value) -> {
          if (!value.equals(before.get(name))) {
            words.add(name + " " + value);
          }
        });
    return words.isEmpty() ? "the same trials" : String.join(", ", words);
  }

  private static Map<String, Object> options(TrialPlan plan) {
    Map<String, Object> options = new LinkedHashMap<>();
    options.put("target", plan.target().name());
    options.put("nemesis", plan.nemesis().text());
    TrialDetails.of(plan).forEach(options::put);
    if (options.remove("set") instanceof Map<?, ?> settings) {
      settings.forEach((name, value) -> options.put(name.toString(), value));
    }
    return options;
  }

  /** Writes the page and the record. Called after each repetition in case of an interruption. */
  private static void write(ExperimentResult result) throws IOException {
    RunDirectory directory = result.directory();
    directory.write(directory.path().resolve("index.html"), ExperimentPage.of(result));
    directory.write(directory.path().resolve(RECORD), ExperimentRecord.of(result).json());
  }

  private static Repetition repetition(int number, long seed, TrialPlan group)
      throws TrialException {
    TrialPlan plan = group.change().seed(seed).plan();
    AtomicReference<Path> path = new AtomicReference<>();
    TrialListener where =
        new TrialListener() {
          @Override
          public void planned(TrialPlan planned, Path directory) {
            path.set(directory);
          }
        };
    try {
      TrialResult result = Trial.run(plan, where);
      RecordedHistory times = result.times();
      Availability availability = Availability.of(times);
      OkLatency latency = OkLatency.of(times.operations());
      Map<String, Double> metrics = new LinkedHashMap<>();
      for (Metric metric : Metric.values()) {
        metric.of(availability, latency).ifPresent(value -> metrics.put(metric.word(), value));
      }
      return new Repetition(
          number,
          plan.seed(),
          Optional.of(result.verdict().status()),
          oneLine(result.verdict().reason()),
          metrics,
          unseen(availability, plan.nemesis().timetable().size(), result.run()),
          Optional.of(result.run().path()),
          plan.command(),
          Optional.empty());
    } catch (TrialException e) {
      if (e.kind() == TrialException.Kind.INTERRUPTED || e.kind() == TrialException.Kind.REFUSED) {
        throw e;
      }
      return failed(number, plan, e.getMessage(), path.get());
    } catch (IOException | RuntimeException e) {
      return failed(number, plan, Secrets.masked("the harness failed: " + e), path.get());
    }
  }

  private static Repetition failed(int number, TrialPlan plan, String why, Path path) {
    return new Repetition(
        number,
        plan.seed(),
        Optional.empty(),
        oneLine(why),
        Map.of(),
        List.of(),
        Optional.ofNullable(path),
        plan.command(),
        Optional.empty());
  }

  private static List<String> unseen(Availability availability, int faults, RunDirectory run)
      throws IOException {
    List<String> unseen = new ArrayList<>(MissedAims.in(run.history()));
    availability.faults().stream()
        .map(each -> each.fault())
        .filter(each -> !each.observed())
        .forEach(each -> unseen.add(each.fault() + " " + each.what()));
    int missing = faults - availability.faults().size();
    if (missing > 0) {
      unseen.add(missing + " of " + faults + " faults never began");
    }
    return unseen;
  }

  private static List<ConditionResult> conditions(
      ExperimentFile file, List<Repetition> repetitions, boolean controlHasOtherFaults) {
    List<Repetition> ran = repetitions.stream().filter(each -> each.verdict().isPresent()).toList();
    List<ConditionResult> results = new ArrayList<>();
    results.add(verdict(ran, file.confidence()));
    for (Condition condition : file.steadyState()) {
      results.add(Blame.judged(condition, ran, file.confidence(), controlHasOtherFaults));
    }
    return results;
  }

  /** Every hypothesis implies that the histories are valid, so one invalid history refutes it. */
  private static ConditionResult verdict(List<Repetition> ran, double confidence) {
    long invalid = count(ran, Verdict.Status.INVALID);
    int valid = (int) count(ran, Verdict.Status.VALID);
    ConditionResult.Outcome outcome =
        invalid > 0
            ? ConditionResult.Outcome.FAILED
            : valid < ran.size() || ran.isEmpty()
                ? ConditionResult.Outcome.UNKNOWN
                : ConditionResult.Outcome.PASSED;
    return new ConditionResult(
        "verdict valid in every repetition",
        outcome,
        ran.isEmpty()
            ? "no repetition has a verdict"
            : ConditionResult.proportion(valid, ran.size(), confidence) + control(ran),
        ran.isEmpty()
            ? "Run " + Shell.ordeal("test") + " with the same options to see what fails."
            : "The report of each unknown repetition says why.");
  }

  private static String control(List<Repetition> ran) {
    List<Repetition> control = ran.stream().flatMap(each -> each.control().stream()).toList();
    return control.isEmpty()
        ? ""
        : "; control group: met in %d of %d"
            .formatted(count(control, Verdict.Status.VALID), control.size());
  }

  private static long count(List<Repetition> ran, Verdict.Status status) {
    return ran.stream().filter(each -> each.verdict().equals(Optional.of(status))).count();
  }

  private static List<String> doubts(ExperimentFile file, List<Repetition> repetitions) {
    List<String> doubts = new ArrayList<>();
    if (repetitions.size() < file.repetitions()) {
      doubts.add(
          "only %d of %d repetitions were run".formatted(repetitions.size(), file.repetitions()));
    }
    for (Repetition each : repetitions) {
      doubts.addAll(doubts("repetition " + each.number(), each));
      each.control()
          .ifPresent(
              other -> doubts.addAll(doubts("control of repetition " + each.number(), other)));
    }
    return doubts;
  }

  private static List<String> doubts(String name, Repetition trial) {
    if (trial.verdict().isEmpty()) {
      return List.of(name + " has no verdict: " + trial.reason());
    }
    return trial.unseen().isEmpty()
        ? List.of()
        : List.of(name + ": not fully injected: " + String.join("; ", trial.unseen()));
  }

  private static String oneLine(String text) {
    return text == null ? "" : text.lines().findFirst().orElse("");
  }
}
