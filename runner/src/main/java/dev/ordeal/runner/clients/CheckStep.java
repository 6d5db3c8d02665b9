package dev.ordeal.runner.clients;

import dev.ordeal.harness.target.Target;
import dev.ordeal.history.Call;
import dev.ordeal.history.EventType;
import dev.ordeal.history.JsonValue;
import dev.ordeal.history.Operation;
import dev.ordeal.targetapi.file.FileLevel;
import dev.ordeal.workload.Completion;
import dev.ordeal.workload.TransactionWorkloads;
import dev.ordeal.workload.Workload;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An operation of a {@link ClientCheck}, and the answer that the model expects.
 *
 * @param result the right result
 */
record CheckStep(Operation operation, Expectation expectation, Object result) {
  /** A value with characters that break a URL, a query or JSON unless they are escaped. */
  private static final Object AWKWARD = Map.of("a b", List.of("'\"\\&=+%/?#", 1));

  /** What counts as right, and what a stale node may answer until it has caught up. */
  enum Expectation {
    SUCCESS,
    MISMATCH,
    /** The result is expected at once, since the key is new. */
    INITIAL,
    /** The result is expected eventually. */
    RESULT
  }

  /** How an answer compares with the expected one. */
  enum Judgement {
    RIGHT,
    /** A system with deliberately weak consistency may give this answer for a while. */
    STALE,
    /** Weak consistency cannot explain the answer. */
    WRONG,
    UNANSWERED
  }

  /**
   * Returns the steps for a workload, on keys with the prefix {@code key}; none if it has no simple
   * model.
   */
  static List<CheckStep> of(Target target, Workload workload, String key) {
    boolean emulated = !WorkloadClients.isDirect(target, workload);
    if (TransactionWorkloads.contains(workload.name()) && FileLevel.isStated(target)) {
      return ofTransactions(TransactionWorkloads.hasLists(workload.name()), key);
    }
    String kind = emulated ? "register" : workload.name();
    return switch (kind) {
      case "register" ->
          Stream.concat(
                  ofRegister(target.functions(), emulated, key).stream(),
                  ofDeletion(workload, key + "d").stream())
              .toList();
      case "set" ->
          List.of(
              change("add", key, 1),
              change("add", key, 2),
              read("read", key, List.of(1, 2)),
              initial("read", key + "b", List.of()));
      case "counter" ->
          List.of(
              change("inc", key, 3),
              change("dec", key, 1),
              read("read", key, 2),
              initial("read", key + "b", 0));
      case "queue" -> List.of(change("enqueue", key, 1), read("dequeue", key, 1));
      default -> List.of();
    };
  }

  private static List<CheckStep> ofRegister(Set<String> functions, boolean anyValue, String key) {
    List<CheckStep> steps = new ArrayList<>(List.of(initial("read", key, null)));
    if (functions.contains("write")) {
      steps.addAll(
          List.of(
              change("write", key, 1),
              read("read", key, 1),
              change("write", key, 2),
              read("read", key, 2)));
    }
    String other = key + "b";
    steps.add(initial("read", other, null));
    if (functions.contains("cas")) {
      Object first = anyValue ? AWKWARD : 3;
      steps.addAll(
          List.of(
              change("cas", other, Arrays.asList(null, first)),
              read("read", other, first),
              mismatch(other, null, 4),
              mismatch(other, 5, 6),
              read("read", other, first),
              change("cas", other, List.of(first, 7)),
              read("read", other, 7)));
    }
    return steps;
  }

  private static List<CheckStep> ofTransactions(boolean lists, String key) {
    String f = lists ? "append" : "w";
    List<?> empty = List.of(Arrays.asList("r", "x", null));
    Operation read = new Operation("txn", key, empty);
    return List.of(
        new CheckStep(read, Expectation.INITIAL, empty),
        change("txn", key, List.of(List.of(f, "x", 1), List.of(f, "x", 2))),
        new CheckStep(
            read, Expectation.RESULT, List.of(List.of("r", "x", lists ? List.of(1, 2) : 2))));
  }

  private static List<CheckStep> ofDeletion(Workload workload, String key) {
    return workload.name().equals("register") && workload.functions().contains("delete")
        ? List.of(
            change("write", key, 1),
            read("read", key, 1),
            change("delete", key, null),
            read("read", key, null),
            change("delete", key, null))
        : List.of();
  }

  private static CheckStep change(String f, String key, Object value) {
    return new CheckStep(new Operation(f, key, value), Expectation.SUCCESS, null);
  }

  private static CheckStep mismatch(String key, Object expected, int value) {
    return new CheckStep(
        new Operation("cas", key, Arrays.asList(expected, value)), Expectation.MISMATCH, null);
  }

  private static CheckStep initial(String f, String key, Object result) {
    return new CheckStep(new Operation(f, key, null), Expectation.INITIAL, result);
  }

  private static CheckStep read(String f, String key, Object result) {
    return new CheckStep(new Operation(f, key, null), Expectation.RESULT, result);
  }

  Judgement judge(Completion completion) {
    if (isMismatch(completion) && operation.f().equals("cas")) {
      return expectation == Expectation.MISMATCH ? Judgement.RIGHT : Judgement.STALE;
    }
    if (completion.type() != EventType.OK) {
      return Judgement.UNANSWERED;
    }
    Object found = JsonValue.canonical(completion.value());
    Object right = JsonValue.canonical(result);
    boolean same =
        (found instanceof List<?> elements && right instanceof List<?> all)
            ? elements.containsAll(all) && all.containsAll(elements)
            : Objects.equals(found, right);
    return switch (expectation) {
      case SUCCESS -> Judgement.RIGHT;
      case MISMATCH -> Judgement.WRONG;
      case INITIAL -> same ? Judgement.RIGHT : Judgement.WRONG;
      case RESULT -> same ? Judgement.RIGHT : Judgement.STALE;
    };
  }

  private static boolean isMismatch(Completion completion) {
    return completion.type() == EventType.FAIL
        && String.valueOf(completion.error()).startsWith(Call.CAS_MISMATCH);
  }

  /** Says how an answer differs from the right one. */
  String words(Completion completion) {
    String asked = operation.f() + (operation.value() == null ? "" : " " + operation.value());
    String right =
        switch (expectation) {
          case SUCCESS -> "succeed";
          case MISMATCH -> "be a mismatch";
          case INITIAL -> "return " + result + " for a new key";
          case RESULT -> "return " + result;
        };
    String found;
    if (completion.type() != EventType.OK) {
      found = "ended as " + completion.type().word() + " (" + completion.error() + ")";
    } else if (expectation == Expectation.MISMATCH) {
      found = "succeeded";
    } else {
      Object value = completion.value();
      found = "returned " + (value instanceof String text ? '"' + text + '"' : value);
    }
    return "%s must %s, but %s".formatted(asked, right, found);
  }
}
