package dev.ordeal.search;

import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.FailureEntry.State;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.ScenarioNeeds;
import dev.ordeal.search.explorer.SeedPath;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The distinct failures of a search, and its failed trials. Thread-safe. */
final class FailureList {
  /**
   * The trials that failed in the same way and used the same faults and settings.
   *
   * @param command replays the first
   */
  record Group(SeedPath first, Signature signature, long trials, String command) {}

  private record Key(String expectation, ScenarioNeeds needs) {}

  private final Map<Path, ListedFailure> listed = new LinkedHashMap<>();
  private final Map<Key, Group> groups = new LinkedHashMap<>();

  /** By the name of their run. */
  private final Map<Path, List<Diagnosis>> diagnoses = new HashMap<>();

  synchronized void describe(Path run, List<Diagnosis> seen) {
    diagnoses.put(run.getFileName(), seen);
  }

  private final Map<SeedPath, FailureEntry> suspects = new LinkedHashMap<>();

  /** Lists a suspect, and returns it unless its like is listed already. */
  synchronized Optional<FailureEntry> suspect(
      SeedPath path, Failure failure, List<Diagnosis> seen, String command) {
    FailureEntry entry = suspected(failure, "", 1, command, seen);
    boolean isFirst =
        suspects.values().stream()
            .noneMatch(each -> each.expectation().equals(entry.expectation()));
    suspects.put(path, entry);
    return isFirst ? Optional.of(entry) : Optional.empty();
  }

  private static FailureEntry suspected(
      Failure failure, String needs, long trials, String command, List<Diagnosis> seen) {
    return new FailureEntry(
        State.SUSPECTED,
        failure.name(),
        Secrets.masked(failure.expectation()),
        Secrets.masked(failure.words()),
        needs,
        trials,
        "",
        "",
        "",
        Secrets.masked(command),
        seen);
  }

  synchronized void dropSuspect(SeedPath path) {
    suspects.remove(path);
  }

  synchronized void dropSuspects() {
    suspects.clear();
  }

  /** Adds a failure, or replaces the one with its file. */
  synchronized void put(ListedFailure failure) {
    listed.put(failure.scenario(), failure);
  }

  synchronized void remove(Path scenario) {
    listed.remove(scenario);
  }

  synchronized void count(SeedPath path, Signature trial, String command) {
    groups.merge(
        new Key(trial.failure().expectation(), trial.needs()),
        new Group(path, trial, 1, command),
        (before, one) ->
            new Group(before.first, before.signature, before.trials + 1, before.command));
  }

  synchronized List<Group> groups() {
    return List.copyOf(groups.values());
  }

  /** Returns the signatures of those that fail today and pass a test. */
  synchronized List<Signature> failing(Predicate<ListedFailure> test) {
    return listed.values().stream().filter(test).flatMap(each -> each.failing().stream()).toList();
  }

  /** Returns the signatures of the known folder's scenarios that still fail. */
  List<Signature> known() {
    return failing(each -> each.state() != State.NEW);
  }

  synchronized List<FailureEntry> entries(SearchPlan plan, RunDirectory search) {
    List<FailureEntry> all = new ArrayList<>();
    listed
        .values()
        .forEach(each ->
            all.add(
                each.entry(
                    plan,
                    search,
                    each.failing().map(this::trialsLike).orElse(0L),
                    each.run().map(Path::getFileName).map(diagnoses::get).orElse(List.of()))));
    for (FailureEntry suspect : suspects.values()) {
      if (all.stream()
          .noneMatch(each ->
              (each.state().failsBuild() || each.state() == State.SUSPECTED)
                  && each.expectation().equals(suspect.expectation()))) {
        all.add(suspect);
      }
    }
    return all;
  }

  /**
   * Returns whether a trial gave the wrong answer of a new failure, after a fault that no listed
   * failure with that answer had.
   */
  synchronized boolean bringsNewFault(Signature trial) {
    List<ScenarioNeeds> listedNeeds =
        failing(each -> each.state() == State.NEW).stream()
            .filter(each -> trial.failure().isLike(each.failure()))
            .map(Signature::needs)
            .toList();
    return trial.failure().isWrongAnswer()
        && !listedNeeds.isEmpty()
        && trial.needs().all().stream()
            .filter(need -> need.kind() == ScenarioNeeds.Kind.FAULT)
            .anyMatch(need -> listedNeeds.stream().noneMatch(each -> each.all().contains(need)));
  }

  /**
   * Returns as suspects the trials that failed like a new failure, but lack something that each
   * listed one needs. Otherwise a system's first bug could hide the next one with its symptom.
   */
  synchronized List<FailureEntry> withOtherFaults() {
    List<Signature> fresh = failing(each -> each.state() == State.NEW);
    List<Signature> all = failing(any -> true);
    return groups.values().stream()
        .filter(each -> fresh.stream().anyMatch(each.signature::looksLike))
        .filter(each -> all.stream().noneMatch(each.signature::mayBe))
        .map(each ->
            suspected(
                each.signature.failure(),
                each.signature.needs().words(),
                each.trials,
                each.command,
                List.of()))
        .toList();
  }

  private long trialsLike(Signature failure) {
    return groups.values().stream()
        .filter(each -> each.signature.mayBe(failure))
        .mapToLong(Group::trials)
        .sum();
  }
}
