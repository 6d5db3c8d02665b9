package dev.ordeal.harness.nightly;

import dev.ordeal.environments.ShutdownHook;
import dev.ordeal.harness.Trial;
import dev.ordeal.history.version.LaterVersionException;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunStore;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.yaml.FileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Runs a nightly run: repeats earlier failures, runs the new trials, records the failures and
 * compares the metrics with earlier runs. The pages are updated along the way, so an interrupted
 * run still leaves its results.
 *
 * <p>The results are in {@code nights/<name>/<UTC timestamp>} of the run store: {@code index.html},
 * {@code junit.xml}, {@code summary.md}, {@code night.json} and a copy of the regressions.
 */
public final class Nightly {
  static final String NIGHTS = "nights";
  static final String RECORD = "night.json";

  /** The file of regressions; each nightly run keeps a copy in its directory. */
  static final String REGRESSIONS = "regressions.yml";

  private static final long PAGES_EVERY_NANOS = 1_000_000_000L;
  private static final long SHUTDOWN_SECONDS_MAX = 90;

  /**
   * The options of a nightly run beside its file.
   *
   * @param store the run store
   * @param regressions the file of regressions; null for {@code nights/<name>/regressions.yml} in
   *     the store
   * @param seed the seed from which the seeds of new trials are derived
   * @param shard the part of the trials to run
   * @param stepSummary a file to append the summary to, or null
   * @param command the command line that repeats the run
   */
  public record Options(
      Path store, Path regressions, long seed, Shard shard, Path stepSummary, String command) {}

  /** Receives the progress of a nightly run. */
  public interface Listener {
    /** Called when the trials are planned and the directory exists. */
    void planned(NightPlan plan, Path directory);

    /** Called with a remark for the user, in one line. */
    void said(String line);

    /** Called with the present state of a search, about once a second. */
    default void status(String words) {}

    /** Called before a trial. */
    void begins(NightTrial trial, int number, int of);

    /** Called after a trial, or when it is skipped. */
    void ended(TrialOutcome outcome);

    /** Called when all pages are written, also after an interruption. */
    void finished(NightResult result);
  }

  private final NightFile file;
  private final Options options;
  private final Listener listener;
  private final Regressions regressions;
  private final RunStore nights;
  private final NightSearches searches;
  private final AtomicBoolean interrupted = new AtomicBoolean();
  private final CountDownLatch done = new CountDownLatch(1);
  private final List<TrialOutcome> outcomes = new ArrayList<>();
  private final List<String> fixed = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final Instant started = Instant.now().truncatedTo(ChronoUnit.MILLIS);
  private final long startNanos = System.nanoTime();
  private long pagesNanos = startNanos;

  private Nightly(NightFile file, Registry registry, Options options, Listener listener) {
    this.file = file;
    this.options = options;
    this.listener = listener;
    nights = new RunStore(options.store().resolve(NIGHTS));
    regressions = regressions(file, registry, options);
    searches = new NightSearches(file, registry, options);
  }

  static Regressions regressions(NightFile file, Registry registry, Options options) {
    Path nights = options.store().resolve(NIGHTS).resolve(file.folder());
    return new Regressions(
        options.regressions() == null ? nights.resolve(REGRESSIONS) : options.regressions(),
        nights.resolve(".regressions.lock"),
        registry,
        file,
        options.store());
  }

  /**
   * Plans a nightly run without running it.
   *
   * @throws dev.ordeal.targetapi.yaml.FileException if a trial is not possible, with its position
   *     in the file
   */
  public static NightPlan plan(NightFile file, Registry registry, Options options) {
    return plan(file, registry, options, regressions(file, registry, options).read());
  }

  /** Returns the names of a night's searches, or throws as {@link #plan} does. */
  public static List<String> searches(NightFile file, Registry registry, Options options) {
    return new NightSearches(file, registry, options).names();
  }

  private static NightPlan plan(
      NightFile file, Registry registry, Options options, List<Regression> known) {
    return NightPlan.of(file, registry, options.store(), options.seed(), options.shard(), known);
  }

  /**
   * Executes a nightly run in the calling thread.
   *
   * @throws dev.ordeal.targetapi.yaml.FileException as {@link #plan}, and if no machine can
   *     simulate a target
   * @throws IOException if the pages or the regressions cannot be written, or an earlier night is
   *     of a later version
   */
  public static NightResult run(
      NightFile file, Registry registry, Options options, Listener listener) throws IOException {
    Nightly nightly = new Nightly(file, registry, options, listener);
    List<Regression> known = nightly.regressions.read();
    NightPlan plan = plan(file, registry, options, known);
    plan.trials().stream()
        .filter(trial -> trial.regression().isEmpty())
        .map(NightTrial::configuration)
        .distinct()
        .forEach(Configuration::checkTarget);
    return nightly.run(plan, known);
  }

  private NightResult run(NightPlan plan, List<Regression> known) throws IOException {
    List<String> otherShards =
        known.stream()
            .filter(each -> !options.shard().holds(each.slot()))
            .map(each ->
                each.trial().words() + ": shard " + Shard.of(each.slot(), options.shard().count()))
            .toList();
    List<NightRecord> earlier = earlier(nights.list(file.folder()), options.shard(), notes);
    RunDirectory directory = nights.create(file.folder(), started);
    listener.planned(plan, directory.path());
    ShutdownHook hook = new ShutdownHook(this::interruptAndAwait);
    hook.install();
    try {
      new NightRunner(
              plan,
              Trial::run,
              System::nanoTime,
              () -> interrupted.get() || Thread.currentThread().isInterrupted(),
              new NightRunner.Listener() {
                @Override
                public void begins(NightTrial trial, int number) {
                  listener.begins(trial, number, plan.trials().size());
                }

                @Override
                public void ended(TrialOutcome outcome) {
                  record(outcome, () -> result(plan, directory, otherShards, earlier));
                }
              })
          .run();
      searches.run(
          directory,
          startNanos + file.budget().toNanos(),
          earlier,
          () -> interrupted.get() || Thread.currentThread().isInterrupted(),
          listener,
          () -> writeSoFar(result(plan, directory, otherShards, earlier)));
      try {
        copyRegressions(directory);
      } catch (IOException | FileException e) {
        note("cannot copy the regressions: " + e.getMessage());
      }
      NightResult result = result(plan, directory, otherShards, earlier);
      write(result, true);
      appendSummary(result, options.stepSummary(), listener);
      listener.finished(result);
      return result;
    } finally {
      done.countDown();
      hook.close();
    }
  }

  /** Appends the summary; a failure to do so is only reported. */
  static void appendSummary(NightResult result, Path stepSummary, Listener listener) {
    if (stepSummary == null) {
      return;
    }
    try {
      Files.writeString(
          stepSummary,
          NightSummary.of(result),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      listener.said("cannot append the summary to " + stepSummary + ": " + e);
    }
  }

  private void record(TrialOutcome outcome, Supplier<NightResult> soFar) {
    outcomes.add(outcome);
    try {
      updateRegressions(outcome);
      if (System.nanoTime() - pagesNanos >= PAGES_EVERY_NANOS) {
        NightResult result = soFar.get();
        copyRegressions(result.directory());
        write(result, false);
        pagesNanos = System.nanoTime();
      }
    } catch (IOException | FileException e) {
      // For example because someone has broken the file of regressions in the meantime.
      note("cannot record the outcome of " + outcome.trial().words() + ": " + e.getMessage());
    }
    listener.ended(outcome);
  }

  private void writeSoFar(NightResult result) {
    try {
      copyRegressions(result.directory());
      write(result, false);
    } catch (IOException | FileException e) {
      listener.said("cannot update the pages: " + e.getMessage());
    }
  }

  private void note(String note) {
    notes.add(note);
    listener.said(note);
  }

  /** Copies the regressions for {@code --merge}, which has only the run stores of the shards. */
  private void copyRegressions(RunDirectory directory) throws IOException {
    directory.write(directory.path().resolve(REGRESSIONS), Regressions.text(regressions.read()));
  }

  /** Adds a new failure to the regressions; counts the passes of an old one. */
  private void updateRegressions(TrialOutcome outcome) throws IOException {
    boolean passed =
        outcome.kind() == TrialOutcome.Kind.VALID && outcome.trial().regression().isPresent();
    if (!outcome.failed() && !passed) {
      return;
    }
    regressions.change(before -> {
      List<Regression> after = new ArrayList<>();
      boolean known = false;
      for (Regression each : before) {
        if (!each.trial().same(outcome.trial())) {
          after.add(each);
        } else if (outcome.failed()) {
          known = true;
          after.add(each.failedAgain(outcome));
        } else if (each.kind().equals("error") || each.passed() + 1 >= file.keepNights()) {
          fixed.add(outcome.trial().words());
        } else {
          after.add(each.passedOnceMore());
        }
      }
      if (outcome.failed() && !known) {
        String today = LocalDate.ofInstant(started, ZoneOffset.UTC).toString();
        after.add(regression(outcome, today));
      }
      return after;
    });
  }

  private static Regression regression(TrialOutcome outcome, String since) {
    return new Regression(
        outcome.trial().plan(),
        outcome.trial().slot(),
        outcome.kind().word(),
        outcome.shortReason(),
        since,
        0);
  }

  /** Returns the result so far; trials that have not run yet count as not reached. */
  private NightResult result(
      NightPlan plan, RunDirectory directory, List<String> otherShards, List<NightRecord> earlier) {
    List<TrialOutcome> all = new ArrayList<>(outcomes);
    plan.trials().stream()
        .skip(outcomes.size())
        .forEach(trial -> all.add(TrialOutcome.notReached(trial, "the nightly run ended before")));
    boolean early =
        interrupted.get()
            || all.stream().anyMatch(each -> each.kind() == TrialOutcome.Kind.INTERRUPTED);
    NightResult result =
        new NightResult(
            plan,
            options.command(),
            directory,
            started,
            System.nanoTime() - startNanos,
            all,
            List.of(),
            fixed,
            otherShards,
            notes,
            Set.of(),
            early,
            searches.outcomes());
    return result.with(Comparison.of(file.comparison(), result.record(true), earlier));
  }

  /**
   * Writes all pages and files.
   *
   * @param ended whether all trials had their turn
   */
  static void write(NightResult result, boolean ended) throws IOException {
    RunDirectory directory = result.directory();
    Path path = directory.path();
    directory.write(path.resolve("index.html"), NightPage.of(result));
    directory.write(path.resolve("junit.xml"), JunitXml.of(result));
    directory.write(path.resolve("summary.md"), NightSummary.of(result));
    directory.write(path.resolve(RECORD), result.record(ended).json());
  }

  /** Returns the records of the shard in these directories; adds a note for each damaged one. */
  static List<NightRecord> earlier(List<RunDirectory> nights, Shard shard, List<String> notes)
      throws LaterVersionException {
    List<NightRecord> earlier = new ArrayList<>();
    for (RunDirectory night : nights) {
      Path record = night.path().resolve(RECORD);
      read(record, notes).filter(each -> each.shard().equals(shard)).ifPresent(earlier::add);
    }
    return earlier;
  }

  private static Optional<NightRecord> read(Path record, List<String> notes)
      throws LaterVersionException {
    try {
      return Files.exists(record) ? Optional.of(NightRecord.read(record)) : Optional.empty();
    } catch (LaterVersionException e) {
      throw e;
    } catch (IOException | IllegalArgumentException e) {
      notes.add("not compared with " + record + ": " + e.getMessage());
      return Optional.empty();
    }
  }

  /** The shutdown hook: stops before the next trial and waits until the pages are written. */
  private void interruptAndAwait() {
    interrupted.set(true);
    try {
      if (!done.await(SHUTDOWN_SECONDS_MAX, TimeUnit.SECONDS)) {
        listener.said("the current trial does not end; the pages may not include it");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
