package dev.ordeal.check.transaction;

import dev.ordeal.check.CheckerProof;
import dev.ordeal.check.transaction.Contradiction.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The proof of a verdict about transactions: an order for each level that holds, and a
 * contradiction for the weakest level that does not.
 *
 * @param asked the level that was asked for
 * @param holds the strongest levels that hold, up to the one asked for, with their orders
 * @param refuted the weakest level that does not hold, or null
 * @param contradiction the reason, or null
 * @param open the levels that could not be decided
 * @param story the contradiction in words, or null
 */
record TransactionProof(
    Transactions transactions,
    IsolationLevel asked,
    Map<IsolationLevel, int[]> holds,
    IsolationLevel refuted,
    Contradiction contradiction,
    List<IsolationLevel> open,
    Narrative story)
    implements CheckerProof {
  static final String FORMAT = "ordeal-transactions-1";

  /** Returns whether the level that was asked for holds. */
  boolean valid() {
    return holds.containsKey(asked);
  }

  @Override
  public List<String> words() {
    return story == null ? List.of() : story.lines();
  }

  @Override
  public Map<String, Object> witness() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("format", FORMAT);
    json.put("verdict", valid() ? "valid" : "invalid");
    json.put("level", asked.word());
    List<Object> orders = new ArrayList<>();
    holds.forEach((level, order) -> {
      Map<String, Object> proof = new LinkedHashMap<>();
      proof.put("level", level.word());
      proof.put("order", Arrays.stream(order).map(transactions::index).toArray());
      orders.add(proof);
    });
    json.put("holds", orders);
    if (contradiction != null) {
      json.put("refuted", contradictionJson());
    }
    return json;
  }

  private Map<String, Object> contradictionJson() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("level", refuted.word());
    json.put("type", contradiction.name());
    if (contradiction.cycles().isEmpty()) {
      json.put("key", transactions.key(contradiction.key()));
      json.put("value", contradiction.element());
      json.put(
          "transactions", contradiction.transactions().stream().map(transactions::index).toList());
    } else {
      json.put(
          "cycles",
          contradiction.cycles().stream()
              .map(cycle -> cycle.stream().map(this::step).toList())
              .toList());
    }
    return json;
  }

  private Map<String, Object> step(Step step) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("from", transactions.index(step.from()));
    json.put("to", transactions.index(step.to()));
    json.put("kind", step.reason().word());
    if (step.key() >= 0) {
      json.put("key", transactions.key(step.key()));
    }
    if (step.shown() >= 0) {
      json.put("shown", transactions.index(step.shown()));
    }
    if (step.assumes()) {
      json.put(
          "assumed", List.of(transactions.index(step.first()), transactions.index(step.second())));
    }
    return json;
  }

  @Override
  public Map<String, Object> summary() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("level", asked.word());
    json.put("holds", holds.keySet().stream().map(IsolationLevel::word).toList());
    json.put("refuted", refuted == null ? List.of() : List.of(refuted.word()));
    json.put("open", open.stream().map(IsolationLevel::word).toList());
    if (contradiction != null) {
      json.put("contradiction", contradictionJson());
      json.put("story", story.json());
    }
    return json;
  }
}
