package dev.ordeal.harness.cli;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Linearizability;
import dev.ordeal.check.Verdict;
import dev.ordeal.history.Histories;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryFormat;
import dev.ordeal.history.generate.GeneratedHistory;
import dev.ordeal.history.generate.HistoryPlan;
import dev.ordeal.history.generate.PlantedAnomaly;
import dev.ordeal.model.Models;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code ordeal generate}: generates a random history. */
@Command(
    name = "generate",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Generate a random history, linearizable or not, to test a checker.",
    footer = {
      "",
      "Examples:",
      "  ordeal generate --model set --violation lost.jsonl",
      "  ordeal generate --model list-append --anomaly G2-item skew.jsonl"
    })
final class GenerateCommand implements Callable<Integer> {
  private static final int TRIES_MAX = 100;
  private static final String LIST_APPEND = "list-append";

  @Option(
      names = "--model",
      paramLabel = "MODEL",
      defaultValue = "cas-register",
      description =
          "Type of the object behind each key; see 'ordeal list' (${DEFAULT-VALUE}). Or"
              + " list-append: transactions on lists.")
  private String model;

  @Option(
      names = "--operations",
      paramLabel = "N",
      defaultValue = "1000",
      description = "Number of operations (${DEFAULT-VALUE}).")
  private int operations;

  @Option(
      names = "--clients",
      paramLabel = "N",
      defaultValue = "5",
      description = "Number of concurrent clients (${DEFAULT-VALUE}).")
  private int clients;

  @Option(
      names = "--keys",
      paramLabel = "N",
      defaultValue = "1",
      description = "Number of keys in use at a time (${DEFAULT-VALUE}).")
  private int keys;

  @Option(
      names = "--operations-per-key",
      paramLabel = "N",
      converter = PerKeyConverter.class,
      defaultValue = "all",
      description =
          "Mean number of operations per key before switching to a new one, or all: never switch"
              + " (default).")
  private int operationsPerKey;

  @Option(
      names = "--values",
      paramLabel = "N",
      defaultValue = "unique",
      converter = ValuesConverter.class,
      description = "Number of different values, or unique: no value is written twice (default).")
  private int values;

  @Option(
      names = "--indeterminate",
      paramLabel = "SHARE",
      defaultValue = "0",
      description = "Share of operations with an unknown outcome, from 0 to 1.")
  private double indeterminate;

  @Option(
      names = "--violation",
      description = "Change one answer so that the history is not linearizable.")
  private boolean violation;

  @Option(
      names = "--anomaly",
      paramLabel = "NAME",
      description =
          "For the model list-append: plant a few transactions that show an anomaly, such as G0,"
              + " lost-update or G2-item.")
  private String anomaly;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Random seed (${DEFAULT-VALUE}).")
  private long seed;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      converter = ReadingOptions.FormatConverter.class,
      description =
          "jsonl, edn or porcupine-kv (default: edn if the file name ends so, otherwise jsonl).")
  private HistoryFormat format;

  @Parameters(paramLabel = "FILE", description = "The file to create.")
  private Path file;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    History history = history();
    try {
      Histories.write(history, file, format());
    } catch (FileAlreadyExistsException e) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS, file + " already exists; histories are never overwritten", e);
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS, "cannot write " + file + ": " + Reason.of(e), e);
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, e.getMessage(), e);
    }
    PrintWriter out = spec.commandLine().getOut();
    out.println(
        file
            + ": "
            + operations
            + (operations == 1 ? " operation" : " operations")
            + (anomaly != null
                ? ", with the anomaly " + anomaly
                : violation ? ", not linearizable" : ", linearizable")
            + " ("
            + model
            + ", seed "
            + seed
            + ")");
    out.flush();
    return ExitCode.VALID;
  }

  private HistoryFormat format() {
    HistoryFormat wanted =
        format != null
            ? format
            : file.toString().endsWith(".edn") ? HistoryFormat.EDN : HistoryFormat.JSONL;
    if (wanted == HistoryFormat.PORCUPINE_KV && !model.equals("kv")) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS, "the format porcupine-kv requires --model kv, not " + model);
    }
    return wanted;
  }

  private History history() {
    try {
      HistoryPlan plan =
          new HistoryPlan(
              model, operations, clients, keys, operationsPerKey, values, indeterminate, seed);
      boolean lists = model.equals(LIST_APPEND);
      if (lists ? violation : anomaly != null) {
        throw new CommandFailure(
            ExitCode.BAD_ARGUMENTS,
            "--anomaly goes with --model " + LIST_APPEND + ", and --violation with the others");
      }
      History history = GeneratedHistory.of(plan);
      if (anomaly != null) {
        return PlantedAnomaly.named(anomaly).plantInto(history);
      }
      return violation ? violated(history) : history;
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, e.getMessage(), e);
    }
  }

  /** Tries wrong answers until one makes the history not linearizable. */
  private History violated(History history) {
    Linearizability checker = new Linearizability(Models.named(model));
    for (int place = 0; place < TRIES_MAX; place++) {
      History wrong = GeneratedHistory.withWrongAnswer(history, model, seed + place);
      if (checker.check(wrong, Budget.DEFAULT).status() == Verdict.Status.INVALID) {
        return wrong;
      }
    }
    throw new CommandFailure(
        ExitCode.BAD_ARGUMENTS,
        "none of "
            + TRIES_MAX
            + " wrong answers made the history invalid; try more --operations, a lower"
            + " --indeterminate or --values unique");
  }

  /** Reads a positive number, or the word for no limit. */
  private static int numberOr(String unlimited, int unlimitedValue, String word) {
    if (word.equals(unlimited)) {
      return unlimitedValue;
    }
    try {
      int number = Integer.parseInt(word);
      if (number > 0) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    throw new TypeConversionException(
        "expected " + unlimited + " or a whole number above 0, found '" + word + "'");
  }

  /** Converts the value of {@code --values}. */
  static final class ValuesConverter implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String word) {
      return numberOr("unique", HistoryPlan.DISTINCT, word);
    }
  }

  /** Converts the value of {@code --operations-per-key}. */
  static final class PerKeyConverter implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String word) {
      return numberOr("all", HistoryPlan.ALL, word);
    }
  }
}
