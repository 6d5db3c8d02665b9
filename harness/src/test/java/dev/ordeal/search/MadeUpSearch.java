package dev.ordeal.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Verdict;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.RealStack;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.environments.egress.EgressPolicy;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.history.Event;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryWriter;
import dev.ordeal.recovery.check.MadeUpCopy;
import dev.ordeal.recovery.check.MadeUpStack;
import dev.ordeal.recovery.check.VirtualTime;
import dev.ordeal.recovery.real.CopyScenarios;
import dev.ordeal.recovery.table.Command;
import dev.ordeal.recovery.table.CopyWork;
import dev.ordeal.recovery.table.Place;
import dev.ordeal.recovery.table.Setup;
import dev.ordeal.recovery.table.TableProgress;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.page.SearchPage;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.runner.cells.TrafficMode;
import dev.ordeal.runner.owntests.CommandChecker;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.Explorer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs the whole search of a {@link MadeUpStack} in virtual time, as {@code explore} does. */
public final class MadeUpSearch implements Place, RealStack.Copies, SearchProgress {
  private static final long SECOND = 1_000_000_000L;

  /** A search that has not ended by then never will. */
  private static final Duration LONGEST = Duration.ofHours(12);

  private static final Registry REGISTRY = Registry.load();

  /** A line that the search has printed. */
  public record Line(Duration time, String text) {}

  /** A failure that it has shown whole. */
  public record Block(Duration time, Diagnosis failure, boolean isConfirmed) {}

  /** Its progress at some time. */
  public record Glance(Duration time, TableProgress progress) {}

  /** The launch of a copy. */
  public record Start(Duration time, boolean isInterrupted, boolean hasKeptData) {}

  private final List<Start> starts = new ArrayList<>();
  private final List<MadeUpCopy.TestRecord> testRecords = new ArrayList<>();
  private final List<Block> blocks = new ArrayList<>();
  private final List<Glance> glances = new ArrayList<>();
  private final MadeUpStack stack;
  private final int room;
  private final SearchPlan plan;
  private final VirtualTime time = new VirtualTime();
  private final TrialLoop loop = time.newLoop();
  private final AtomicBoolean hasLostWrite = new AtomicBoolean();
  private final EgressPolicy egress = new EgressPolicy();
  private final List<Line> lines = new ArrayList<>();

  private final Set<Setup> setupsAfterFaults = new HashSet<>();
  private final AtomicInteger launches = new AtomicInteger();
  private CopyScenarios scenarios;
  private Optional<TrialPlan> trialPlan = Optional.empty();
  private Set<String> usualNotes = Set.of();
  private int running;
  private boolean hasStoppedAll;

  /**
   * Prepares a default search on a machine with room for these many copies, and with {@code
   * --seeds} and {@code --time-limit}.
   */
  public MadeUpSearch(
      MadeUpStack stack, int room, long seeds, Optional<Duration> limit, Path folder) {
    this.stack = stack;
    this.room = room;
    ExplorationSpace space =
        ExplorationSpace.of(
            MadeUpTarget.of(stack),
            new CommandWorkload(
                new CommandWorkload()
                    .settings()
                    .with(CommandWorkload.TRAFFIC, TrafficMode.AUTO)
                    .with(CommandWorkload.RECOVERY_LIMIT, stack.limit())),
            REGISTRY.faults(),
            ExplorationSpace.DEFAULT);
    plan =
        new SearchPlan(
            SearchPlan.nameOf(space),
            space,
            REGISTRY,
            new Explorer.Bounds(
                1,
                seeds,
                limit.orElse(Duration.ofMinutes(1)),
                Integer.MAX_VALUE,
                SearchPlan.ANY_THREADS),
            limit.isPresent() ? SearchPlan.Ending.TRIALS : SearchPlan.Ending.MAIN_FAULTS,
            1,
            1,
            Optional.empty(),
            Optional.empty(),
            Set.of(),
            folder.resolve(
                stack.seed() + "-" + room + "-" + seeds + "-" + limit.orElse(Duration.ZERO)),
            new Commands("explore", Optional.empty(), (file, settings) -> "recheck " + file));
  }

  public ClusterSearch.Result search() throws TrialException, IOException {
    RealSearch.Places here =
        (setup, given) -> {
          scenarios = given;
          return this;
        };
    // Pages would take nearly half of the time, so only the first stacks of each trait get theirs.
    PageKeeper.Pages pages =
        stack.seed() < MadeUpStack.Trait.values().length ? SearchPage::write : page -> {};
    return new RealSearch(plan, this, () -> time.now() > LONGEST.toNanos(), here, pages).run();
  }

  public Explorer.Bounds bounds() {
    return plan.bounds();
  }

  /** Returns what it has printed before its last screen. */
  public List<Line> lines() {
    return lines;
  }

  /** Returns how often its copies were run in another way once there had been a fault. */
  public int restartsAfterFaults() {
    return setupsAfterFaults.size() - 1;
  }

  @Override
  public Optional<TrialResult> run(CopyWork work) throws IOException {
    Command.Launch launch = work.launch();
    int number = launches.incrementAndGet();
    if (!setupsAfterFaults.isEmpty()) {
      setupsAfterFaults.add(launch.setup());
    }
    starts.add(
        new Start(
            Duration.ofNanos(time.now()), launch.firstStart().isPresent(), work.hasKeptData()));
    assertThat(++running).as("copies").isLessThanOrEqualTo(room);
    MadeUpCopy copy =
        new MadeUpCopy(
            stack,
            time.newLoop(),
            launch.setup().stack(),
            egress,
            work.hasKeptData(),
            hasLostWrite,
            () -> launches.get() == number);
    copy.sleepUntil(time.now() + 2 * SECOND);
    List<Event> history = new ArrayList<>();
    copy.run(
        work,
        plan.space().workload().settings().with(CommandWorkload.TRAFFIC, launch.setup().traffic()),
        new HistoryWriter() {
          @Override
          public void append(Event event) {
            history.add(event);
          }

          @Override
          public void close() {}
        });
    running--;
    hasStoppedAll |= work.taken().contains(new WalkStep.FailSuite());
    testRecords.add(copy.testRecord());
    if (copy.effective() > 0) {
      setupsAfterFaults.add(launch.setup());
    }
    if (work.lastResult().filter(result -> result.outcome().isFailure()).isEmpty()) {
      return Optional.of(
          result(
              launch,
              new RunDirectory(plan.store().resolve("copy-" + number), "table", Instant.EPOCH),
              new Verdict.Unknown("")));
    }
    RunDirectory run =
        new RunDirectory(
            Files.createDirectories(plan.store().resolve("table/copy-" + number)),
            "table",
            Instant.EPOCH);
    return Optional.of(
        result(launch, run, new CommandChecker().check(new History(history), Budget.DEFAULT)));
  }

  private TrialResult result(Command.Launch launch, RunDirectory run, Verdict verdict) {
    trialPlan = trialPlan.or(() -> Optional.of(scenarios.of(launch).plan()));
    return new TrialResult(trialPlan.get(), run, List.of(), verdict, List.of(), Optional.empty());
  }

  @Override
  public void say(String words) {
    lines.add(new Line(Duration.ofNanos(time.now()), words));
  }

  @Override
  public void usualNotes(Set<String> notes) {
    usualNotes = notes;
  }

  /** Returns the notes that the last screen leaves to the page. */
  public Set<String> usualNotes() {
    return usualNotes;
  }

  @Override
  public void understood(Diagnosis failure, boolean isConfirmed) {
    blocks.add(new Block(Duration.ofNanos(time.now()), failure, isConfirmed));
  }

  @Override
  public void copiesAt(TableProgress progress) {
    glances.add(new Glance(Duration.ofNanos(time.now()), progress));
  }

  /** Returns whether the tests have run against a stack that was stopped. */
  public boolean hasStoppedAll() {
    return hasStoppedAll;
  }

  public List<Start> starts() {
    return starts;
  }

  public List<MadeUpCopy.TestRecord> testRecords() {
    return testRecords;
  }

  public List<Block> blocks() {
    return blocks;
  }

  public List<Glance> glances() {
    return glances;
  }

  @Override
  public void filled(RecoveryCell cell) {
    say(cell.line());
  }

  @Override
  public TrialLoop loop() {
    return loop;
  }

  @Override
  public Duration glance() {
    return Duration.ofSeconds(plan.ending() == SearchPlan.Ending.MAIN_FAULTS ? 30 : 1);
  }

  @Override
  public RealStack.Copies copies() {
    return this;
  }

  @Override
  public void inThread(Runnable work) {
    time.start(work);
  }

  @Override
  public Environment environment(boolean onlyCreates, Duration startLimit) {
    throw new UnsupportedOperationException("a made-up copy has no environment");
  }

  @Override
  public boolean runAlone() {
    return false;
  }

  @Override
  public Optional<String> obstacle() {
    return Optional.empty();
  }

  @Override
  public EgressPolicy egress() {
    return egress;
  }

  @Override
  public List<String> hindrances() {
    return List.of();
  }

  @Override
  public boolean keepsClients() {
    return false;
  }

  @Override
  public RealStack.Keeping keepData() {
    return stack.isSlowToStart() ? RealStack.Keeping.KEPT : RealStack.Keeping.NOT_WORTH_IT;
  }

  @Override
  public RealStack.Fit fit() {
    return new RealStack.Fit(room, 2, Optional.empty());
  }

  @Override
  public void close() {}
}
