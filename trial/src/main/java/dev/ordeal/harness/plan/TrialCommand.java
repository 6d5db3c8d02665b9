package dev.ordeal.harness.plan;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.registry.UserClassPath;
import java.util.ArrayList;
import java.util.List;

/** Writes the command line that repeats a trial, with every option written out. */
public final class TrialCommand {
  private TrialCommand() {}

  /**
   * Returns the command that repeats the trial. If a program or a search started the trial, this is
   * the command that it supplied.
   */
  public static String of(TrialPlan plan) {
    return plan.origin() == null ? options(plan) + UserClassPath.option() : plan.origin();
  }

  /** Returns the command without the user's class path: the same for the same trial everywhere. */
  public static String options(TrialPlan plan) {
    List<String> words = new ArrayList<>(List.of("./ordeal test"));
    for (TrialOption<?> option : TrialOptions.ALL) {
      String value = option.text(plan);
      if (value != null) {
        words.add("--" + option.name() + " " + quoted(value));
      }
    }
    TrialOptions.settings(plan)
        .forEach((name, value) -> words.add("--set " + quoted(name + "=" + value)));
    return String.join(" ", words);
  }

  /** Returns the command that removes what a trial of this plan may leave. */
  public static String clean(TrialPlan plan) {
    String engines = TrialOptions.named("engines").text(plan);
    return "./ordeal clean" + (engines == null ? "" : " --engines " + quoted(engines));
  }

  /** Quotes an argument for the shell if necessary. */
  public static String quoted(String value) {
    return value.matches("[\\w.,:;@%+=/|-]+") ? value : "'" + value.replace("'", "'\\''") + "'";
  }
}
