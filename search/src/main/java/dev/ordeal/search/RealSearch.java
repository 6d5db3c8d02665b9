package dev.ordeal.search;

import dev.ordeal.environments.RealStack;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.recovery.EgressNotes;
import dev.ordeal.recovery.real.CopyScenarios;
import dev.ordeal.recovery.real.RealPlace;
import dev.ordeal.recovery.table.Command;
import dev.ordeal.recovery.table.Event;
import dev.ordeal.recovery.table.Job;
import dev.ordeal.recovery.table.Place;
import dev.ordeal.recovery.table.Question;
import dev.ordeal.recovery.table.RecoveryTally;
import dev.ordeal.recovery.table.Report;
import dev.ordeal.recovery.table.Room;
import dev.ordeal.recovery.table.Setup;
import dev.ordeal.recovery.table.TableMachine;
import dev.ordeal.recovery.table.TableResults;
import dev.ordeal.recovery.table.TableRun;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunStore;
import dev.ordeal.report.page.HtmlReport;
import dev.ordeal.report.page.SearchPage;
import dev.ordeal.report.search.CallTable;
import dev.ordeal.report.search.OverlapTable;
import dev.ordeal.report.search.RecoveryTable;
import dev.ordeal.report.search.Tried;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.search.PageKeeper.State;
import dev.ordeal.search.explorer.Coverage;
import dev.ordeal.search.explorer.ExplorationProgress;
import dev.ordeal.targetapi.shell.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Runs the {@link TableMachine} of a stack with real copies, and keeps the search's page and its
 * failures up to date.
 */
final class RealSearch {
  /** Writing the page keeps the copies waiting for their turns, so it is not done more often. */
  private static final long SAVE_NANOS = 200_000_000L;

  /** Opens the place in which the copies of a stack run. */
  interface Places {
    Place open(Setup setup, CopyScenarios scenarios);
  }

  private final PageKeeper page;
  private final SearchPlan plan;
  private final SearchProgress progress;
  private final BooleanSupplier interrupted;
  private final Set<String> notes = new LinkedHashSet<>();

  /** Those of the notes that nearly every search has, and that only the page shows. */
  private final Set<String> usualNotes = new HashSet<>();

  private final Set<String> unclear = new HashSet<>();
  private final CopyScenarios scenarios;
  private final Place place;
  private final EgressNotes egress;
  private final TableMachine machine;
  private final TableRun run;
  private final RealFailures failures;
  private final long startNanos;

  /** How many connections had left when the page was last saved. */
  private long savedLeft;

  private long savedNanos;
  private boolean isSaved;

  RealSearch(SearchPlan plan, SearchProgress progress, BooleanSupplier interrupted)
      throws IOException {
    this(
        plan,
        progress,
        interrupted,
        (setup, scenarios) -> new RealPlace(scenarios, setup.stack().copies(setup.isAlone())),
        SearchPage::write);
  }

  RealSearch(
      SearchPlan plan,
      SearchProgress progress,
      BooleanSupplier interrupted,
      Places places,
      PageKeeper.Pages pages)
      throws IOException {
    this.plan = plan;
    this.progress = progress;
    this.interrupted = interrupted;
    Setup setup = firstSetup();
    scenarios = new CopyScenarios(plan.space().workload(), plan.store(), plan.commands().search());
    place = places.open(setup, scenarios);
    egress = new EgressNotes(place.copies().egress());
    startNanos = place.loop().now();
    Optional<Duration> timeLimit =
        Optional.of(plan.bounds().time())
            .filter(any -> plan.ending() != SearchPlan.Ending.MAIN_FAULTS);
    machine =
        new TableMachine(
            new RealCells(
                plan.space(),
                plan.shard(),
                plan.step(),
                plan.bounds().seeds(),
                timeLimit,
                notes::add,
                this::usualNote),
            setup,
            place.copies(),
            startNanos);
    run = new TableRun(machine, place, this::carryOut);
    failures = new RealFailures(plan);
    page = new PageKeeper(plan, progress, pages, this::elapsedNanos);
  }

  private Setup firstSetup() {
    RealStack stack = RealStack.of(plan.space().target()).orElseThrow();
    Setup setup =
        new Setup(
            stack, plan.space().workload().settings().get(CommandWorkload.TRAFFIC), plan.copies());
    boolean hasItemsOnHost =
        stack
            .suite()
            .flatMap(TestSuite::items)
            .filter(items ->
                items.write() instanceof TestSuite.OnHost
                    || items.lookUp() instanceof TestSuite.OnHost)
            .isPresent();
    if (hasItemsOnHost && !setup.isAlone()) {
      notes.add(
          Room.oneCopy(
              "the write, list or read command runs on this machine throughout each trial"));
      return setup.alone();
    }
    return setup;
  }

  private void usualNote(String note) {
    notes.add(note);
    usualNotes.add(note);
  }

  private RealStack stack() {
    return machine.setup().stack();
  }

  private long elapsedNanos() {
    return place.loop().now() - startNanos;
  }

  ClusterSearch.Result run() throws TrialException, IOException {
    notes.addAll(stack().changes());
    notes.stream()
        .filter(note -> !usualNotes.contains(note))
        .forEach(note -> progress.say("note: " + note));
    TestSuite suite = stack().suite().orElseThrow();
    notes.add(suite.note());
    // Ordeal may have chosen tests in the stack by itself, so the user hears which they are.
    if (!suite.usesHost() || stack().hasPods()) {
      progress.say(suite.note());
    }
    if (!suite.isOfHealth() && !suite.onlyWrites()) {
      usualNotes.add(suite.note());
    }
    progress.say(
        "starting %s on %s; faults hit %s"
            .formatted(
                stack().files(), stack().place(), String.join(", ", RealCells.faulted(stack()))));
    save(State.RUNNING);
    RealStack.Copies copies = place.copies();
    try (copies) {
      run.run(this::glance);
    } catch (TrialException | IOException | RuntimeException e) {
      save(State.after(e, /* isInterrupted= */ false));
      throw e;
    }
    RecoveryTally tally = machine.results().tally();
    if (tally.unfit().isEmpty() && failures.failingBuild() == 0) {
      tally.table().shortfall(Duration.ofNanos(elapsedNanos())).ifPresent(notes::add);
      machine.results().shortfall(Duration.ofNanos(elapsedNanos())).ifPresent(notes::add);
    }
    if (tally.unfit().isEmpty()) {
      machine
          .results()
          .unconfirmed()
          .forEach(trial -> keepUnconfirmed(trial, "The search ended before it could confirm"));
    }
    notes.addAll(failures.notes());
    SearchPage last = save(new State(!interrupted.getAsBoolean(), List.of()));
    RecoveryTable table = new RecoveryTable(last.search().recovery());
    return new ClusterSearch.Result(
        last,
        plan.space(),
        new ExplorationProgress(
            table.tried(),
            0,
            0,
            elapsedNanos(),
            0,
            table.failed(),
            List.of(),
            Coverage.NONE,
            Optional.empty()),
        Map.of(),
        Optional.empty(),
        last.search().tried().trials() == 0 && !table.cells().isEmpty() && tally.unfit().isEmpty(),
        tally.unfit());
  }

  private void carryOut(Command command) {
    switch (command) {
      case Command.Say say -> progress.say(say.words());
      case Command.Show show -> progress.understood(show.diagnosis(), show.isConfirmed());
      case Command.Fill fill -> progress.filled(fill.cell());
      case Command.Settle settle -> {
        list(settle.question());
        isSaved = false;
      }
      default -> {
        isSaved = false;
        saveIfDue();
      }
    }
  }

  private Scenario scenarioOf(Job.Trial trial) {
    return scenarios.of(machine.setup(), trial, machine.results().hasRequests());
  }

  /** Lists the failure or the warnings of a question, or says how to repeat an unclear one. */
  private void list(Question question) {
    RecoveryResult result = question.answer().orElseThrow().result();
    Report report = question.answer().orElseThrow().trial();
    Job.Trial trial = (Job.Trial) report.job();
    if (!result.details().warnings().isEmpty() && report.tookEffect()) {
      page.warnings().add(scenarioOf(trial), result, failures::accepts);
    } else if (result.outcome().isFailure() && report.provesFailure()) {
      try {
        correctSteps(report.run().orElseThrow().run(), trial);
        failures.add(
            scenarioOf(trial),
            report.run().orElseThrow(),
            result.details().diagnoses(),
            new Recheck.Count(question.failedTrials(), question.trials()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      if (failures.failingBuild() >= plan.bounds().stopAfter()) {
        run.send(new Event.Stop());
      }
    } else if (result.outcome() == Outcome.UNCLEAR && report.result().outcome().isFailure()) {
      keepUnconfirmed(trial, "A fresh copy did not confirm");
    } else if (result.outcome() == Outcome.UNCLEAR
        && report.run().isPresent()
        && unclear.add(result.words())) {
      correctSteps(report.run().get().run(), trial);
      notes.add(
          "To repeat the unclear trial of %s, run:\n  %s%s"
              .formatted(
                  question.fault().name(),
                  Shell.ordeal("replay", report.run().get().run().path()),
                  stack().host().orElseThrow().storedOptions()));
    }
  }

  /** A copy is launched with every step that it may get, but its report must repeat one trial. */
  private void correctSteps(RunDirectory copy, Job.Trial trial) {
    Path steps = copy.path().resolve(ScenarioTrial.STEPS);
    try {
      if (Files.exists(steps)) {
        copy.write(steps, ScenarioText.of(scenarioOf(trial), List.of()));
        HtmlReport.write(copy);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * A failure that is not confirmed may need more time or a certain moment, so its scenario stays.
   */
  private void keepUnconfirmed(Job.Trial trial, String why) {
    String name = trial.question().fault().name();
    Path file =
        page.directory()
            .path()
            .resolve("unconfirmed")
            .resolve(RunStore.folderName(name.replaceAll("\\W+", "-")) + ".scenario");
    try {
      Files.createDirectories(file.getParent());
      page.directory().write(file, ScenarioText.of(scenarioOf(trial), List.of(name)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    notes.add(
        "%s the failure of %s. To try it again, run:\n  %s"
            .formatted(
                why, name, Secrets.masked(plan.commands().recheck().apply(file, List.of()))));
  }

  private void glance() {
    if (interrupted.getAsBoolean()) {
      run.send(new Event.Stop());
    }
    progress.copiesAt(machine.progress());
    // Ctrl-C prints the page as it was last saved.
    isSaved &= egress.left() == savedLeft || System.nanoTime() - savedNanos < 5 * SAVE_NANOS;
    saveIfDue();
  }

  private void saveIfDue() {
    if (!isSaved && System.nanoTime() - savedNanos > SAVE_NANOS) {
      try {
        save(State.RUNNING);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private SearchPage save(State state) throws IOException {
    TableResults results = machine.results();
    RecoveryTable table = new RecoveryTable(results.cells());
    SortedMap<String, Long> faults = new TreeMap<>();
    results
        .settled()
        .flatMap(each -> each.fault().cell().stream())
        .forEach(cell -> faults.merge(cell.column(), 1L, Long::sum));
    CallTable calls = new CallTable(results.calls());
    if (calls.broken() > 0) {
      faults.put("broken call", calls.broken());
    }
    OverlapTable overlaps = new OverlapTable(results.overlaps());
    if (overlaps.tried() > 0) {
      faults.put(WalkStep.Overlap.WORD, overlaps.tried());
    }
    List<String> ofEgress =
        egress.tally().map(words -> state.hasEnded() ? words : "so far, " + words).stream()
            .toList();
    Set<String> usual = new HashSet<>(usualNotes);
    usual.addAll(results.usualNotes());
    if (egress.isUsual()) {
      usual.addAll(ofEgress);
    }
    progress.usualNotes(usual);
    SearchPage saved =
        page.save(
            state,
            new PageKeeper.Findings(
                plan.subject() + " on " + stack().place(),
                failures.entries(page.directory()),
                new Tried(
                    table.tried() + calls.broken() + overlaps.tried(),
                    table.failed() + calls.failed() + overlaps.failed(),
                    faults,
                    new TreeSet<>(),
                    new TreeSet<>(),
                    List.of(),
                    List.of()),
                Stream.of(notes, results.notes(), place.copies().leftBehind(), ofEgress)
                    .flatMap(Collection::stream)
                    .toList(),
                table.cells(),
                results.tally().failedStart()),
            PageKeeper.OfSimulator.NONE,
            new PageKeeper.OfRequests(
                calls.rows(),
                results.whyNoCalls().orElse(""),
                overlaps.rows(),
                results.tally().unfit().isPresent() ? List.of() : results.untried()));
    isSaved = true;
    savedLeft = egress.left();
    savedNanos = System.nanoTime();
    return saved;
  }
}
