package dev.ordeal.search.explain;

import static dev.ordeal.history.text.Json.JSON;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.harness.FailureMessage;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.JsonlHistory;
import dev.ordeal.report.NodeNames;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.confirmed.Suspects;
import dev.ordeal.report.confirmed.Suspects.Neighbour;
import dev.ordeal.report.confirmed.Suspects.Outcome;
import dev.ordeal.report.log.LogClock;
import dev.ordeal.report.log.LogLine;
import dev.ordeal.report.log.NodeLogs;
import dev.ordeal.report.log.SuspectRanking;
import dev.ordeal.report.page.HtmlReport;
import dev.ordeal.runner.Inspection;
import dev.ordeal.runner.SimulatedState;
import dev.ordeal.runner.SimulatedState.TimedEvent;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.simulator.event.ProgramEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Explains a simulated failure. It adds two things to the run: the nodes' files at the moment of
 * the failure, and what distinguishes the scenario from its passing neighbours. Then it rewrites
 * the reports.
 */
public final class Explainer {
  /**
   * The maximum length of a scenario to explain. A longer one is not shrunk far enough for single
   * lines to mean much.
   */
  public static final int LINES_MAX = 200;

  private static final int SUSPECTS_MAX = 20;
  private static final int LOOKS_MAX = 8;

  /** A line of {@code moments.jsonl}. */
  record Leaders(long time, Map<String, String> leaders) {}

  /** Another such line: the event of a program at which a fault landed. */
  record Trap(long time, String node, String trap) {}

  private final RunDirectory run;
  private final Scenario scenario;
  private final TrialSimulator simulator;
  private final Path scratch;

  /** Those of the run that the report tells, which has none if an earlier release stored it. */
  private NodeNames names = NodeNames.NONE;

  /** Prepares to explain a run by a scenario of at most {@link #LINES_MAX} lines. */
  public Explainer(RunDirectory run, Scenario scenario, TrialSimulator simulator) {
    this.run = run;
    this.scenario = scenario;
    this.simulator = simulator;
    this.scratch = run.path().resolve(".neighbour");
  }

  /**
   * Explains a run that the scenario was shrunk from, and keeps the scenario's own run inside it.
   *
   * @param limit the time after which no further neighbour is tried
   * @throws TrialException if the scenario does not fail, or not in the same way each time
   */
  public Suspects explainShrunk(Duration limit) throws TrialException, IOException {
    Path folder = run.path().resolve(Suspects.SHRUNK);
    try {
      Scenario inside = scenario.with(scenario.plan().change().store(scratch).plan());
      TrialResult result = ScenarioTrial.store(inside, simulator, TrialListener.NONE);
      if (result.verdict().status() != Verdict.Status.INVALID) {
        throw new TrialException(TrialException.Kind.REFUSED, "the scenario does not fail");
      }
      HtmlReport.delete(result.run());
      delete(folder);
      Files.move(result.run().path(), folder);
    } finally {
      delete(scratch);
    }
    return explain(new RunDirectory(folder, run.trialName(), run.started()), limit);
  }

  /**
   * Explains a failed run of the scenario itself, with the same limit and errors as {@link
   * #explainShrunk}.
   */
  public Suspects explain(Duration limit) throws TrialException, IOException {
    return explain(run, limit);
  }

  private Suspects explain(RunDirectory told, Duration limit) throws TrialException, IOException {
    names = NodeNames.read(told);
    long failedAt = HtmlReport.failedAt(told);
    List<Event> history = JsonlHistory.read(told.history()).events();
    // A test mostly ends at its failure, and then one run gives both its logs and its files.
    boolean endsThere =
        scenario.isOfTest() && history.stream().allMatch(each -> each.time() <= failedAt);
    try {
      // Keeping classes is faster, but is used only if it reproduces the same history.
      for (TrialSimulator way : List.of(simulator.keepingClasses(), simulator)) {
        SimulatedTrial again =
            inspect(scenario, way, endsThere ? Inspection.WITH_DATA : Inspection.NONE);
        Optional<Failure> failure = Failure.of(again);
        if (failure.isPresent() && again.history().events().equals(history)) {
          SuspectRanking ranking = new SuspectRanking(lines(again, failedAt));
          if (!endsThere) {
            inspect(scenario, way, Inspection.NONE.until(Math.max(0, failedAt + 1)));
          }
          keepFiles();
          Suspects suspects = compare(failure.get(), ranking, way, limit);
          if (scenario.isWalk() && scenario.plan().target().simulated().isEmpty()) {
            askLeaders(told, again, failedAt, suspects, way);
          }
          suspects.write(run);
          HtmlReport.write(run);
          return suspects;
        }
      }
    } finally {
      delete(scratch);
    }
    throw new TrialException(
        TrialException.Kind.REFUSED, "the scenario takes another course now than in its run");
  }

  private void keepFiles() throws IOException {
    Path folder = run.path().resolve(Suspects.AT_FAILURE);
    delete(folder);
    Files.move(scratch, folder);
  }

  /**
   * Records the leaders and the traps. A walk does not ask a Java program who leads, so the
   * scenario is run again up to each of its last faults, and up to the earliest of the first
   * suspects.
   */
  private void askLeaders(
      RunDirectory told, SimulatedTrial trial, long failedAt, Suspects suspects, TrialSimulator way)
      throws TrialException, IOException {
    TreeSet<Long> moments = new TreeSet<>(List.of(failedAt));
    suspects.first().stream()
        .mapToLong(each -> each.line().nanos())
        .filter(nanos -> nanos > 0)
        .min()
        .ifPresent(moments::add);
    for (Event event : trial.history().events()) {
      if (event.isNemesis() && event.type() == EventType.INVOKE && event.time() < failedAt) {
        moments.add(event.time());
      }
    }
    StringBuilder lines = new StringBuilder();
    for (long nanos : moments.descendingSet().stream().limit(looks()).toList()) {
      SimulatedState state = ScenarioTrial.lookBefore(scenario, trial.begunAtNanos() + nanos, way);
      lines.append(JSON.writeValueAsString(new Leaders(nanos - 1, state.leaders()))).append('\n');
      for (TimedEvent each : state.events()) {
        if (each.sprung() && nanos == failedAt) {
          lines.append(JSON.writeValueAsString(trap(each, trial))).append('\n');
        }
      }
    }
    Files.writeString(told.events(), lines, StandardOpenOption.APPEND);
  }

  /** Without a client nothing can ask for a leader, and the last moment alone shows all traps. */
  private int looks() {
    if (Judge.of(scenario.plan().target()).hasClients()) {
      return LOOKS_MAX;
    }
    return scenario.steps().stream().anyMatch(step -> !step.equals(step.action())) ? 1 : 0;
  }

  private static Trap trap(TimedEvent timed, SimulatedTrial trial) {
    ProgramEvent event = timed.event();
    String kind = event.kind().name().toLowerCase(Locale.ROOT);
    String words =
        "%s %s \"%s\"".formatted(event.after() ? "after" : "before", kind, event.subject());
    return new Trap(timed.atNanos() - trial.begunAtNanos(), event.host(), words);
  }

  private Suspects compare(
      Failure failure, SuspectRanking ranking, TrialSimulator way, Duration limit)
      throws TrialException, IOException {
    long begun = System.nanoTime();
    List<Neighbour> neighbours = new ArrayList<>();
    for (Variant each : Variant.of(scenario)) {
      neighbours.add(
          System.nanoTime() - begun > limit.toNanos()
              ? new Neighbour(each.change(), Outcome.NOT_TRIED, "")
              : neighbour(each, failure, ranking, way));
    }
    String text = ScenarioText.of(scenario, List.of());
    return new Suspects(text, neighbours, ranking.passing(), ranking.best(SUSPECTS_MAX));
  }

  private Neighbour neighbour(
      Variant variant, Failure failure, SuspectRanking ranking, TrialSimulator way)
      throws TrialException, IOException {
    SimulatedTrial trial;
    try {
      trial = inspect(variant.scenario(), way, Inspection.NONE);
    } catch (TrialException e) {
      if (e.kind() == TrialException.Kind.INTERRUPTED) {
        throw e;
      }
      return new Neighbour(variant.change(), Outcome.UNKNOWN, e.getMessage());
    }
    Optional<Failure> own = Failure.of(trial);
    String words = FailureMessage.lines(trial.verdict()).stream().findFirst().orElse("");
    if (own.isEmpty()) {
      ranking.addPassing(lines(trial, Long.MAX_VALUE));
      return trial.verdict().status() == Verdict.Status.VALID
          ? new Neighbour(variant.change(), Outcome.PASSES, "")
          : new Neighbour(variant.change(), Outcome.UNKNOWN, words);
    }
    if (!failure.isShownBy(own.get())) {
      return new Neighbour(variant.change(), Outcome.FAILS_OTHERWISE, words);
    }
    ranking.addFailing(lines(trial, Long.MAX_VALUE));
    return new Neighbour(variant.change(), Outcome.FAILS, "");
  }

  private SimulatedTrial inspect(Scenario which, TrialSimulator way, Inspection inspection)
      throws TrialException, IOException {
    delete(scratch);
    return ScenarioTrial.run(which, way.with(inspection.into(scratch)));
  }

  /** Returns the lines of the trial that was inspected last. */
  private List<LogLine> lines(SimulatedTrial trial, long untilNanos) throws IOException {
    List<LogLine> lines = new ArrayList<>();
    NodeLogs.read(
        scratch,
        new LogClock(Instant.EPOCH, trial.begunAtNanos()),
        line -> lines.add(line.at(names.of(line.node()))));
    lines.removeIf(line -> line.nanos() > untilNanos);
    return lines;
  }

  private static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      WorkDirectory.eraseData(folder);
      Files.delete(folder);
    }
  }
}
