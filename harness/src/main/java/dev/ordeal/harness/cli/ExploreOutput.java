package dev.ordeal.harness.cli;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.ShutdownHook;
import dev.ordeal.environments.simulated.jvm.DiskModel;
import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.nightly.JunitXml;
import dev.ordeal.recovery.table.TableProgress;
import dev.ordeal.report.page.SearchPage;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.runner.phases.Doubt;
import dev.ordeal.runner.registry.UserClassPath;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Shrinker;
import dev.ordeal.search.SearchPlan;
import dev.ordeal.search.SearchProgress;
import dev.ordeal.search.explorer.Coverage;
import dev.ordeal.search.explorer.CoveragePlan;
import dev.ordeal.search.explorer.ExplorationProgress;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.search.explorer.Finding;
import dev.ordeal.search.explorer.RecoveryStrategy;
import dev.ordeal.search.explorer.SeedPath;
import dev.ordeal.search.explorer.SystemProbe;
import dev.ordeal.targetapi.shell.Shell;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Prints a search as it happens, since it may go on for hours or be interrupted. Thread-safe. */
final class ExploreOutput implements SearchProgress, AutoCloseable {

  private static final int GLANCE_EVENTS = 20;

  /** What helps against each reason for a missing verdict. */
  private static final Map<Doubt.Kind, String> ADVICE =
      Map.of(
          Doubt.Kind.OUT_OF_STEPS,
              "raise --set steps; if the named thread polls, let it sleep longer",
          Doubt.Kind.NO_FIRST_WRITE,
              "look at the client's errors in the replay's report; if the first election is slow, raise --set failover",
          Doubt.Kind.THREAD_HUNG,
              "that stack may show an endless loop; if the work does end, raise -Dordeal.longest-step",
          Doubt.Kind.STALL_NOT_AWAITED, "run that command, which waits long enough",
          Doubt.Kind.FINAL_REQUESTS, "if only the leader answers, give --set serving=leader",
          Doubt.Kind.NOT_RECOVERED, "if the system recovers slowly, raise --set failover",
          Doubt.Kind.FEW_SUCCESSES, "look at the client's errors in the replay's report");

  private final boolean silent;
  private final ExploreLine line;
  private final Set<String> said = new HashSet<>();
  private final long createdNanos = System.nanoTime();
  private final Set<String> suspects = new HashSet<>();
  private final Set<String> commands = new HashSet<>();
  private final Set<SeedPath> told = new HashSet<>();

  private final Consumer<TrialPlan> trials;

  /** A recovery table says in its cells why a trial had no verdict. */
  private volatile boolean hasTable;

  private volatile Layout layout = Layout.plain();
  private volatile Optional<SearchPage> saved = Optional.empty();
  private volatile Set<String> usualNotes = Set.of();
  private volatile List<Diagnosis> pending = List.of();
  private final ShutdownHook interruption = new ShutdownHook(this::interrupted);

  ExploreOutput(PrintWriter out, PrintWriter err, boolean silent, Consumer<TrialPlan> trials) {
    this.trials = trials;

    this.silent = silent;
    this.line = new ExploreLine(out, err, silent);
    interruption.install();
  }

  @Override
  public void close() {
    interruption.close();
    line.close();
  }

  private void interrupted() {
    line.close();
    List<String> last = new ArrayList<>();
    pending.forEach(each -> last.addAll(RecoveryText.unconfirmed(each, layout.terminal())));
    last.addAll(List.of("", "result: interrupted"));
    saved.ifPresent(
        page -> print(FailureTable.of(page, unsaid(page.search().notes()), last, layout)));
  }

  /** Prints the last lines. */
  void end(SearchSummary summary) {
    close();
    print(summary.text(this::unsaid, usualNotes, layout));
  }

  private synchronized List<String> unsaid(List<String> notes) {
    return notes.stream()
        .filter(note ->
            !said.contains(note) && !said.contains("note: " + note) && !usualNotes.contains(note))
        .toList();
  }

  @Override
  public void inTrial(String phase) {
    line.inTrial(phase);
  }

  @Override
  public void endsIn(Duration time) {
    line.endsIn(time);
  }

  @Override
  public Duration preparation() {
    return Duration.ofNanos(System.nanoTime() - createdNanos);
  }

  @Override
  public synchronized void suspected(FailureEntry suspect) {
    suspects.add(suspect.expectation());
    commands.add(suspect.command());
    SearchProgress.super.suspected(suspect);
  }

  /** Hears that the search runs real copies of a stack. */
  void ofCopies() {
    layout = Layout.ofCopies(Terminal.out());
  }

  @Override
  public void copiesAt(TableProgress progress) {
    pending = progress.pending();
    line.copiesAt(progress);
  }

  @Override
  public void understood(Diagnosis failure, boolean isConfirmed) {
    List<String> lines =
        isConfirmed
            ? RecoveryText.failure(failure, List.of(), layout.terminal())
            : RecoveryText.suspicion(failure, layout.terminal());
    print(String.join("\n", lines).stripLeading());
  }

  @Override
  public void usualNotes(Set<String> notes) {
    usualNotes = Set.copyOf(notes);
  }

  /** Says how long the search will take. */
  void limit(SearchPlan plan, boolean measuresCoverage) {
    hasTable = RecoveryStrategy.hasOnlyTable(plan.space());
    List<String> extra = new ArrayList<>();
    plan.known().ifPresent(any -> extra.add("the known scenarios"));
    if (SystemProbe.fits(plan.space())) {
      extra.add("a probe of the system");
    }
    if (measuresCoverage) {
      extra.add("measuring coverage");
    }
    if (!hasTable) {
      extra.add(
          "about "
              + Durations.text(plan.examinationLimit())
              + " to shrink and explain all failures");
    }
    say(
        "trials run for up to %s%s%s"
            .formatted(
                Durations.text(plan.bounds().time()),
                plan.ending() == SearchPlan.Ending.MAIN_FAULTS
                    ? ", or longer until each service has had the main faults"
                    : "",
                hasTable && extra.isEmpty()
                    ? ""
                    : "; on top of that: " + String.join(", ", extra)));
  }

  @Override
  public void working(String activity) {
    line.working(activity);
  }

  @Override
  public synchronized void say(String words) {
    said.add(words);
    print(layout.sentences(words));
  }

  private synchronized void print(String lines) {
    if (!silent) {
      line.say(lines);
    }
  }

  @Override
  public synchronized void filled(RecoveryCell cell) {
    if (!line.isLive()) {
      say(cell.line());
    }
  }

  @Override
  public void saved(SearchPage page) {
    saved = Optional.of(page);
    JunitXml.write(page);
    line.results(page.search());
  }

  @Override
  public void ran(TrialPlan plan) {
    trials.accept(plan);
  }

  @Override
  public void learned(SystemProbe probe, ExplorationSpace space) {
    probe
        .profile()
        .ifPresentOrElse(
            profile -> profile.inWords(space).forEach(each -> say("  " + each)),
            () ->
                say(
                    "  nothing learned: "
                        + probe
                            .outcome()
                            .run()
                            .map(run -> run.verdict().reason())
                            .or(() -> probe.outcome().failure().map(Failure::words))
                            .orElse("the cluster did not become ready")));
    if (!space.world().isEmpty()) {
      say(
          "  world:    "
              + space.world().entrySet().stream()
                  .map(Object::toString)
                  .collect(Collectors.joining(" "))
              + " (--set overrides each)");
    }
  }

  @Override
  public synchronized void seen(
      Failure failure, List<String> drawn, Path directory, String command) {

    say(
        suspects.remove(failure.expectation())
            ? "confirmed: " + failure.name()
            : failure.name().equals(failure.kind())
                ? failure.kind() + ": " + failure.words()
                : failure.words());
    if (!drawn.isEmpty()) {
      say("drawn:  " + String.join(" ", drawn));
    }
    say("kept in " + directory);
    if (!commands.contains(command)) {
      say("again:  " + command);
    }
  }

  @Override
  public synchronized void planned(CoveragePlan.Status status) {
    line.planned(status);
  }

  /** Shows the progress, and each new reason for a missing verdict. */
  @Override
  public synchronized void progress(ExplorationProgress progress, FailureStore failures) {
    for (Coverage.Reason reason : reasons(progress)) {
      if (told.add(reason.first())) {
        say("no verdict: " + failures.command(reason.first()));
        say("  " + reason.words());
        Optional.ofNullable(ADVICE.get(reason.kind()))
            .ifPresent(advice -> say("  to do: " + advice));
      }
    }
    line.show(progress);
  }

  /** Prints a finding as soon as it is shrunk, since the others may take minutes more. */
  @Override
  public void shrunk(
      Finding finding, FailureStore.Kept kept, ExplorationSpace space, String command) {
    say("");
    if (kept.shrunk().isEmpty()) {

      say("not shrunk: only seed %s as a whole shows its failure".formatted(finding.path()));
      return;
    }
    Shrinker.Shrunk shrunk = kept.shrunk().get();
    if (!shrunk.failure().isLike(finding.failure())) {
      say(shrunk.failure().words());
    }
    List<String> drawn = space.drawnSettings(shrunk.scenario().plan());
    if (!drawn.isEmpty()) {
      say(
          (shrunk.isMinimal() ? "needs" : "may need")
              + " the drawn settings: "
              + String.join(" ", drawn));
    }
    if (shrunk.isMinimal()
        && shrunk.scenario().plan().environment().settings().containsKey("shortcuts")) {
      say("with this seed it also needs shortcuts=true, which slows threads that poll");
    }
    if (ProgramWorld.DEFAULT.with(shrunk.scenario().plan().environment().settings()).disk()
        == DiskModel.POSIX) {
      say("disk=posix undoes a rename whose folder was not synced; ext4 may keep it");
    }
    say("shrunk: " + replay(kept));
    if (!shrunk.isMinimal()) {
      Path file = kept.directory().resolve(FailureStore.SCENARIO);
      say(
          "shrinking stopped early, so the failure may need less; to go on: "
              + Shell.ordeal("explain", "--shrink", "--time-limit", "15m", file)
              + UserClassPath.option());
    }
    if (!shrunk
        .outcome()
        .plan()
        .environment()
        .settings()
        .equals(shrunk.scenario().plan().environment().settings())) {
      say("there was no time to wait out the stall of this shorter scenario; its replay does");
    }
  }

  /** Prints the scenario of the worst failure among the short ones. */
  void worst(List<FailureStore.Kept> failures) throws IOException {
    Optional<FailureStore.Kept> worst =
        failures.stream()
            .filter(each ->
                each.shrunk()
                    .filter(shrunk ->
                        shrunk.scenario().length() <= GLANCE_EVENTS
                            && shrunk.outcome().diagnoses().isEmpty())
                    .isPresent())
            .max(
                Comparator.comparing(
                    each -> each.shrunk().orElseThrow().failure(),
                    Failure.BY_HARM.thenComparing(Failure::isWrongAnswer)));
    if (worst.isPresent()) {
      say(
          "\n"
              + Files.readString(worst.get().directory().resolve(FailureStore.SCENARIO))
                  .replaceFirst("^(#.*\\R){2}", "")
                  .indent(2));
    }
  }

  static String replay(FailureStore.Kept kept) {
    return Shell.ordeal("replay", kept.directory().resolve(FailureStore.SCENARIO))
        + UserClassPath.option();
  }

  /** Prints what limits the result. */
  void caveats(ExplorationProgress progress) {
    for (Coverage.Reason reason : reasons(progress)) {
      say(
          "%s without a verdict, such as %s: %s"
              .formatted(
                  Phrases.count(reason.trials(), "trial"),
                  reason.first(),
                  reason.words().split("\\. ", 2)[0]));
    }
    List<String> late = progress.coverage().lateRecoveries();
    if (!late.isEmpty()) {
      say(
          "%s ended without help, such as %s"
              .formatted(Phrases.count(late.size(), "stall"), late.get(0)));
    }
  }

  private List<Coverage.Reason> reasons(ExplorationProgress progress) {
    return progress.coverage().reasons().stream()
        .filter(reason ->
            reason.kind() != Doubt.Kind.NO_EFFECT
                && (!hasTable || (reason.kind().endsTrial() && progress.seeds() > 1)))
        .toList();
  }
}
