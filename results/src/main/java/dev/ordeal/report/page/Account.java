package dev.ordeal.report.page;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.report.RunConfiguration;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.confirmed.Confirmation;
import dev.ordeal.report.confirmed.Suspects;
import dev.ordeal.report.confirmed.Versions;
import dev.ordeal.report.log.LogLine;
import dev.ordeal.report.search.Diagnosis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Everything known about the course of a trial, for the HTML page and the Markdown report.
 *
 * @param trial the trial itself
 * @param told the run whose story is told: that of the shrunk scenario, or else the trial
 * @param story empty unless the trial failed and its history has times
 * @param log the merged log; for a valid trial, only its warnings and errors
 * @param fromNanos the last good moment, from which the log is shown
 * @param toNanos the time of the failure
 * @param problems why some files could not be read, in sentences
 */
record Account(
    ReportData trial,
    ReportData told,
    Optional<Story> story,
    MergedLog log,
    long fromNanos,
    long toNanos,
    Optional<Suspects> suspects,
    Optional<Confirmation> confirmation,
    Optional<Versions> versions,
    List<String> problems) {
  /** The number of suspects that the page shows unfolded. */
  static final int FIRST_SUSPECTS = Suspects.FIRST;

  private static final String OWN_SCENARIO = "steps.scenario";
  private static final int WARNINGS_MAX = 2_000;

  private interface Reader<T> {
    Optional<T> read(Path run) throws IOException;
  }

  /**
   * Builds the account. It never throws, because the verdict must be shown even if the story cannot
   * be built.
   */
  static Account of(ReportData trial) {
    List<String> problems = new ArrayList<>(trial.problems());
    try {
      return trial.failed() && trial.history() != null
          ? ofFailure(trial, problems)
          : withoutStory(trial, log(trial, problems), problems);
    } catch (RuntimeException e) {
      problems.add("The course of the trial cannot be shown: " + e + ".");
      return withoutStory(trial, new MergedLog(0), problems);
    }
  }

  private static MergedLog log(ReportData trial, List<String> problems) {
    MergedLog log = new MergedLog(trial.history() == null ? 0 : trial.history().endNanos());
    boolean valid = VerdictHeader.of(trial).verdict().equals("valid");
    int[] warnings = {0};
    readLogs(
        trial,
        line -> {
          if (!valid || (line.warns() && warnings[0]++ < WARNINGS_MAX)) {
            log.accept(line);
          }
        },
        problems);
    if (trial.history() != null) {
      trial.history().faults().forEach(log::add);
    }
    return log;
  }

  private static Account withoutStory(ReportData trial, MergedLog log, List<String> problems) {
    return new Account(
        trial,
        trial,
        Optional.empty(),
        log,
        Long.MIN_VALUE,
        Long.MAX_VALUE,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        problems);
  }

  private static Account ofFailure(ReportData trial, List<String> problems) {
    if (trial.run() == null && trial.history().endNanos() == 0) {
      return withoutStory(trial, new MergedLog(0), problems);
    }
    Optional<Suspects> suspects = read(trial, Suspects::read, problems);
    ReportData told = suspects.isPresent() ? shrunk(trial) : trial;
    FailureMoment failure = FailureMoment.of(told);
    MergedLog log = new MergedLog(failure.nanos());
    readLogs(told, log, problems);
    Story story = StoryWriter.of(told, failure, log.lines(), suspects);
    log.add(story, told);
    // Every step of a scenario matters, so its log is shown from the start.
    long from = suspects.isPresent() ? 0 : failure.lastGoodNanos();
    return new Account(
        trial,
        told,
        Optional.of(story),
        log,
        failure.nanos() > from ? from - MergedLog.ROUNDING_NANOS : Long.MIN_VALUE,
        failure.nanos(),
        suspects,
        read(trial, Confirmation::read, problems),
        read(trial, Versions::read, problems),
        problems);
  }

  private static ReportData shrunk(ReportData trial) {
    RunDirectory run = trial.run();
    Path folder = run.path().resolve(Suspects.SHRUNK);
    return Files.isDirectory(folder)
        ? ReportData.read(new RunDirectory(folder, run.trialName(), run.started()))
        : trial;
  }

  private static <T> Optional<T> read(ReportData trial, Reader<T> reader, List<String> problems) {
    try {
      return trial.run() == null ? Optional.empty() : reader.read(trial.run().path());
    } catch (IOException e) {
      problems.add(e.getMessage() + ".");
      return Optional.empty();
    }
  }

  private static void readLogs(ReportData report, Consumer<LogLine> log, List<String> problems) {
    try {
      report.eachLogLine(log);
    } catch (UncheckedIOException e) {
      problems.add("The nodes' logs could not be read: " + e.getCause().getMessage());
    }
  }

  Optional<Diagnosis> diagnosis() {
    return told.failed() ? StackFailure.of(told).diagnosis() : Optional.empty();
  }

  boolean isShrunk() {
    return !told.equals(trial);
  }

  /** Returns the text of the scenario that repeats the failure, if the run has one. */
  Optional<String> scenario() {
    if (suspects.isPresent() || trial.run() == null) {
      return suspects.map(Suspects::scenario);
    }
    try {
      return Optional.of(Files.readString(trial.run().path().resolve(OWN_SCENARIO)));
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  /** Returns whether {@code ordeal explain} could add suspects. */
  boolean canBeExplained() {
    return story.isPresent()
        && diagnosis().isEmpty()
        && suspects.isEmpty()
        && trial.trial().path("environment").asString("").equals("sim")
        && !trial.isTest();
  }

  /** Returns the system with its version and planted bug; empty if that is not known. */
  String system() {
    String version = told.trial().path("targetVersion").asString(told.events().version());
    String plant = told.trial().path("targetSettings").path("plant").asString("");
    String target = told.trial().path("target").asString("");
    if (RunWording.of(told.trial()).runsCommands()) {
      return told.trial().findPath("compose").asString(target);
    }
    String name =
        told.isTest()
            ? told.trial()
                .path("targetSettings")
                .path("test")
                .asString(target)
                .replaceFirst(".*\\.", "")
            : target;
    return (name + " " + version).strip() + (plant.isEmpty() ? "" : " with planted bug " + plant);
  }

  /** Returns where the nodes ran, in words. */
  String place() {
    String environment = told.trial().path("environment").asString("");
    return switch (environment) {
      case "sim" -> "simulated";
      case "local" -> "real processes";
      case "docker" -> "containers";
      default -> environment;
    };
  }

  /** Returns the promise that the system has broken. */
  String promise() {
    String own = told.find("story", story -> story.has("promise")).path("promise").asString("");
    if (!own.isEmpty()) {
      return own;
    }
    if (told.isTest() && told.events().broken().isEmpty()) {
      return "The test passes under all faults that it allows.";
    }
    if (RunConfiguration.isOfStack(told.trial())) {
      return "The stack recovers from a fault by itself, and finishes the work that it has accepted.";
    }
    if (told.counterexample().isObject()) {
      return "Each operation takes effect at one moment between its call and its answer"
          + " (linearizability). So a read sees every write that was confirmed before it began.";
    }
    return told.events()
        .broken()
        .map(TrialEvents.Broken::rule)
        .map(Phrases::capitalized)
        .map(rule -> rule.endsWith(".") ? rule : rule + ".")
        .orElse("The rules of the checker " + told.verdict().path("checker").asString("") + ".");
  }
}
