package dev.ordeal.runner.walk;

import dev.ordeal.history.Operation;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.SizedValue;
import dev.ordeal.workload.WorkloadPlan;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The line of a {@link WalkStep.Change}: {@code write n1: k3 7} or {@code delete n1: k3}. */
public final class ChangeText {
  private static final Pattern LINE =
      Pattern.compile("(write|delete) +([^: ][^:]*): *([\\w-]+)(?: +(\\S+))?");
  private static final String EMPTY = "\"\"";

  private ChangeText() {}

  static String of(WalkStep.Change step) {
    Operation change = step.operation();
    String line = change.f() + " " + String.join(" ", step.nodes()) + ": " + change.key();
    return change.value() == null
        ? line
        : line + " " + (change.value().equals("") ? EMPTY : change.value());
  }

  /** Reads a line, whose nodes are not checked yet. */
  static WalkStep.Change read(String line) {
    Matcher form = LINE.matcher(line);
    if (!form.matches() || form.group(1).equals("write") == (form.group(4) == null)) {
      throw wrong(line);
    }
    Object value = form.group(4) == null ? null : value(form.group(4), line);
    return new WalkStep.Change(
        List.of(form.group(2).strip().split(" +")),
        new Operation(form.group(1), form.group(3), value));
  }

  private static Object value(String word, String line) {
    if (word.matches("\\d{1,18}")) {
      return Long.valueOf(word);
    }
    return word.equals(EMPTY) ? "" : SizedValue.named(word).orElseThrow(() -> wrong(line)).name();
  }

  private static IllegalArgumentException wrong(String line) {
    return new IllegalArgumentException(
        "expected a line such as 'write n1: k3 7', 'write n1: k3 7:5000B' or 'delete n1: k3', found '"
            + line
            + "'");
  }

  /**
   * Checks that a workload can take a step.
   *
   * @throws IllegalArgumentException with one line that says what it lacks
   */
  public static void check(WalkStep step, WorkloadPlan workload) {
    Optional<String> missing =
        step instanceof WalkStep.Change change
            ? missing(change.operation(), workload)
            : Optional.empty();
    if (missing.isPresent()) {
      throw new IllegalArgumentException(
          "'%s' needs the workload %s".formatted(StepText.of(step), missing.get()));
    }
  }

  private static Optional<String> missing(Operation change, WorkloadPlan workload) {
    if (!(workload instanceof RegisterWorkload)) {
      return Optional.of("register");
    }
    if (change.value() == null && !workload.settings().get(RegisterWorkload.DELETES)) {
      return Optional.of("register with deletes=true");
    }
    return change.value() instanceof String
            && workload.settings().get(RegisterWorkload.VALUE_BYTES) == 0
        ? Optional.of("register with value-bytes")
        : Optional.empty();
  }
}
