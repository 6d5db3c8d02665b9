package dev.ordeal.harness.cli;

import dev.ordeal.check.transaction.IsolationLevel;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.stdio.StdioTarget;
import dev.ordeal.workload.TransactionWorkloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Options of Maelstrom that other trials do not need. With them, its commands work here once the
 * name of the program is replaced. They apply together with {@code --node}.
 */
final class MaelstromOptions {
  /** The level that Maelstrom asks of transactions; our workloads ask for less by themselves. */
  static final String LEVEL = IsolationLevel.STRICT_SERIALIZABLE.word();

  private static final double RATE = 5;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  @Option(
      names = "--concurrency",
      paramLabel = "N|Nn",
      order = 100,
      description = "With --node: clients, or clients for each node as in 2n (default: 1n).")
  private String concurrency;

  @Option(
      names = {"--log-stderr", "--log-net-send", "--log-net-recv"},
      order = 101,
      description = "With --node: no effect, since all of it is always in the run's directory.")
  private boolean log;

  @Option(
      names = "--consistency-models",
      paramLabel = "LEVEL",
      order = 102,
      description =
          "With --node: the isolation level that transactions must keep, such as read-committed"
              + " (default: strict-serializable).")
  private String level;

  @Parameters(
      paramLabel = "ARGUMENTS",
      description = "With --node: arguments of the program, after --.")
  private List<String> arguments = new ArrayList<>();

  /** Returns the trial with Maelstrom's defaults. */
  Trial defaults(Trial trial, Registry registry) {
    return trial
        .target(registry.target(StdioTarget.NAME))
        .nemesis("none")
        .rate(RATE)
        .clientTimeout(TIMEOUT);
  }

  /** Returns the trial with the defaults for its workload, which must be chosen already. */
  Trial workloadDefaults(Trial trial, CommandSpec command) {
    String workload = TrialArguments.given(command, "workload");
    boolean transactions =
        TrialArguments.given(command, "node") != null
            && workload != null
            && TransactionWorkloads.contains(TrialArguments.workload(workload));
    return transactions ? trial.set("level", LEVEL) : trial;
  }

  /**
   * Chooses the clients and the program's arguments; all other options must be chosen already.
   *
   * @throws IllegalArgumentException with one line if that is impossible
   */
  Trial apply(Trial trial, CommandSpec command) {
    String node = TrialArguments.given(command, "node");
    if (node == null) {
      if (concurrency != null || level != null || log || !arguments.isEmpty()) {
        throw new IllegalArgumentException(
            arguments.isEmpty()
                ? "--concurrency, --consistency-models and --log-… need --node; the number of"
                    + " clients is --clients"
                : "unexpected argument '"
                    + arguments.get(0)
                    + "'; a system is chosen with --target, a program with --node");
      }
      return trial;
    }
    Trial changed = level == null ? trial : trial.set("level", strongest(level).word());
    if (!arguments.isEmpty()) {
      for (String argument : arguments) {
        if (argument.isEmpty() || argument.matches("(?s).*\\s.*")) {
          throw new IllegalArgumentException(
              "'%s': arguments of the program must not have blanks; put them into a script"
                  .formatted(argument));
        }
      }
      changed = changed.set("node", node + " " + String.join(" ", arguments));
    }
    return TrialArguments.given(command, "clients") == null
        ? changed.clients(clients(changed.plan()))
        : changed;
  }

  /** Returns the level of a list that implies all the others. */
  private static IsolationLevel strongest(String list) {
    List<IsolationLevel> levels =
        Stream.of(list.split(",", -1)).map(String::strip).map(IsolationLevel::named).toList();
    return levels.stream()
        .filter(each -> levels.stream().allMatch(each::implies))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "--consistency-models: none of %s implies the others; run a trial for each"
                    .formatted(list)));
  }

  private int clients(TrialPlan plan) {
    String text = concurrency == null ? "1n" : concurrency;
    if (!text.matches("[1-9]\\d{0,4}n?")) {
      throw new IllegalArgumentException(
          "--concurrency: expected a number of clients such as 10, or 2n for two at each node,"
              + " found '%s'".formatted(text));
    }
    return text.endsWith("n")
        ? Integer.parseInt(text.substring(0, text.length() - 1)) * plan.nodes()
        : Integer.parseInt(text);
  }
}
