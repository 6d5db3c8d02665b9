package dev.ordeal.harness.cli;

import dev.ordeal.check.Checker;
import dev.ordeal.check.Composition;
import dev.ordeal.check.FailedCas;
import dev.ordeal.check.Linearizability;
import dev.ordeal.check.invariant.Convergence;
import dev.ordeal.check.invariant.FittingChecker;
import dev.ordeal.check.invariant.Invariants;
import dev.ordeal.check.transaction.IsolationLevel;
import dev.ordeal.check.transaction.TransactionChecker;
import dev.ordeal.check.weaker.SequentialConsistency;
import dev.ordeal.check.weaker.Staleness;
import dev.ordeal.history.History;
import dev.ordeal.model.Model;
import dev.ordeal.report.page.HistoryReport;
import dev.ordeal.runner.plan.TrialJson;
import dev.ordeal.runner.registry.Registry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code --checker}: what a history is asked. */
final class CheckerOption {
  private static final String LINEARIZABILITY = "linearizability";
  private static final String SEQUENTIAL = "sequential";
  private static final String STALENESS = "staleness";

  @Option(
      names = "--checker",
      paramLabel = "CHECKER",
      split = ",",
      description = {
        "What to ask: linearizability (the default, unless a run asked otherwise), sequential, staleness, or staleness=500ms for"
            + " no more than that; convergence=30s, regular, sessions, written, transactions, bank, counter, echo, final-sum,"
            + " last-write-wins, lock, log, monotonic, set-full, stats, total-queue, unique-ids or watch;"
            + " several with commas between. The verdict is the worst."
      })
  private List<String> names = List.of(LINEARIZABILITY);

  @Option(
      names = "--level",
      paramLabel = "LEVEL",
      description = {
        "For --checker transactions: the isolation level to ask for, from read-uncommitted to"
            + " strict-serializable (the default). If it is broken, the verdict says which weaker"
            + " levels hold."
      })
  private String level;

  private Optional<Checker> ofWorkload = Optional.empty();

  /** Returns the checker that judged a history in its trial; empty if it is not part of a run. */
  static Optional<CheckerOption> ofRun(Path history) throws IOException {
    Path plan = history.resolveSibling("trial.json");
    if (!history.endsWith("history.jsonl") || !Files.isRegularFile(plan)) {
      return Optional.empty();
    }
    CheckerOption own = new CheckerOption();
    own.names = List.of();
    own.ofWorkload = Optional.of(TrialJson.checker(Files.readString(plan), Registry.load()));
    return Optional.of(own);
  }

  /**
   * Returns the checker of a run whose trial did not ask for linearizability. A stronger question
   * would blame the system for what it never promised.
   */
  static Optional<CheckerOption> ofRunWithOtherPromise(Path history) throws IOException {
    // Such a run is judged without its workload, whose jar may not be at hand.
    if (HistoryReport.recordedChecker(history).equals(Optional.of(LINEARIZABILITY))) {
      return Optional.empty();
    }
    return ofRun(history).filter(own -> !(own.ofWorkload.orElseThrow() instanceof Linearizability));
  }

  /** Returns what to ask of a history: transactions, if it has appends and nothing was chosen. */
  CheckerOption of(History history) {
    if (names.equals(List.of(LINEARIZABILITY)) && FittingChecker.areAppends(history.calls())) {
      CheckerOption transactions = new CheckerOption();
      transactions.names = List.of(TransactionChecker.NAME);
      return transactions;
    }
    return this;
  }

  /** Recommends the checker that fits a history, unless there is none or it is asked already. */
  Optional<String> advice(History history) {
    return FittingChecker.of(history.calls())
        .filter(name -> ofWorkload.isEmpty() && !names.contains(name))
        .map(FittingChecker::advice);
  }

  /** Returns whether linearizability is asked. */
  boolean linearizability() {
    return names.contains(LINEARIZABILITY);
  }

  /** Returns whether a model is needed. */
  boolean needsModel() {
    return linearizability() || names.stream().anyMatch(CheckerOption::isWeaker);
  }

  private static boolean isWeaker(String name) {
    return name.equals(SEQUENTIAL) || name.equals(STALENESS) || name.startsWith(STALENESS + "=");
  }

  private static Checker weaker(String name, Model<?> model, FailedCas failedCas) {
    if (name.equals(SEQUENTIAL)) {
      return new SequentialConsistency(model, failedCas);
    }
    return new Staleness(model, failedCas, name.equals(STALENESS) ? null : limit(name));
  }

  private static Duration limit(String name) {
    try {
      return new DurationConverter().convert(name.substring(name.indexOf('=') + 1));
    } catch (TypeConversionException e) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS, "--checker " + name + ": " + e.getMessage(), e);
    }
  }

  /** Returns whether there is to be a proof. */
  boolean proves() {
    return names.equals(List.of(LINEARIZABILITY))
        || names.equals(List.of(TransactionChecker.NAME))
        || ofWorkload.filter(TransactionChecker.class::isInstance).isPresent();
  }

  /** Refuses names that there are not. */
  void check() {
    if (level != null && !names.contains(TransactionChecker.NAME)) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS, "--level needs --checker " + TransactionChecker.NAME);
    }
    for (String name : names) {
      if (name.startsWith(STALENESS + "=")) {
        limit(name);
      } else if (!name.equals(LINEARIZABILITY) && !isWeaker(name)) {
        invariant(name);
      }
    }
  }

  /**
   * Rejects an initial value that a checker would ignore, since its verdict could be wrong then.
   */
  void checkInitial(InitialValue initial) {
    if (initial == null) {
      return;
    }
    for (String name : names) {
      if (isWeaker(name) && !initial.known()) {
        throw new CommandFailure(
            ExitCode.BAD_ARGUMENTS,
            "--checker "
                + name
                + " needs to know what objects hold at first; --initial unknown does not say it");
      }
      if (!isWeaker(name) && !name.equals(LINEARIZABILITY)) {
        throw new CommandFailure(
            ExitCode.BAD_ARGUMENTS,
            "--checker "
                + name
                + " judges objects that hold nothing at first; --initial is for linearizability,"
                + " sequential and staleness");
      }
    }
  }

  /**
   * Returns the checker of all names together.
   *
   * @param linearizability makes the one that decides this
   * @param model the model, or null if none is needed
   * @param failedCas how checkers of a model interpret a failed cas
   */
  Checker checker(Supplier<Checker> linearizability, Model<?> model, FailedCas failedCas) {
    List<Checker> checkers = new ArrayList<>();
    ofWorkload.ifPresent(checkers::add);
    for (String name : names) {
      if (name.equals(LINEARIZABILITY)) {
        checkers.add(linearizability.get());
      } else {
        checkers.add(isWeaker(name) ? weaker(name, model, failedCas) : invariant(name));
      }
    }
    return checkers.size() == 1 ? checkers.get(0) : new Composition(checkers);
  }

  private Checker invariant(String name) {
    if (name.equals(Convergence.NAME) || name.startsWith(Convergence.NAME + "=")) {
      return new Convergence(limit(name));
    }
    try {
      if (level != null && name.equals(TransactionChecker.NAME)) {
        return new TransactionChecker(IsolationLevel.named(level));
      }
      return Invariants.named(name);
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, e.getMessage(), e);
    }
  }
}
