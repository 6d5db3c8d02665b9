package dev.ordeal.harness.cli;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Checker;
import dev.ordeal.check.FailedCas;
import dev.ordeal.check.Findings;
import dev.ordeal.check.Linearizability;
import dev.ordeal.check.SucceededOperations;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.VerdictJson;
import dev.ordeal.check.VerdictStrength;
import dev.ordeal.harness.FailureMessage;
import dev.ordeal.history.Histories;
import dev.ordeal.history.History;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.ReadOptions;
import dev.ordeal.model.Model;
import dev.ordeal.model.ModelDetection;
import dev.ordeal.model.Models;
import dev.ordeal.report.page.HistoryReport;
import dev.ordeal.report.page.StoredFailure;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal check}: judges recorded histories. */
@Command(
    name = "check",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Check recorded histories: is each linearizable?",
    footer = {
      "",
      "A FILE is a history, gzipped or not, or the directory of a run: ours, Jepsen's",
      "(EDN, or the log of old tests), Porcupine's, JSON or CSV. Notes name the",
      "assumptions behind a verdict, and the options that change them.",
      "",
      "Examples:",
      "  ordeal check results/runs/latest --witness proof.json",
      "  ordeal check --failed-cas observe etcd_*.log",
      "  ordeal check --map lock=acquire,unlock=release --model owned-mutex hazelcast.csv",
      "  ordeal check --checker transactions --level snapshot-isolation postgres.edn",
      "",
      "With several files, the worst result gives the exit code. An error is worse than an invalid history, and an invalid history is worse than an unknown one."
    })
class CheckCommand implements Callable<Integer> {
  static final String REPORT = "--report";
  private static final long TIMEOUT_SECONDS = 60;

  @Option(
      names = "--model",
      paramLabel = "MODEL",
      description =
          "Model of the object behind each key; 'ordeal list models' has them (default: detected"
              + " from the operations).")
  private String model;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      defaultValue = TIMEOUT_SECONDS + "s",
      description =
          "Time limit for each file, after which its verdict is unknown (${DEFAULT-VALUE}).")
  private Duration timeout = Duration.ofSeconds(TIMEOUT_SECONDS);

  @Option(
      names = "--memory",
      paramLabel = "SIZE",
      converter = Sizes.class,
      description =
          "Memory limit for each file, such as 2g, beyond which its verdict is unknown (default: a"
              + " quarter of the heap). For Knossos, the limit for all files together.")
  private Long memoryBytes;

  @Mixin private CheckerOption checker = new CheckerOption();

  @Mixin private MeaningOptions meaning = new MeaningOptions();

  @Mixin private final EngineOption engine = new EngineOption();

  @Mixin private WitnessOption witness = new WitnessOption();

  @Option(
      names = REPORT,
      description =
          "Also write a page about each history to FILE.html. 'ordeal report' draws pictures and"
              + " text, too.")
  private boolean report;

  @Mixin private ClassPathOption classPath = new ClassPathOption();

  @Option(
      names = "--json",
      description = "Print one JSON object a file; one without a verdict has an error.")
  private boolean json;

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "Histories, or directories of runs.")
  private List<Path> files;

  /** Null in {@link #withDefaults}. */
  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  /** Checks files with the options that the fields begin with. */
  static int withDefaults(List<String> files, PrintWriter out, PrintWriter err) {
    CheckCommand command = new CheckCommand();
    command.files = files.stream().map(Path::of).toList();
    return command.judge(out, err);
  }

  @Override
  public Integer call() {
    try (engine) {
      return judge(spec.commandLine().getOut(), spec.commandLine().getErr());
    }
  }

  private int judge(PrintWriter out, PrintWriter err) {
    classPath.addToClassPath();
    checker.check();
    checker.checkInitial(meaning.initial());
    boolean proves = checker.proves() && engine.proves();
    witness.checkAgainst(files, proves, meaning.initial());
    Drawing drawing = drawing(files.size());
    Model<?> chosen = model == null ? null : model();
    ReadOptions reading = meaning.reading();
    Budget whole = budget();
    if (checker.linearizability()) {
      engine.prepare(meaning.failedCas(), err);
    }
    VerdictCounts tally = new VerdictCounts();
    for (Path file : files) {
      try {
        Path recorded = HistoryFile.of(file);
        long begun = System.nanoTime();
        History history = Histories.read(recorded, reading, timeout);
        Budget budget = rest(whole, Duration.ofNanos(System.nanoTime() - begun));
        boolean free = chosen == null && meaning.initial() == null && engine.proves();
        boolean asInItsTrial = free && !asksAnotherQuestion();
        Optional<CheckerOption> promised =
            asInItsTrial ? CheckerOption.ofRunWithOtherPromise(recorded) : Optional.empty();
        CheckerOption asked = promised.orElseGet(() -> free ? checker.of(history) : checker);
        boolean hasAppends =
            promised.isEmpty() && asked.linearizability() != checker.linearizability();
        Model<?> of = chosen;
        try {
          of = asked.needsModel() ? modelOf(history, chosen) : chosen;
        } catch (IllegalArgumentException noModel) {
          if (!asInItsTrial) {
            throw noModel;
          }
          asked = CheckerOption.ofRun(recorded).orElseThrow(() -> noModel);
        }
        witness.checkAgainst(files, asked.proves() && engine.proves(), meaning.initial());
        Verdict verdict = verdict(history, asked, of, budget);
        witness.write(recorded, history, verdict, of, budget, err);
        VerdictStrength worth =
            verdict instanceof Verdict.Valid valid && proves && of != null && !anyBeginning()
                ? VerdictStrength.of(of, history, valid)
                : null;
        Remarks remarks = new Remarks(recorded, chosen, meaning, budget);
        List<String> notes =
            new ArrayList<>(remarks.on(history, of, asked.linearizability() ? verdict : null));
        if (hasAppends) {
          notes.add(
              "transactions on lists are judged by --checker transactions; with it, --level asks for a weaker level");
        } else if (verdict instanceof Verdict.Unknown) {
          asked.advice(history).ifPresent(notes::add);
        }
        Optional<StoredFailure> stored =
            asksAnotherQuestion() ? Optional.empty() : StoredFailure.missedBy(verdict, recorded);
        Verdict named = stored.map(failure -> failure.naming(verdict)).orElse(verdict);
        if (stored.isPresent() && verdict.status() != Verdict.Status.INVALID) {
          notes.add("the trial of this run has failed all the same. " + stored.get().headline());
        }
        out.print(json ? jsonLine(file, named, worth, notes) : text(file, named, worth, notes));
        if (drawing != null) {
          HistoryReport drawn =
              stored
                  .map(StoredFailure::report)
                  .orElseGet(() -> HistoryReport.of(recorded, history, verdict));
          drawing.draw(recorded, drawn, json ? err : out);
        }
        tally.add(verdict.status());
      } catch (InterruptedIOException e) {
        Verdict late =
            new Verdict.Unknown("The file was not read within --timeout: " + e.getMessage() + ".");
        out.print(json ? jsonLine(file, late, null, List.of()) : text(file, late, null, List.of()));
        tally.add(late.status());
      } catch (MalformedHistoryException e) {
        refuse(file, e.getMessage(), out, err);
        tally.addUnreadable();
      } catch (IllegalArgumentException e) {
        // The model knows no such operation, or there is no telling which model.
        refuse(file, file + ": " + e.getMessage(), out, err);
        tally.addUnreadable();
      } catch (IOException e) {
        refuse(file, "cannot read " + file + ": " + Reason.of(e), out, err);
        tally.addUnreadable();
      } catch (CommandFailure e) {
        throw e;
      } catch (RuntimeException e) {
        // Continue with the other files.
        String why = file + ": the harness failed, no verdict: " + Ordeal.firstLine("" + e);
        refuse(file, why, out, err);
        tally.addFailed();
      }
      out.flush();
      err.flush();
    }
    if (!json && files.size() > 1) {
      out.println(tally.line());
      out.flush();
    }
    return tally.exitCode();
  }

  /** Returns whether an option gives the history another meaning than it had in its trial. */
  private boolean asksAnotherQuestion() {
    return spec != null
        && Stream.of(
                "--checker",
                "--level",
                "--model",
                "--initial",
                "--failed-cas",
                "--map",
                "--unknown",
                "--keyed")
            .anyMatch(spec.commandLine().getParseResult()::hasMatchedOption);
  }

  private Verdict verdict(History history, CheckerOption asked, Model<?> of, Budget budget) {
    Checker decides = asked.checker(() -> linearizability(of), of, meaning.failedCas());
    // A recorder that broke would pass every check otherwise.
    if (history.events().isEmpty()) {
      return new Verdict.Unknown("The history has no operations.");
    }
    try {
      return SucceededOperations.proven(decides.check(history, budget), history);
    } catch (IllegalArgumentException e) {
      String advice = asked.advice(history).map(words -> "; " + words).orElse("");
      throw new IllegalArgumentException(e.getMessage() + advice, e);
    }
  }

  /** Returns the model to judge by, whose objects begin as the options say. */
  private Model<?> modelOf(History history, Model<?> chosen) {
    Model<?> of;
    try {
      of = ModelDetection.of(history, chosen);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          checker.advice(history).map(words -> "no model fits; " + words).orElse(e.getMessage()),
          e);
    }
    return meaning.initial() == null ? of : meaning.initial().in(of);
  }

  private boolean anyBeginning() {
    return meaning.initial() != null && !meaning.initial().known();
  }

  private Checker linearizability(Model<?> of) {
    Checker decides = engine.checker(of, meaning.failedCas());
    if (!anyBeginning()) {
      return decides;
    }
    if (decides instanceof Linearizability ours) {
      return ours.fromAnyBeginning();
    }
    throw new IllegalArgumentException("--initial unknown: Knossos always begins with a value");
  }

  /** Returns how to draw this many histories, or null if nothing is to be drawn. */
  Drawing drawing(int histories) {
    return report ? new Drawing(Drawing.Kind.HTML, null) : null;
  }

  /** Says why there is no verdict, to a person, and to a program that counts the files. */
  private void refuse(Path file, String why, PrintWriter out, PrintWriter err) {
    err.println(Terminal.err().red("ordeal: " + oneLine(why)));
    if (json) {
      Map<String, Object> line = new LinkedHashMap<>();
      line.put("file", file.toString());
      line.put("error", why);
      out.print(JsonLine.of(line));
    }
  }

  private Model<?> model() {
    try {
      return Models.named(model);
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, e.getMessage(), e);
    }
  }

  /** Takes off whole seconds, so that messages name a round limit. */
  private static Budget rest(Budget whole, Duration reading) {
    Duration rest = whole.time().minusSeconds(reading.toSeconds());
    return new Budget(rest.toMillis() > 0 ? rest : Duration.ofMillis(1), whole.memoryBytes());
  }

  private Budget budget() {
    long heapBytes = Runtime.getRuntime().maxMemory();
    // Knossos has a heap of its own.
    if (memoryBytes != null && memoryBytes > heapBytes && engine.proves()) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS,
          "--memory: there are only "
              + (heapBytes >> 20)
              + "m of heap; JAVA_TOOL_OPTIONS=-Xmx… gives more");
    }
    try {
      return memoryBytes == null ? new Budget(timeout) : new Budget(timeout, memoryBytes);
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, "--timeout: " + e.getMessage(), e);
    }
  }

  private String text(Path file, Verdict verdict, VerdictStrength worth, List<String> notes) {
    List<String> lines = FailureMessage.lines(verdict);
    StringBuilder text = new StringBuilder();
    text.append(oneLine(file.toString()))
        .append(": ")
        .append(Terminal.out().verdict(verdict.status()))
        .append(": ");
    text.append(lines.get(0));
    if (by(verdict) != null) {
      text.append(details(verdict));
    }
    text.append('\n');
    if (worth != null && verdict.findings().operations() > 0) {
      text.append("  ").append(worth.words()).append('\n');
    }
    lines.stream()
        .skip(1)
        .flatMap(String::lines)
        .forEach(line -> text.append("  ").append(line).append('\n'));
    notes.forEach(note -> text.append("  Note: ").append(oneLine(note)).append('\n'));
    return text.toString();
  }

  /** A line feed in a value or a file name must not begin what looks like another verdict. */
  private static String oneLine(String text) {
    return text.replace("\n", "\\n");
  }

  private static String details(Verdict verdict) {
    Findings findings = verdict.findings();
    String cas =
        findings.failedCas() == null
            ? ""
            : ", failed cas "
                + (findings.failedCas() == FailedCas.OBSERVE ? "observed" : "ignored");
    // Not String.format, which would slow down a short check; see Phrases.
    return " ["
        + by(verdict)
        + ", "
        + findings.operations()
        + (findings.operations() == 1 ? " operation, " : " operations, ")
        + findings.millis()
        + " ms"
        + cas
        + "]";
  }

  /** Returns what judged the history, or null if a checker of a user does not say. */
  private static String by(Verdict verdict) {
    String engine = verdict.findings().engine();
    return engine == null ? verdict.findings().checker() : engine;
  }

  private static String jsonLine(
      Path file, Verdict verdict, VerdictStrength worth, List<String> notes) {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("file", file.toString());
    line.putAll(VerdictJson.object(verdict));
    if (worth != null) {
      line.put("reads", worth.reads());
      line.put("pinnedReads", worth.pinned());
      line.put("usableIndeterminate", worth.usable());
    }
    if (!notes.isEmpty()) {
      line.put("notes", notes);
    }
    return JsonLine.of(line);
  }
}
