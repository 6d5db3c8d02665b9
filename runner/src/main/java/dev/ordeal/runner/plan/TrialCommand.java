package dev.ordeal.runner.plan;

import dev.ordeal.check.transaction.IsolationLevel;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.registry.UserClassPath;
import dev.ordeal.targetapi.shell.Shell;
import dev.ordeal.workload.TransactionWorkloads;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the command line that repeats a trial, with every option written out and its secrets
 * masked.
 */
public final class TrialCommand {
  private TrialCommand() {}

  /**
   * Returns the command that repeats the trial. If a program or a search started the trial, this is
   * the command that it supplied.
   */
  public static String of(TrialPlan plan) {
    return plan.origin() == null
        ? options(Shell.ordeal("test"), plan) + UserClassPath.option()
        : Secrets.masked(plan.origin());
  }

  /** Returns the command without the user's launcher and class path: the same everywhere. */
  public static String options(TrialPlan plan) {
    return options("./ordeal test", plan);
  }

  private static String options(String command, TrialPlan plan) {
    List<String> words = new ArrayList<>(List.of(command));
    for (TrialOption<?> option : TrialOptions.of(plan).toList()) {
      String value = option.text(plan);
      if (value != null) {
        words.add("--" + option.name() + " " + quoted(TrialOptions.shown(option, plan, value)));
      }
    }
    Secrets.masked(TrialOptions.settings(plan))
        .forEach((name, value) -> words.add("--set " + quoted(name + "=" + value)));
    // With --node, the command line asks for a stronger level than the workload does by itself.
    if (plan.target().messageProgram().isPresent()
        && TransactionWorkloads.contains(plan.workload().name())
        && !TrialOptions.settings(plan).containsKey("level")) {
      words.add("--set level=" + IsolationLevel.SERIALIZABLE.word());
    }
    return String.join(" ", words);
  }

  /** Returns whether a command lists the options of a trial, whichever launcher it names. */
  static boolean listsOptions(String command) {
    return command.startsWith("./ordeal test ") || command.contains(" test --on ");
  }

  /** Returns the command that removes what a trial of this plan may leave. */
  public static String clean(TrialPlan plan) {
    String engines = TrialOptions.named("engines").text(plan);
    return engines == null ? Shell.ordeal("clean") : Shell.ordeal("clean", "--engines", engines);
  }

  /** Quotes an argument for the shell if necessary. */
  public static String quoted(String value) {
    return Shell.quoted(value);
  }
}
