package dev.ordeal.check.invariant;

import dev.ordeal.check.transaction.TransactionChecker;
import dev.ordeal.history.Calls;
import java.util.List;
import java.util.Optional;

/** Finds the checker for operations that no model knows. */
public final class FittingChecker {
  private FittingChecker() {}

  /** Returns the name of the checker for the first call that only one checker knows. */
  public static Optional<String> of(Calls calls) {
    for (int call = 0; call < calls.size(); call++) {
      Optional<String> checker = of(calls, call);
      if (checker.isPresent()) {
        return checker;
      }
    }
    return Optional.empty();
  }

  /** Returns whether all calls are lists, of which some append. Others take no time to tell. */
  public static boolean areAppends(Calls calls) {
    for (int call = 0; call < calls.size(); call++) {
      if (!(calls.values().value(calls.argument(call)) instanceof List)) {
        return false;
      }
    }
    return of(calls).equals(Optional.of(TransactionChecker.NAME));
  }

  /** Returns the words that recommend a checker. */
  public static String advice(String checker) {
    return "the checker " + checker + " judges such a history: --checker " + checker;
  }

  private static Optional<String> of(Calls calls, int call) {
    return switch (calls.function(calls.f(call))) {
      case "transfer" -> Optional.of("bank");
      case "drain" -> Optional.of("total-queue");
      case "generate" -> Optional.of("unique-ids");
      case "echo" -> Optional.of("echo");
      case "broadcast" -> Optional.of("set-full");
      case "final-read" -> Optional.of("final-sum");
      case "eventual-write", "eventual-read" -> Optional.of("last-write-wins");
      case "watch" -> Optional.of("watch");
      case "committed" -> Optional.of("log");
      default -> bySteps(calls.values().value(calls.argument(call)));
    };
  }

  private static Optional<String> bySteps(Object argument) {
    if (argument instanceof List<?> steps) {
      for (Object each : steps) {
        if (each instanceof List<?> step && !step.isEmpty() && step.get(0) instanceof String f) {
          if (f.equals("append") || f.equals(":append")) {
            return Optional.of(TransactionChecker.NAME);
          }
          if (List.of("send", ":send", "poll", ":poll").contains(f)) {
            return Optional.of("log");
          }
        }
      }
    }
    return Optional.empty();
  }
}
