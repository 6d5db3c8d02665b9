package dev.ordeal.runner;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Follows the writes of a history. If none succeeded, there was nothing that the system could lose.
 */
final class Writes {
  /** Any other function counts as a write, also in a user's workload. */
  private static final Pattern READS =
      Pattern.compile(
          "(?i)r|echo|committed|watch|(final.?)?(read|get|poll|peek|dequeue|scan|list|query|select|lookup|fetch).*"
              + "|.*[-_](read|get|scan|query)|(?-i:.*(Read|Get|Scan|Query))");

  /** These only begin like reads, as {@code getAndSet} and {@code list-append} do. */
  private static final Pattern ALSO_WRITES =
      Pattern.compile("And[A-Z]|(?i:[-_]and[-_]|(add|append|push|insert|modify.?write)$)");

  private final Workload workload;
  private final Map<String, Integer> errors = new TreeMap<>();
  private long tried;
  private boolean anySucceeded;

  Writes(Workload workload) {
    this.workload = workload;
  }

  /** Looks at the next event. */
  void accept(Event event) {
    if (anySucceeded || event.isNemesis() || !writes(event.operation())) {
      return;
    }
    anySucceeded = event.type() == EventType.OK;
    if (event.type() == EventType.INVOKE) {
      tried++;
    } else if (event.error() != null) {
      errors.merge(event.error(), 1, Integer::sum);
    }
  }

  private static boolean writes(Operation operation) {
    if (operation.f().equals("txn") && operation.value() instanceof List<?> steps) {
      return steps.stream()
          .anyMatch(step ->
              !(step instanceof List<?> parts)
                  || parts.isEmpty()
                  || writes(String.valueOf(parts.get(0))));
    }
    return writes(operation.f());
  }

  private static boolean writes(String function) {
    return !READS.matcher(function).matches() || ALSO_WRITES.matcher(function).find();
  }

  /**
   * Returns why the history says nothing about writes. A scenario asks for no evidence, and may
   * only read.
   */
  Optional<String> missing() {
    boolean wanted =
        tried > 0
            || (!workload.evidence().isEmpty()
                && workload.functions().stream().anyMatch(Writes::writes));
    if (anySucceeded || !wanted) {
      return Optional.empty();
    }
    return Optional.of(
        "No write succeeded (%s tried), so the history proves nothing.".formatted(tried)
            + errors.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .limit(2) // Followers' refusals often outnumber the leader's error.
                .map(Map.Entry::getKey)
                .reduce((most, next) -> most + "; others with: " + next)
                .map(words -> " Most failed with: " + words)
                .orElse(""));
  }
}
