package dev.ordeal.report.search;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunStore;
import dev.ordeal.report.confirmed.RecordFile;
import dev.ordeal.report.search.FailureEntry.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a search, finished or so far: {@code search.json}.
 *
 * @param command searches again
 * @param known the folder of known failures; empty if the search has none
 * @param ended false while it runs, and if it was interrupted
 * @param errors why the harness could not search
 * @param recovery the cells of its table, if ordinary tests judged it
 * @param subject what headings call it; its name in files of earlier releases
 * @param connections those of all its trials
 * @param phases where its time went
 * @param failedStart says why a fresh stack did not start or pass its tests; empty if all did
 * @param calls the calls of a stack on Docker, with what breaking each did
 * @param warnings what a stack has done wrong without failing; they never change the outcome
 * @param whyNoCalls says why no call could be broken, although that was planned; else empty
 * @param overlaps the requests of a stack on Docker, with what overlapping each did
 * @param untried the trials beside the cells that a pass needs, and that it has not had
 */
public record SearchRecord(
    String name,
    String command,
    String known,
    boolean ended,
    long millis,
    List<FailureEntry> failures,
    Tried tried,
    List<String> errors,
    List<String> notes,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<RecoveryCell> recovery,
    @JsonSetter(nulls = Nulls.AS_EMPTY) String subject,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Connection> connections,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Phase> phases,
    @JsonSetter(nulls = Nulls.AS_EMPTY) String failedStart,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<CallRow> calls,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<FailureEntry> warnings,
    @JsonSetter(nulls = Nulls.AS_EMPTY) String whyNoCalls,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<OverlapRow> overlaps,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> untried) {
  /** The folder of searches in a run store. */
  public static final String FOLDER = "searches";

  /** The folder of a search with the scenarios of its new failures. */
  public static final String NEW = "new";

  private static final RecordFile<SearchRecord> FILE =
      new RecordFile<>("search.json", "explore", StoredFormat.SEARCH, SearchRecord.class);

  /** A part of a search, such as {@code shrinking}, and its real time. */
  public record Phase(String name, long millis) {}

  /** How a search ended; the first that applies. */
  public enum Outcome {
    FAILED,
    ERROR,
    UNFINISHED,
    UNKNOWN,
    PASSED
  }

  /** Sorts the failures by their state. */
  public SearchRecord {
    failures = failures.stream().sorted(Comparator.comparing(FailureEntry::state)).toList();
    errors = List.copyOf(errors);
    notes = List.copyOf(notes);
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(tried, "tried");
    subject = subject.isEmpty() ? name : subject;
  }

  /** Creates a record without a recovery table. */
  public SearchRecord(
      String name,
      String command,
      String known,
      boolean ended,
      long millis,
      List<FailureEntry> failures,
      Tried tried,
      List<String> errors,
      List<String> notes) {
    this(
        name, command, known, ended, millis, failures, tried, errors, notes, List.of(), name,
        List.of(), List.of(), "", List.of(), List.of(), "", List.of(), List.of());
  }

  /** Returns the record of a search that has not run. */
  public static SearchRecord notRun(String name, List<String> errors) {
    return new SearchRecord(
        name, "", "", !errors.isEmpty(), 0, List.of(), Tried.NOTHING, errors, List.of());
  }

  /** Claims the directory of a search that begins now. */
  public static RunDirectory createDirectory(Path store, String name) throws IOException {
    return new RunStore(store.resolve(FOLDER)).create(RunStore.folderName(name), Instant.now());
  }

  public Outcome outcome() {
    if (count(State.NEW) + count(State.BACK_AGAIN) > 0) {
      return Outcome.FAILED;
    }
    if (!errors.isEmpty()) {
      return Outcome.ERROR;
    }
    if (!ended) {
      return Outcome.UNFINISHED;
    }
    return count(State.NOT_CHECKED) + count(State.SUSPECTED) > 0
            || lacksVerdicts()
            || !failedStart.isEmpty()
            || !untried.isEmpty()
            || new RecoveryTable(recovery).isDoubtful()
            || new CallTable(calls).isDoubtful()
            || new OverlapTable(overlaps).isDoubtful()
        ? Outcome.UNKNOWN
        : Outcome.PASSED;
  }

  /** Returns whether it ran no trial, or most trials had no verdict. */
  public boolean lacksVerdicts() {
    return tried.trials() == 0 || 2 * tried.undecided() > tried.trials();
  }

  /** Returns whether the search has cells, broken calls or overlaps. */
  @JsonIgnore
  public boolean isOfStack() {
    return !recovery.isEmpty() || !calls.isEmpty() || !overlaps.isEmpty();
  }

  public long count(State state) {
    return failures.stream().filter(each -> each.state() == state).count();
  }

  /** Counts the cells, broken calls and overlaps whose failure is not confirmed so far. */
  public long suspicions() {
    return new RecoveryTable(recovery).suspected()
        + new CallTable(calls).suspected()
        + new OverlapTable(overlaps).suspected();
  }

  /**
   * Counts the trials with no effect or no verdict. The simulator gives a reason for each, and a
   * search of real copies has them only in its tables.
   */
  public long undecided() {
    return tried.reasons().isEmpty()
        ? new RecoveryTable(recovery).undecided()
            + new CallTable(calls).undecided()
            + new OverlapTable(overlaps).undecided()
        : tried.undecided();
  }

  /** Returns the outcome in a few words, with the number of warnings. */
  public String title() {
    return title("");
  }

  /** Returns the same, with some words after the outcome. */
  public String title(String detail) {
    String warned = Phrases.count(warnings.size(), "warning");
    String outcome =
        switch (outcome()) {
          case FAILED ->
              count(State.NEW) == 0 ? "back again" : Phrases.count(newBugs(), "new failure");
          case ERROR -> "harness error";
          case UNFINISHED -> "not finished";
          case UNKNOWN -> "unknown";
          case PASSED ->
              warnings.isEmpty()
                  ? failures.isEmpty() ? "nothing found" : "nothing new"
                  : failures.isEmpty() ? "no failure" : "no new failure";
        };
    return outcome
        + detail
        + (warnings.isEmpty() ? "" : ", " + warned)
        + (whyNoCalls.isEmpty() ? "" : "; no call was broken");
  }

  /** Returns the failures, without the new ones that only another fault has brought out. */
  public List<FailureEntry> distinctFailures() {
    Set<String> causes = new HashSet<>();
    return failures.stream()
        .filter(each ->
            each.state() != State.NEW
                || each.diagnoses().isEmpty()
                || causes.addAll(each.diagnoses().stream().map(Diagnosis::group).toList()))
        .toList();
  }

  /** The failures of a stack count once if they differ only in the kind of fault. */
  private long newBugs() {
    return distinctFailures().stream().filter(each -> each.state() == State.NEW).count();
  }

  /** Returns one line such as {@code 1 new, 2 known in 512 trials}. */
  public String summary() {
    String states =
        Stream.of(State.values())
            .filter(state -> count(state) > 0)
            .map(state -> (state == State.NEW ? newBugs() : count(state)) + " " + state.word())
            .collect(Collectors.joining(", "));
    List<String> parts = new ArrayList<>();
    Optional<String> suspected =
        Optional.of(suspicions())
            .filter(count -> count > 0)
            .map(count -> Phrases.count(count, "suspicion"));
    parts.add(
        (states.isEmpty() ? suspected.isEmpty() ? "no failure" : "no confirmed failure" : states)
            + " in "
            + Phrases.count(tried.trials(), "trial"));
    if (tried.trials() > 0 && lacksVerdicts()) {
      parts.add("most had no verdict");
    }
    suspected.ifPresent(parts::add);
    new RecoveryTable(recovery).untried().ifPresent(parts::add);
    if (!whyNoCalls.isEmpty()) {
      parts.add("no call was broken: " + whyNoCalls);
    }
    if (ended && whyNoCalls.isEmpty() && !untried.isEmpty()) {
      parts.add("a pass needs " + Phrases.count(untried.size(), "more trial"));
    }
    parts.addAll(errors);
    if (!failedStart.isEmpty()) {
      parts.add(failedStart);
    }
    if (!ended) {
      parts.add("the search has not finished");
    }
    return String.join("; ", parts);
  }

  /** Returns the same for another directory, from which the given path leads to its own. */
  public SearchRecord seenFrom(String path) {
    List<FailureEntry> moved =
        failures.stream()
            .map(each ->
                each.run().isEmpty()
                    ? each
                    : each.with(each.trials(), Path.of(path, each.run()).normalize().toString()))
            .toList();
    return new SearchRecord(
        name,
        command,
        known,
        ended,
        millis,
        moved,
        tried,
        errors,
        notes,
        recovery,
        subject,
        connections,
        phases,
        failedStart,
        calls,
        warnings,
        whyNoCalls,
        overlaps,
        untried);
  }

  /**
   * Adds the result of another shard. Of a failure that both have, the more urgent state counts.
   */
  public SearchRecord plus(SearchRecord other) {
    Map<String, FailureEntry> all = new LinkedHashMap<>();
    for (FailureEntry each : Tried.both(failures, other.failures)) {
      all.merge(
          each.file().isEmpty() ? each.expectation() + "\n" + each.needs() : each.file(),
          each,
          (one, two) -> {
            FailureEntry worse = one.state().compareTo(two.state()) <= 0 ? one : two;
            // A shard that could not check a scenario knows less than one that saw it fail.
            if (worse.state() == State.NOT_CHECKED) {
              worse =
                  Stream.of(one, two)
                      .filter(any -> any.state() == State.KNOWN)
                      .findFirst()
                      .orElse(worse);
            }
            return worse.with(one.trials() + two.trials(), worse.run());
          });
    }
    return new SearchRecord(
        name,
        (command + "\n" + other.command).strip(),
        known.isEmpty() ? other.known : known,
        ended && other.ended,
        Math.max(millis, other.millis),
        List.copyOf(all.values()),
        tried.plus(other.tried),
        Tried.both(errors, other.errors),
        Tried.both(notes, other.notes).stream().distinct().toList(),
        RecoveryCell.merged(recovery, other.recovery),
        subject.equals(name) ? other.subject : subject,
        Tried.both(connections, other.connections).stream().distinct().toList(),
        millis >= other.millis ? phases : other.phases,
        failedStart.isEmpty() ? other.failedStart : failedStart,
        CallTable.merged(calls, other.calls),
        Tried.both(
            warnings,
            other.warnings.stream()
                .filter(each ->
                    warnings.stream()
                        .noneMatch(own -> own.expectation().equals(each.expectation())))
                .toList()),
        whyNoCalls.isEmpty() ? other.whyNoCalls : whyNoCalls,
        OverlapTable.merged(overlaps, other.overlaps),
        Tried.both(untried, other.untried).stream().distinct().toList());
  }

  private List<FailureEntry> acceptable() {
    return failures.stream()
        .filter(each -> each.state() == State.NEW && !each.scenario().isEmpty())
        .toList();
  }

  /** Returns the command that makes its new failures known ones. */
  public Optional<String> acceptCommand(RunDirectory directory) {
    return known.isEmpty() || acceptable().isEmpty()
        ? Optional.empty()
        : Optional.of(
            "mkdir -p %s && cp %s/* %1$s"
                .formatted(quoted(known), quoted(directory.path().resolve(NEW).toString())));
  }

  private static String quoted(String path) {
    return path.matches("[\\w./-]+") ? path : "'" + path.replace("'", "'\\''") + "'";
  }

  /** Writes it, and makes the folder {@code new} hold the scenarios of the new failures. */
  public void write(RunDirectory directory) throws IOException {
    Path folder = Files.createDirectories(directory.path().resolve(NEW));
    Set<String> stale = new HashSet<>();
    read(directory.path())
        .ifPresent(before -> before.acceptable().forEach(each -> stale.add(each.fileName())));
    for (FailureEntry each : acceptable()) {
      directory.write(folder.resolve(each.fileName()), each.scenario());
      stale.remove(each.fileName());
    }
    FILE.write(directory, this);
    for (String each : stale) {
      Files.deleteIfExists(folder.resolve(each));
    }
  }

  /**
   * Reads the record in a directory, if it has one.
   *
   * @throws IOException if the file is damaged, or of a later version
   */
  public static Optional<SearchRecord> read(Path directory) throws IOException {
    return FILE.read(directory);
  }
}
